package parse

import (
	"slices"
	"strings"
	"testing"

	"atelier/internal/corpus/corpustest"
)

// withBraces puts the code of a text in braces.
func withBraces(text string, code []Range) string {
	for _, r := range slices.Backward(code) {
		text = text[:r.Start] + "{" + text[r.Start:r.End] + "}" + text[r.End:]
	}
	return text
}

func TestExcerpt(t *testing.T) {
	for markdown, want := range map[string]string{
		"Tell <a@b.org> about `x`.":           "Tell {a@b.org} about {x}.",
		"<https://a.org> lists them":          "{https://a.org} lists them",
		"See <https://a.org> <https://b.org>": "See {https://a.org} {https://b.org}",
		"<https://a.org>":                     "{https://a.org}",
		"See https://a.org/x_y now":           "See https://a.org/x_y now",
		"See www.a.org/?x=1&y=2 now":          "See {www.a.org/?x=1&y=2} now",
		"See https://a.org/#12 now":           "See {https://a.org/#12} now",
		"See [https://a.org/~kim](b.md)":      "See {https://a.org/~kim}",
		"See [`https://a.org/~kim`](b.md)":    "See {https://a.org/~kim}",
		"See [R&D](https://a.org)":            "See R&D",
		"See[ ](https://a.org)this":           "See this",
		"` a` and `b `":                       "{a} and {b}",
		"` `a":                                "a",
		"See <https://A.org/Lids>":            "See {https://A.org/Lids}",
		"a ` `":                               "a",
	} {
		if got := withBraces(parseText(markdown).Blocks[0].Excerpt()); got != want {
			t.Errorf("%q: got %q, want %q", markdown, got, want)
		}
	}
}

func TestExcerptHasOnlyTheLiteralsOfItsRange(t *testing.T) {
	p := parseText("Ask <a@b.org> for `x`.<c@d.org> Use `y`. <e@f.org>").Blocks[0].Prose
	for i, want := range []string{"Ask {a@b.org} for {x}.", "Use {y}. {e@f.org}"} {
		if got := withBraces(p.Excerpt(p.Sentences()[i])); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestPlainTextDoesntCopyABlockWithoutAddresses(t *testing.T) {
	b := parseText("![](a.png) Call `x` now.").Blocks[0]
	var got string
	allocations := testing.AllocsPerRun(10, func() { got = b.PlainText() })
	if got != "Call x now." || allocations > 0 {
		t.Errorf("got %q with %v allocations", got, allocations)
	}
}

func TestLeadKeepsItsAddresses(t *testing.T) {
	for _, c := range []struct{ statement, text, markdown, continuation string }{
		{"<a@b.org> gets each report.", "{a@b.org} gets each report.", "<a@b.org> gets each report.", ""},
		{"Tell <a@b.org> now. This derives from C1 (<c@d.org>).", "Tell {a@b.org} now.", "Tell <a@b.org> now.", ""},
		{"Send all of these: <a@b.org>\n\n- x", "Send all of these: {a@b.org}", "Send all of these: <a@b.org>", "- x"},
	} {
		d, span := principleWith(c.statement)
		lead := d.Lead(span)
		text := withBraces(lead.Text, lead.Code)
		if text != c.text || lead.Markdown != c.markdown || d.File.Slice(lead.Continuation) != c.continuation {
			t.Errorf("%q: got %+v", c.statement, lead)
		}
	}
}

func TestExcerptTakesLinearTime(t *testing.T) {
	corpustest.Linear(t, 10_000, func(size int) {
		parseText("See https://a.org/" + strings.Repeat("a-1", size)).Blocks[0].Excerpt()
	})
}

func TestExcerptsOfAllSentencesTakeLinearTime(t *testing.T) {
	corpustest.Linear(t, 4_000, func(size int) {
		p := parseText(strings.Repeat("Ask <a@b.org> for `x`.\n", size)).Blocks[0].Prose
		for _, sentence := range p.Sentences() {
			p.Excerpt(sentence)
		}
	})
}
