package browser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/config"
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

// TestFilter checks that a list of rules is filtered by words and by section, and says how many entries it shows.
func TestFilter(t *testing.T) {
	t.Parallel()
	text := "# Port\n\n## North\n\n- Floats rise with the water.\n\n## South\n\n" + strings.Repeat("- Tie up.\n", 20)
	cfg := config.Default()
	cfg.Principles = []config.Selector{{Files: []string{"review/port.md"}, Each: "item"}}
	port, err := buildWith(fstest.MapFS{"review/port.md": {Data: []byte(text)}}, cfg, everything)
	if err != nil {
		t.Fatal(err)
	}
	b := open(t, host(t, port), wide)
	b.visit("r/port/index.html")
	b.check("all are counted", counter+` === "21"`)
	b.filter("FLOATS water")
	b.await(counter + ` === "1 of 21"`)
	b.check("one entry is left", `[...document.querySelectorAll("main li")].filter((e) => e.checkVisibility()).length === 1`)
	b.check("a section without entries is hidden", `document.querySelectorAll("main section:not([hidden])").length === 1`)
	b.write("whale")
	b.await(counter + ` === "0 of 21" && document.querySelector(".none").checkVisibility()`)
	b.write(" ")
	eval[bool](b, `(() => { const s = document.querySelector(".filter select"); s.value = "A-2"; s.dispatchEvent(new Event("input", { bubbles: true })); return true; })()`)
	b.await(counter + ` === "20 of 21"`)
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
