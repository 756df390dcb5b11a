package browser

import (
	"net/url"
	"path/filepath"
	"testing"

	"atelier/internal/base/longtest"
)

// hostFromDisk writes a site to a folder for use with file: URLs.
func hostFromDisk(t testing.TB, b *built) *server {
	t.Helper()
	// The folder name needs escaping in URLs.
	dir := filepath.Join(t.TempDir(), "a site #1 – 100 %")
	if err := save(dir, b.files); err != nil {
		t.Fatal(err)
	}
	// Requests outside the test's folder are also forbidden.
	return &server{root: (&url.URL{Scheme: "file", Path: filepath.ToSlash(dir) + "/"}).String()}
}

// TestFromDisk checks links, search, cards, themes, and filters without a server. Pages may load only the
// site's files.
func TestFromDisk(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	disk := hostFromDisk(t, odd(t))
	b := open(t, disk, wide)
	b.visit("index.html")
	b.choose("dark")
	b.follow(`main a[href="domains/tide/first-principles.html"]`, "domains/tide/first-principles.html")
	b.check("the theme lasts", `getComputedStyle(document.body).backgroundColor === `+quoted(darkPaper))
	b.follow(`main a[href="p1.html"]`, "domains/tide/p1.html")

	b.openSearch()
	b.press("quay P1")
	b.await(answers + `[0]?.href.endsWith("domains/quay/p1.html")`)
	b.press(enter)
	b.await(`location.href === ` + quoted(disk.url("domains/quay/p1.html")) + ` && document.readyState === "complete"`)

	b.visit("search.html?q=datum")
	b.await(answers + `.length > 2`)
	b.focusByTab("main .searchform input")
	b.write("tide-floating-datum")
	b.await(answers + `[0]?.href.endsWith("#tide-floating-datum")`)

	b.visit("domains/quay/p1.html")
	b.focusByTab(reference)
	b.await(card + `?.textContent.includes("Heights are Measured from One Datum")`)

	b.visit("review/anti-patterns.html")
	b.filter("datum")
	b.await(counter + ` === "1 of 32"`)

	// Aliases redirect.
	b.visit("older.html")
	b.await(`location.href === ` + quoted(disk.url("domains/tide/first-principles.html")))
}

// follow clicks a link and waits for the page that it leads to.
func (b *tab) follow(selector, page string) {
	b.t.Helper()
	eval[bool](b, `document.querySelector(`+quoted(selector)+`).click(), true`)
	b.await(`location.href === ` + quoted(b.site.url(page)) + ` && document.readyState === "complete"`)
}
