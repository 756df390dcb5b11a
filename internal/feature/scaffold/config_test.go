package scaffold

import (
	"slices"
	"strings"
	"testing"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

func TestPropose(t *testing.T) {
	const prose = "In the cellar, the air is damp for most of the year, and metal rusts within a month or two.\n\n"
	cases := []struct {
		name  string
		files []string
		want  string
	}{
		{"a table of contents doesn't count", []string{
			"- [Jars MUST close](#a)\n- [Lids MUST fit](#b)\n- [Tins MUST stack](c.md)\n\n" +
				"### Jars MUST close\n### Lids MUST fit\n",
		}, "each: h3, with: must"},
		{"orders beat the names of sections", []string{
			"## Jars\n- Use glass.\n- Avoid cracks.\n## Lids\n- Keep them dry.\n- Never swap them.\n",
		}, "each: item"},
		{"repeated headings are parts of rules", []string{
			"# Bake daily\n## Context\n## Decision\n", "# Buy flour\n## Context\n## Decision\n",
			"# Sell early\n## Context\n## Decision\n",
		}, "each: file"},
		{"a list of names is left out", []string{
			"| # | Rule |\n|-|-|\n| 1.1 | Use glass. |\n| 1.2 | Keep lids dry. |\n",
			"| Jar | Size |\n|-|-|\n| JAR-1 | small |\n",
		}, "each: row, with: id, b.md"},
		{"a filter that few files pass is dropped", []string{
			"## JAR-1: Use glass\nIt is clean.\n## JAR-2: Keep lids dry\nThey rust.\n",
			"## Dates\nWrite one on each label.\n## Shelves\nThe oldest jar comes first.\n",
		}, "each: h2"},
		{"files replace a form that misses most of the text, but an index isn't a rule", []string{
			"# Jars\n- Use glass.\n- Avoid cracks.\n- Keep them dry.\n- Never stack them.\n- Check the seal.\n- Add a label.\n",
			"# Lids\n" + prose, "# Tins\n" + prose, "# Index\n- [Jars](a.md)\n- [Lids](b.md)\n",
		}, "each: file, d.md"},
		{"marked rules may be a small part of the text", []string{
			"# Jars\n" + prose + "- JAR-1: Use glass.\n- JAR-2: Avoid cracks.\n", "# Lids\n" + prose + "- LID-1: Keep them dry.\n",
		}, "each: item, with: id"},
	}
	for _, c := range cases {
		var documents []*corpus.Document
		for i, text := range c.files {
			name := string(rune('a'+i)) + ".md"
			documents = append(documents, &corpus.Document{Path: name, Document: parse.Bytes(name, []byte(text))})
		}
		best := Propose(documents, true)[0]
		if got := strings.Join(slices.Concat(best.Selector.Lines(), best.Excluded), ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
