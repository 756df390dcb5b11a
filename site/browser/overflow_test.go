package browser

import (
	"fmt"
	"strings"
	"testing"

	"atelier/internal/base/longtest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/site"
)

// sideways names the elements that make the fully expanded page scroll sideways, or is "".
func (b *tab) sideways() string {
	b.t.Helper()
	return eval[string](b, `(() => {
		const folded = [...document.querySelectorAll("details:not([open])")];
		folded.forEach((d) => { d.open = true; });
		const fold = () => folded.forEach((d) => { d.open = false; });
		const root = document.documentElement, wide = root.clientWidth;
		if (root.scrollWidth <= wide && document.body.scrollWidth <= wide) return fold(), "";
		const held = (e) => {
			for (let p = e.parentElement; p && p !== document.body; p = p.parentElement) {
				if (getComputedStyle(p).overflowX !== "visible") return true;
			}
			return false;
		};
		const out = [...document.body.querySelectorAll("*")].filter((e) => e.getBoundingClientRect().right > wide + 0.5 && !held(e));
		fold();
		return root.scrollWidth + " px on " + wide + ": " + out.slice(-3).map((e) => e.outerHTML.slice(0, 120)).join(" | ");
	})()`)
}

// notSideways checks that the page does not scroll sideways.
func (b *tab) notSideways(what string) {
	b.t.Helper()
	if s := b.sideways(); s != "" {
		b.t.Errorf("%s scrolls sideways: %s", what, s)
	}
}

// TestFits checks that no page scrolls sideways or is too wide for A4 paper, which makes browsers shrink or
// crop it. It uses this repository and the odd corpus with very long words. TestAxe covers the regular odd
// corpus.
func TestFits(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for name, c := range map[string]struct {
		*built
		sample []string
		views  []view
	}{
		"own":        {own(t), []string{"index.html", "domains.html", "domains/messaging/p6.html", own(t).document(false)}, []view{{width: 320, theme: "light"}}},
		"long words": {ready(t, longOnce), ready(t, longOnce).sample(), []view{wide, narrow}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := open(t, hostFiles(t, still(c.files)), wide)
			pages := c.sample
			if everyPage {
				pages = c.pages
			}
			for _, p := range pages {
				b.look(c.views[0])
				b.visit(p)
				for _, v := range c.views {
					b.look(v)
					b.notSideways(fmt.Sprintf("%s at %d px", p, v.width))
				}
				b.fitsPaper(p)
			}
		})
	}
}

// TestDomainsPrintAtFullSize checks the print version of each domain of this repository. One line that is too long
// makes browsers shrink the whole booklet.
func TestDomainsPrintAtFullSize(t *testing.T) {
	t.Parallel()
	longtest.Only(t)
	b := open(t, host(t, own(t)), wide)
	for _, page := range own(t).kinds["print"] {
		b.visit(page)
		b.fitsPaper(page)
		b.notSideways(page)
	}
}

// fitsPaper checks that the page fits the width of A4 paper.
func (b *tab) fitsPaper(what string) {
	b.t.Helper()
	b.lookAtPaper()
	if wide := eval[string](b, `document.querySelectorAll("details").forEach((d) => { d.open = true; }), [...document.body.querySelectorAll("*")].filter((e) => {
		const box = e.getBoundingClientRect();
		return box.width > 1 && (box.right > innerWidth + 1 || e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).overflowX !== "visible");
	}).slice(-3).map((e) => Math.round(e.getBoundingClientRect().right) + " px: " + e.outerHTML.slice(0, 120)).join(" | ")`); wide != "" {
		b.t.Errorf("%s is wider than the paper: %s", what, wide)
	}
}

// TestBoxesScroll checks that wide content scrolls in its own box, including with the keyboard.
func TestBoxesScroll(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, odd(t)), narrow)
	b.visit("domains/tide/gauges.html")
	for _, box := range []string{"article .table", "article pre"} {
		b.check(box+" is wider than its box", `document.querySelector(`+quoted(box)+`).scrollWidth > 390`)
		b.focusByTab(box)
		// Keys don't scroll the box until it is drawn.
		b.awaitDoing(`document.activeElement.scrollLeft > 0`, func() { b.press(right) })
	}
}

// TestLongWords checks that a long word doesn't push table columns out of the window.
func TestLongWords(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, hostFiles(t, still(ready(t, longOnce).files)), wide)
	b.visit("matrix/principles-matrix.html")
	b.check("the columns are in the window", `[...document.querySelectorAll("article thead th")].every((e) => e.getBoundingClientRect().right <= innerWidth)`)
}

// TestTablesOnPhones checks that a narrow screen neither squeezes a column of paths nor hides a column in silence.
func TestTablesOnPhones(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	const (
		table  = `document.querySelector("article .table")`
		shaded = `getComputedStyle(` + table + `).boxShadow.includes("12px")`
	)
	b := open(t, host(t, own(t)), narrow)
	b.visit("MANIFEST.html")
	b.check("a path takes at most four lines",
		`[...`+table+`.querySelectorAll("code")].every((e) => new Set([...e.getClientRects()].map((r) => r.top)).size <= 4)`)

	b.visit("ROADMAP.html")
	b.await(shaded)
	b.look(wide)
	b.await(`!` + shaded)
}

func TestTablesUseTheMarginIfTheyNeedIt(t *testing.T) {
	t.Parallel()
	const head = "\n| A | B | C | D |\n|---|---|---|---|\n"
	long := strings.Repeat("| The gate opens when the water is level on both sides ", 4)
	fsys := corpustest.FS(map[string]string{
		"review/gates.md": "# Gates\n\nText.\n" + head + "| 1 | 2 | 3 | 4 |\n" + head + long + "|\n",
	})
	built, err := build(fsys, func(*corpus.Corpus) site.Options { return site.Options{} })
	if err != nil {
		t.Fatal(err)
	}
	b := open(t, host(t, built), wide)
	b.visit("review/gates.html")
	widths := eval[[]int](b, `[...document.querySelectorAll("article, article > p, table")].map((e) => e.offsetWidth)`)
	if len(widths) != 4 || widths[2] != widths[1] || widths[3] != widths[0] {
		t.Errorf("the page, the text, a short table, and a long table have the widths %v", widths)
	}
}
