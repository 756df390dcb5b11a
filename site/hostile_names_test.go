package site_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/site"
	. "atelier/site/sitetest"
)

// hostileNames is a corpus whose names and ids collide, and try to break out of attributes and URLs.
const hostileNames = Small + `
-- domains/a-b/first-principles.md --
# A-B"><img src=x onerror=alert(1)> — First Principles

### P1. Waits "are" <Bounded>
Every wait ends.

| Violation | Principle Breached |
|---|---|
| One | P1 |
-- domains/a-b/c.md --
# ı — Derived Rules

> Derives from P1

| Violation | Principle Breached |
|---|---|
| Two | P1 |
-- domains/a/first-principles.md --
# A — First Principles

### P1. Waits are Bounded
Every wait ends.
-- domains/a/b-c.md --
# Ideas — Derived Rules

> Derives from P1

| Violation | Principle Breached |
|---|---|
| Three | P1 |
-- domains/a/x "><svg onload=alert(1)>&copy#1?.md --
# ٣ — Derived Rules

> Derives from P1
-- PERSONAS.md --
# P

## D 001 (P1)

| Anti-pattern | Summary | Breaches |
|---|---|---|
| ` + "`in-a`" + ` | Taken by a group | a P1 |
| ` + "`d-001`" + ` | Taken by a decision | a P1 |
| ../../../a | Out of the folder | a P1 |
| A-main | Taken by the page | a P1 |
| "><img src=x> | Ends an attribute | a P1 |

| Decision | Title |
|---|---|
| D-001 | One |
`

// TestHostileNames checks that ids are unique, links work, and no name is interpreted as HTML or a path.
func TestHostileNames(t *testing.T) {
	files := Build(t, Archive(hostileNames))
	Crawl(t, files, "")
	for _, f := range files {
		if strings.HasSuffix(f.Path, ".html") && strings.Contains(string(f.Content), "<img src=x") {
			t.Errorf("%s has an element that is the text of a name", f.Path)
		}
		if strings.Contains(f.Path, "..") {
			t.Errorf("the path %q leaves the folder", f.Path)
		}
	}
	Only(t, PageOf(t, files, "PERSONAS.html"), "tr", "id", "in-a")
}

// TestSearchOfFileNames checks that the search finds files with newlines or URL delimiters in their names.
func TestSearchOfFileNames(t *testing.T) {
	fsys := fstest.MapFS{
		"a\nb.html\tc.md": {Data: []byte("# One\n")},
		"d#e?.md":         {Data: []byte("# Two\n")},
	}
	cfg := config.Default()
	cfg.Collections = []string{"**/*.md"}
	c, err := corpus.Load(t.Context(), fsys, cfg)
	if err != nil {
		t.Fatal(err)
	}
	index := ContentOf(t, BuildCorpus(t, c, fsys, site.Options{}), "assets/search/index.js")
	for _, want := range []string{`\na%0Ab.html%09c.html\tOne`, `\nd%23e%3F.html\tTwo`} {
		if !strings.Contains(index, want) {
			t.Errorf("the index lacks %s:\n%s", want, index)
		}
	}
}
