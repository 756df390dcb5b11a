package browser

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"atelier/internal/base/longtest"
)

// shown is the visible text of the main element with everything expanded. It excludes content that depends on
// whether JavaScript is enabled.
const shown = `(() => {
	document.querySelectorAll("main details").forEach((d) => { d.open = true; });
	if (!document.querySelector(".picker :checked")) document.querySelector(".choose-all")?.click();
	document.querySelectorAll(".unfold:not(:checked)").forEach((e) => e.click());
	document.querySelectorAll("main :is(.js-only, .no-js, .none, .searchform, .try)").forEach((e) => { e.style.display = "none"; });
	return document.querySelector("main").innerText;
})()`

// someOnly matches the classes of content that only some readers see.
var someOnly = regexp.MustCompile(`\b(js-only|no-js|searchform|try)\b`)

// written returns the text of the main element in the generated HTML.
func written(t testing.TB, content []byte) string {
	t.Helper()
	root, err := html.Parse(bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	var walk func(*html.Node, bool)
	walk = func(n *html.Node, within bool) {
		if slices.ContainsFunc(n.Attr, func(a html.Attribute) bool {
			return a.Key == "hidden" || (a.Key == "class" && someOnly.MatchString(a.Val))
		}) {
			return
		}
		within = within || n.Data == "main"
		if n.Type == html.TextNode && within {
			b.WriteString(n.Data + " ")
		}
		for c := n.FirstChild; c != nil; c = c.NextSibling {
			if c.Type != html.ElementNode || c.Data != "title" { // for images, these are read aloud but not shown
				walk(c, within)
			}
		}
	}
	walk(root, false)
	return b.String()
}

// saysWhatIsWritten checks that the visible text equals the text in the HTML.
func (b *tab) saysWhatIsWritten(site *built, page string) {
	b.t.Helper()
	// Word breaks depend on the layout, and some words are shown in uppercase.
	plain := func(text string) string { return strings.ToLower(strings.Join(strings.Fields(text), "")) }
	seen, made := plain(eval[string](b, shown)), plain(written(b.t, site.files[page]))
	if seen == made && len(seen) > 20 {
		return
	}
	i := 0
	for i < len(seen) && i < len(made) && seen[i] == made[i] {
		i++
	}
	part := func(text string) string { return text[min(max(0, i-30), len(text)):min(i+60, len(text))] }
	b.t.Errorf("%s does not show what it says:\nshown:   …%s…\nwritten: …%s…", page, part(seen), part(made))
}

// TestWithoutScripts checks that every kind of page is fully readable without JavaScript, and has no dead
// controls.
func TestWithoutScripts(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, hostFiles(t, still(odd(t).files)), view{width: 1280, theme: "light", noScript: true})
	for _, p := range odd(t).sample() {
		b.visit(p)
		if p != "search.html" {
			b.saysWhatIsWritten(odd(t), p)
		}
		for _, dead := range eval[[]string](b, `[...document.querySelectorAll("button, input:not([disabled], [type=checkbox]), select, textarea, [onclick], a:not([href]), .bar kbd")]
			.filter((e) => e.checkVisibility()).map((e) => e.outerHTML)`) {
			t.Errorf("%s has something to press that does nothing without scripts: %s", p, dead)
		}
		for _, hidden := range eval[[]string](b, `[...document.querySelectorAll("main :is(h1, h2, h3, h4, h5, h6, p, li, td, th, pre, figure)")]
			.filter((e) => !e.closest("[hidden], .js-only, .no-js, .try") && !e.checkVisibility({ opacityProperty: true, visibilityProperty: true })).map((e) => e.outerHTML.slice(0, 160))`) {
			t.Errorf("%s hides without scripts: %s", p, hidden)
		}
	}
}

// TestGettingAboutWithoutScripts uses links and collapsible sections without JavaScript, on a narrow screen in
// the dark theme.
func TestGettingAboutWithoutScripts(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, odd(t)), view{width: 390, theme: "dark", noScript: true})
	b.visit("index.html")
	if !b.paper() {
		t.Error("the page is light on a dark system")
	}
	b.check("the menu is seen", `document.querySelector(".open-menu").checkVisibility()`)
	b.follow(`.open-menu`, "index.html#A-menu")
	b.check("the menu is open", `(() => { const r = document.getElementById("A-menu").getBoundingClientRect(); return r.top === 0 && r.height === innerHeight; })()`)
	b.follow(`#A-menu a[href="domains.html"]`, "domains.html")
	b.follow(`main a[href="domains/tide/first-principles.html"]`, "domains/tide/first-principles.html")
	b.focusByTab(".toc summary")
	b.press(enter)
	b.await(`document.querySelector(".toc").open`)
	eval[bool](b, `document.querySelector(".toc li:last-child a").click(), true`)
	b.await(`location.hash && document.querySelector(":target")`)
	b.follow(`.bar a.find`, "search.html")
	b.check("the search says that it needs scripts", `document.querySelector("main").innerText.includes("needs JavaScript")`)
	b.follow(`main a[href="index.html"]`, "index.html")

	// An alias redirects.
	b.visit("older.html")
	b.await(`location.href === ` + quoted(b.site.url("domains/tide/first-principles.html")))
}

// TestWithScriptsThereIsMore checks that the controls that are hidden above appear with JavaScript.
func TestWithScriptsThereIsMore(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, odd(t)), wide)
	b.visit("review/anti-patterns.html")
	for _, selector := range []string{"button.theme", ".filter input", ".bar kbd"} {
		b.check(selector+" is there", `document.querySelector(`+quoted(selector)+`)?.checkVisibility()`)
	}
}
