package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/longtest"
)

// counter is the count in the bar above a list.
const counter = `document.querySelector(".filter output").textContent`

// filter types words into the filter of a list.
func (b *tab) filter(words string) {
	b.t.Helper()
	b.focusByTab(".filter input")
	b.write(words)
}

// TestFilterOfTables checks that the page of a section hides the rows and the headings that don't match.
func TestFilterOfTables(t *testing.T) {
	t.Parallel()
	table := "\n\n| Berth |\n|---|\n" + strings.Repeat("| shallow |\n", 20)
	berths, err := build(fstest.MapFS{
		"domains/port/first-principles.md": {Data: []byte("# Port\n\n### P1. Tie Up\n")},
		"review/berths.md":                 {Data: []byte("# Berths\n\n## North" + table + "\n## South" + table + "| deep |\n")},
		"review/berths/one.md":             {Data: []byte("# One\n")},
	}, everything)
	if err != nil {
		t.Fatal(err)
	}
	b := open(t, host(t, berths), wide)
	b.visit("review/berths.html")
	b.filter("deep")
	b.await(counter + ` === "1 of 41"`)
	b.check("one heading and one row are left",
		`[...document.querySelectorAll("article :is(h2, tbody tr)")].filter((e) => e.checkVisibility()).length === 2`)
}

// TestIndexOfCheckRules checks the manual of this repository, because the filter and the groups of the sidebar
// depend on the form of its index.
func TestIndexOfCheckRules(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	files := fstest.MapFS{"domains/port/first-principles.md": {Data: []byte("# Port\n\n### P1. Tie Up\n")}}
	pages, err := filepath.Glob("../../docs/rules/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range append(pages, "../../docs/rules.md") {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		// The default settings publish the folder review, and not docs.
		files[strings.Replace(filepath.ToSlash(page), "../../docs", "review", 1)] = &fstest.MapFile{Data: text}
	}
	manual, err := build(files, everything)
	if err != nil {
		t.Fatal(err)
	}
	b := open(t, host(t, manual), wide)
	b.visit("review/rules.html")
	b.check("the sidebar folds the rules into groups",
		`[...document.querySelectorAll(".side a[href^='rules/']")].filter((e) => e.checkVisibility()).length < 30`)

	b.look(narrow)
	b.check("the contents bar doesn't cover the filter", `(scrollTo({ top: 2000, behavior: "instant" }),
		document.querySelector(".filter").getBoundingClientRect().top >= document.querySelector(".toc").getBoundingClientRect().bottom - 1)`)
	b.filter("link/dangling")
	b.await(counter + `.startsWith("1 of ")`)
}
