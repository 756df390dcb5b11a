package parse

import (
	"strings"
	"testing"

	"atelier/internal/corpus/corpustest"
)

func TestLeadKeepsItsLabel(t *testing.T) {
	const ban = "You must not: Reuse a lid."
	for _, c := range []struct{ name, statement, want string }{
		{"bullets", "You must not:\n\n- Reuse a lid.\n- Drop a jar.", ban},
		{"numbers", "You must not:\n1. Reuse a lid.", ban},
		{"tasks", "You must not:\n\n- [ ] Reuse a lid.", ban},
		{"a label in a list", "- You must not:\n  - Reuse a lid.", ban},
		{"a quote", "> You must not:\n>\n> - Reuse a lid.", ban},
		{"a comment", "You must not:\n\n<!-- sorted\nby risk -->\n\n- Reuse a lid.", ban},
		{"a label in HTML", "<b>You must not:</b>\n\n- Reuse a lid.", ban},
		{"two labels", "At home:\n\n- You must not:\n  - Reuse a lid.", "At home: " + ban},
		{"an earlier list", "For:\n\n- jars\n\nYou must not:\n\n- Reuse a lid.", ban},
		{"a trace", "This derives from C1 (see https://a.org). You must not:\n\n- Reuse a lid.", ban},
		{"a full-width colon", "禁止：\n\n- 存放打开的罐子。", "禁止： 存放打开的罐子。"},
		{"code", "Never in `main`:\n\n- Call `exit` early.", "Never in {main}: Call {exit} early."},

		{"a short item", "Avoid the following:\n\n- Rust\n- Mold\n- Bent lids", "Avoid the following: Rust"},
		{"a note on code", "Forbidden:\n\n- `eval`\n  - Use a parser.", "Forbidden: {eval}"},
		{"a note on a link", "Forbidden:\n\n- [eval](a.md)\n  - Use a parser.", "Forbidden: eval"},
		{"a note on a field", "Forbidden:\n\n- **eval:** unsafe\n  - Use a parser.", "Forbidden: eval: unsafe"},
		{"two sentences", "Forbidden:\n\n- **Lids**: They leak. Use corks\n  - Order them now.", "Forbidden: Lids: They leak. Use corks"},
		{"a note on an address", "Forbidden:\n\n- <https://a.org>\n  - Use the mirror.", "Forbidden: {https://a.org}"},
		{"a note with a label", "Forbidden:\n\n- eval\n  - Remedy:\n    - Use a parser.", "Forbidden: eval"},
		{"a note after a colon", "Forbidden:\n\n- eval:\n\n  Use a parser.", "Forbidden: eval:"},
		{"an item without text", "You must not:\n\n- ![](a.png)\n- Reuse a lid.", ban},
		{"a note in the item of a link", "Forbidden:\n\n- [eval](a.md)\n\n  Use a parser.", "Forbidden: eval"},
		{"a field first", "Lids:\n\n- **Owner:** Kim\n- Use new ones.", "Lids: Use new ones."},
		{"a link first", "Lids:\n\n- [Shop](a.md)\n- Use new ones.", "Lids: Use new ones."},
		{"a bad example first", "Lids:\n\n- Bad: old ones\n- Use new ones.", "Lids: Use new ones."},

		{"a paragraph after the list", "Applies to:\n\n- jars\n\nSeal each one.", "Seal each one."},
		{"a label of code", "Forbidden:\n\n```\neval\n```\n\n- Use a parser.", "Use a parser."},
		{"a label of another item", "- Forbidden:\n  - eval\n- Use a parser.", "Use a parser."},
		{"no colon", "Lids\n\n- Use new ones.", "Use new ones."},
		{"a subheading", "#### Lids:\n\n- Use new ones.", "Use new ones."},

		{"never", "Never:\n\n- Do repairs by hand.", ""},
		{"never, with an inner label", "Never:\n\n- Bad:\n  - x\n- Do repairs by hand.", ""},
		{"after never", "- Never:\n  - Do it by hand.\n- Do it with a tool.", "Do it with a tool."},
		{"a good list after never", "Never:\n\n- Do it by hand.\n\nDo:\n\n- Bad: use a rock\n- Use a tool.", "Do: Use a tool."},
		{"a heading after never", "Never:\n\n- x\n\n#### Tools\n\n- Bad: use a rock\n- Use a tool.", "Use a tool."},
	} {
		d, span := principleWith(c.statement)
		lead := d.Lead(span)
		if got := withBraces(lead.Text, lead.Code); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestLabelKeepsItsMarkdown(t *testing.T) {
	d, span := principleWith("You must *not*:\n\n- Call any of `these`:\n  - exit\n- Drop a jar.")
	lead := d.Lead(span)
	if lead.Markdown != "You must *not*: Call any of `these`:" || d.File.Slice(lead.Continuation) != "  - exit" {
		t.Errorf("got %+v", lead)
	}
}

func TestLabelsTakeLinearTime(t *testing.T) {
	corpustest.Linear(t, 5_000, func(size int) {
		d, span := principleWith("Lids:\n\n" + strings.Repeat("- a:\n  - ![](b)\n", size) + "- Use new ones.")
		d.Lead(span)
	})
}
