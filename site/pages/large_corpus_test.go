package pages_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/site"
	"atelier/site/pages"
	. "atelier/site/sitetest"
)

// TestLongLists checks that pages in a large folder list only nearby entries. Otherwise, 2,000 small documents
// would produce 700 MB.
func TestLongLists(t *testing.T) {
	fsys := fstest.MapFS{}
	for i := range 4 * pages.MaxListed {
		fsys[fmt.Sprintf("d%04d.md", i)] = &fstest.MapFile{Data: []byte(fmt.Sprintf("# Document %d\n", i))}
	}
	cfg := config.Default()
	cfg.Collections = []string{"**/*.md"}
	c, err := corpus.Load(t.Context(), fsys, cfg)
	if err != nil {
		t.Fatal(err)
	}
	prepared, err := site.Prepare(c, fsys, site.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"d0000.html", "d0250.html", "d0399.html"} {
		page, _, err := prepared.Render(name)
		if err != nil {
			t.Fatal(err)
		}
		if n := strings.Count(string(page), "<a "); n > 4*pages.MaxListed-50 {
			t.Errorf("%s has %d links", name, n)
		}
		if !strings.Contains(string(page), `<a href="`+name+`" aria-current="true">`) {
			t.Errorf("%s doesn't list itself", name)
		}
	}
}

// TestLongTitles checks that references shorten a long title. Otherwise, 6,000 references to a 500 KB title
// would produce 3 GB.
func TestLongTitles(t *testing.T) {
	long := strings.Repeat("word ", 20000)
	text := "-- domains/a/first-principles.md --\n# " + long + " — First Principles\n\n### P1. " + long + "\n\nText.\n\n| P-rule | Core | Why |\n|---|---|---|\n| P1 | C1 | " + long + " |\n" +
		"-- domains/a/b.md --\n# B — Derived Rules\n\n> Derives from P1\n\n" + strings.Repeat("## See (P1, D-001)\n\nP1, D-001, `a-b`, and `domains/a/first-principles.md`.\n\n", 100) +
		"-- PERSONAS.md --\n# P\n\n| Decision | Title |\n|---|---|\n| D-001 | " + long + " |\n\n| Anti-pattern | Summary |\n|---|---|\n| a-b | " + long + " |\n"
	size := 0
	for _, f := range Build(t, Archive(text)) {
		if f.Path == "domains/a/b.html" && len(f.Content) > 500_000 {
			t.Errorf("the page that names the titles has %d bytes", len(f.Content))
		}
		if !strings.HasPrefix(f.Path, "assets/") {
			size += len(f.Content)
		}
	}
	if size > 100*len(long) {
		t.Errorf("the site has %d bytes, and the title %d", size, len(long))
	}
}

// TestIndexPagesSplitByDomain follows all links in a corpus that is large enough for its collection pages to be split by
// domain.
func TestIndexPagesSplitByDomain(t *testing.T) {
	register, text := "-- PERSONAS.md --\n# P\n\n| Anti-pattern | Breaches | Summary |\n|---|---|---|\n", ""
	for i := range 51 {
		name := fmt.Sprintf("d%02d", i)
		register += fmt.Sprintf("| %s-wait | %s P1 | Waits |\n", name, name)
		text += "-- domains/" + name + "/first-principles.md --\n# " + name + " — First Principles\n\n### P1. Waits are Bounded\n\nText.\n\n" +
			"| Violation | Principle |\n|---|---|\n| A wait without an end | P1 |\n\nAvoid " + name + "-wait.\n"
	}
	files := Build(t, Archive(register+text))
	Crawl(t, files, "")
	for name, want := range map[string]string{
		"review/checklists.html": `href="checklists/d07.html"`, "review/checklists/d07.html": "A wait without an end",
	} {
		if page := ContentOf(t, files, name); !strings.Contains(page, want) || strings.Contains(page, "d08-wait") {
			t.Errorf("%s has no %s, or has all domains", name, want)
		}
	}
}
