package browser

import (
	"math"
	"testing"

	"atelier/internal/base/longtest"
)

// A rect is a rectangle in the window, in CSS pixels.
type rect struct{ Left, Top, Right, Bottom float64 }

// box returns the border box of the first element that matches a selector, after the fonts have loaded.
func (b *tab) box(selector string) rect {
	b.t.Helper()
	element := `document.querySelector(` + quoted(selector) + `)`
	return eval[rect](b, `document.fonts.ready.then(() => `+element+`.getBoundingClientRect().toJSON())`)
}

// textBox is like box, for the first text node of the article that contains a word.
func (b *tab) textBox(word string) rect {
	b.t.Helper()
	return eval[rect](b, `document.fonts.ready.then(() => {
		const texts = document.createTreeWalker(document.querySelector("article"), NodeFilter.SHOW_TEXT);
		let text = texts.nextNode();
		while (!text.data.includes(`+quoted(word)+`)) text = texts.nextNode();
		const range = document.createRange();
		range.selectNode(text);
		return range.getBoundingClientRect().toJSON();
	})`)
}

// isNear reports whether two lengths in CSS pixels differ by no more than rounding explains.
func isNear(a, b float64) bool { return math.Abs(a-b) <= 1 }

// TestNestedBlocksHaveGaps measures the gap between the words "Boil" and "Tip". The latter is also an alert's title.
func TestNestedBlocksHaveGaps(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	type bounds struct{ min, max float64 } // in CSS pixels
	var (
		line      = bounds{0, 6}
		paragraph = bounds{8, 20}
		heading   = bounds{26, 35}
	)
	details := func(summary, content string) string {
		return "<details open><summary>" + summary + "</summary>\n" + content + "\n\n</details>"
	}
	const levels = "## Two\n\n### Three\n\n#### Four\n\n" // the site doesn't let a heading skip a level
	for _, c := range []struct {
		name, text string
		want       bounds
	}{
		{"lines of a tight item", "- Boil<br>Tip", line},
		{"paragraphs in a quote", "> Boil\n>\n> Tip", paragraph},
		{"paragraphs in an item", "- Boil\n\n  Tip", paragraph},
		{"paragraphs in a footnote", "Jam[^1]\n\n[^1]: Boil\n\n    Tip", paragraph},
		{"paragraphs in a definition", "<dl><dt>Jam</dt><dd>\n\nBoil\n\nTip\n\n</dd></dl>", paragraph},
		{"paragraphs in details", details("More", "\nBoil\n\nTip"), paragraph},
		{"paragraph after an alert", "- Jam\n\n  > [!NOTE]\n  > Boil\n\n  Tip", paragraph},
		{"paragraph after an h5", levels + "> ##### Boil\n> Tip", paragraph},
		{"bullets in a quote", "> Boil\n> - Tip", paragraph},
		{"numbers in a quote", "> Boil\n> 1. Tip", paragraph},
		{"quote in a quote", "> Boil\n> > Tip", paragraph},
		{"quote in a tight item", "- Boil\n  > Tip", paragraph},
		{"alert in details", details("More", "\nBoil\n\n> [!TIP]\n> Cool"), paragraph},
		{"details in details", details("More", "\nBoil\n\n"+details("Tip", "")), paragraph},
		{"paragraph after a summary", details("Boil", "\nTip"), paragraph},
		{"bare text after a summary", details("Boil", "Tip"), paragraph},
		{"heading in a quote", "> Boil\n> ## Tip", heading},
		{"heading in details", details("More", "\nBoil\n\n## Tip"), heading},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := open(t, hostCorpus(t, map[string]string{"review/jam.md": "# Jam\n\n" + c.text + "\n"}), wide)
			b.visit("review/jam.html")
			for _, v := range []view{wide, narrow} {
				b.look(v)
				gap := b.textBox("Tip").Top - b.textBox("Boil").Bottom
				if gap < c.want.min || gap > c.want.max {
					t.Errorf("%v: the gap is %.1f px, want %v to %v", v, gap, c.want.min, c.want.max)
				}
			}
		})
	}
}

// jarPrinciples has a principle that another one cites, and that has a violation.
const jarPrinciples = `# Jars

### P1. Jars are Hot Before They are Filled

Heat each jar.

### P2. Lids are New

A lid seals only a hot jar (P1 Jars are Hot Before They are Filled).

## What Violates These Principles

| Violation | Principle |
| --- | --- |
| A cold jar | P1 Jars are Hot Before They are Filled |
`

// TestCitedByIsApart checks that "Cited by" is either well below the lists of a principle, or in the margin.
func TestCitedByIsApart(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, hostCorpus(t, map[string]string{"domains/jars/first-principles.md": jarPrinciples}), wide)
	b.visit("domains/jars/p1.html")
	for _, width := range []int64{390, 960, 961, 1024, 1247} {
		b.resize(width)
		if gap := b.box("#A-depends").Top - b.box(".breaks").Bottom; gap < 48 || gap > 80 {
			t.Errorf("%d px: the gap is %.1f px, want 48 to 80", width, gap)
		}
	}
	b.resize(1248)
	heading, text := b.box("#A-depends"), b.box(".rule-text p")
	if heading.Left < text.Right || heading.Top > text.Top+30 {
		t.Errorf("the heading at %+v isn't beside the start of the text at %+v", heading, text)
	}
}

// TestViolationOnAPhone checks that the principle starts below its violation, and can use the whole width.
func TestViolationOnAPhone(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, hostCorpus(t, map[string]string{"domains/jars/first-principles.md": jarPrinciples}), narrow)
	b.visit("domains/jars/first-principles.html")
	violation, principle := b.box(".breaks li > span"), b.box(".breaks .by a")
	if !isNear(principle.Left, violation.Left) || principle.Top < violation.Bottom {
		t.Errorf("the principle at %+v doesn't start below the violation at %+v", principle, violation)
	}
	b.check("the principle has one line", `document.querySelector(".breaks .by a").getClientRects().length === 1`)
}
