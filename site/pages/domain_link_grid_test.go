package pages_test

import (
	"strings"
	"testing"

	"atelier/internal/base/xslices"
	. "atelier/site/sitetest"
)

func TestLinkGridMarksBackLinks(t *testing.T) {
	back := strings.Replace(Large, "A message has a schema.", "A message has a schema, see `domains/other/waits.md`.", 1)
	acknowledged := back + "\n| From | To | Decision | Why |\n| --- | --- | --- | --- |\n| `domains/sample/first-principles.md` | `domains/other/waits.md` | D-001 | Needed |\n"
	for text, want := range map[string]string{Large: "||2|", back: "|1, back-link|2|", acknowledged: "|1, acknowledged back-link|2|"} {
		files := Build(t, Archive(text))
		grid := Only(t, PageOf(t, files, "domains.html"), "table", "class", "link-grid")
		if got := strings.Join(xslices.Map(Find(grid, "td", "", ""), TextOf), "|"); got != want {
			t.Errorf("the cells are %q, want %q", got, want)
		}
	}
}

// TestLinkGridSkipsPlannedDocuments has a link between domains whose target has no page yet.
func TestLinkGridSkipsPlannedDocuments(t *testing.T) {
	text := strings.Replace(Large, "Every wait ends,", "Unlike in `domains/sample/later.md`, every wait ends,", 1)
	text = strings.Replace(text, "\n\n## Requirements", "\n| P3 | Later | pending | `domains/sample/later.md` |\n\n## Requirements", 1)
	grid := Only(t, PageOf(t, Build(t, Archive(text)), "domains.html"), "table", "class", "link-grid")
	if got := strings.Join(xslices.Map(Find(grid, "td", "", ""), TextOf), "|"); got != "||2|" {
		t.Errorf("the cells are %q", got)
	}
}
