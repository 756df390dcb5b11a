package browser

import (
	"context"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/longtest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/site"
	"atelier/site/preview"
)

// lateFindings is a real site whose findings arrive when the test sends to checked.
type lateFindings struct {
	site     *site.Site
	findings []*diag.Diagnostic
	checked  chan struct{}
}

func (s lateFindings) Load(context.Context) (preview.Site, error) { return s.site, nil }

func (s lateFindings) Check(ctx context.Context, _ preview.Site) (preview.Site, error) {
	select {
	case <-s.checked:
	case <-ctx.Done():
	}
	return s.site.WithFindings(s.findings), nil
}

// A previewTab shows the preview of a long page that has a finding.
type previewTab struct {
	*tab
	changes, checked chan<- struct{}
}

// openPreview shows a page that starts with a Markdown text, and scrolls to the heading #middle far below it.
func openPreview(t *testing.T, start string) previewTab {
	t.Helper()
	steps := strings.Repeat("Stir the jam.\n\n", 50)
	fsys := corpustest.FS(map[string]string{
		"review/jam.md": "# Jam\n\n" + start + "\n" + steps + "## Middle\n\n" + steps + "## End\n\n[Lids](lids.md)\n",
	})
	c, err := corpus.Load(t.Context(), fsys, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	prepared, err := site.Prepare(c, fsys, site.Options{})
	if err != nil {
		t.Fatal(err)
	}
	source := lateFindings{prepared, everything(c).Findings, make(chan struct{}, 1)}
	server, changes := hostSource(t, source)
	b := previewTab{open(t, server, wide), changes, source.checked}
	b.visit("review/jam.html")
	b.finishPage()
	eval[bool](b.tab, `document.querySelector("#middle").scrollIntoView(), true`)
	return b
}

// save reports a change, and waits for the new page, which doesn't have its findings yet.
func (b previewTab) save() {
	b.t.Helper()
	eval[bool](b.tab, `window.isOld = true`)
	b.changes <- struct{}{}
	b.await(`!window.isOld && document.readyState === "complete"`)
	b.settle()
}

// finishPage ends the check, and waits for the findings and the drawings.
func (b previewTab) finishPage() {
	b.t.Helper()
	b.checked <- struct{}{}
	b.await(`document.querySelector(".findings") && !document.querySelector(".diagram:not(:has(.drawing))")`)
	b.settle()
}

// settle waits for the fonts and for one whole frame, in which the page reacts to its new size.
func (b previewTab) settle() {
	b.t.Helper()
	eval[bool](b.tab, `(async () => {
		await document.fonts.ready;
		await new Promise(requestAnimationFrame);
		await new Promise(requestAnimationFrame);
		return true;
	})()`)
}

// TestSaveKeepsPlace checks that the text is at the same place in the window after each save.
func TestSaveKeepsPlace(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for name, start := range map[string]string{
		"finding": "",
		"diagram": "```mermaid\nflowchart TB\nPick --> Wash --> Cut --> Boil --> Fill --> Seal --> Store\n```\n",
	} {
		t.Run(name, func(t *testing.T) {
			b := openPreview(t, start)
			want := b.box("#middle").Top
			for range 2 {
				b.save()
				b.finishPage()
				if got := b.box("#middle").Top; !isNear(got, want) {
					t.Errorf("the heading moved from %.1f to %.1f px", want, got)
				}
			}
		})
	}
}

// TestReaderTakesOver checks that late findings don't bring back a reader who has scrolled away after a save.
func TestReaderTakesOver(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for name, act := range map[string]func(b *tab){
		"wheel": func(b *tab) {
			turn := input.DispatchMouseEventParams{
				Type: input.DispatchMouseEventTypeMouseWheel, X: 600, Y: 400,
				DeltaX: 1, DeltaY: -1000, // Chromium needs both, and a zero isn't sent
			}
			b.awaitDoing(`scrollY === 0`, func() { call(b, input.DispatchMouseEvent, turn) })
		},
		"pointer": func(b *tab) {
			b.do(chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, 600, 400, chromedp.Button("left")))
		},
		"click without a pointer": func(b *tab) { eval[bool](b, `document.body.click(), true`) },
		"key":                     func(b *tab) { b.press(right) },
		"anchor":                  func(b *tab) { eval[string](b, `location.hash = "end"`) },
		"resize":                  func(b *tab) { b.resize(1024) },
	} {
		t.Run(name, func(t *testing.T) {
			b := openPreview(t, "")
			b.save()
			act(b.tab)
			b.settle()
			eval[bool](b.tab, `scrollTo(0, 0), true`)
			b.finishPage()
			if top := eval[float64](b.tab, `scrollY`); top != 0 {
				t.Errorf("the page scrolled from its top to %v px", top)
			}
		})
	}
}

// TestEarlyKeyKeepsPlace checks that a key press before the first frame doesn't leave the reader at the top.
func TestEarlyKeyKeepsPlace(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := openPreview(t, "")
	// As after an error page, the browser has no position of its own to restore.
	eval[string](b.tab, `history.scrollRestoration = "manual"`)
	b.onNewPage(`document.addEventListener("load", (event) => {
		if (event.target.matches("script[data-seen]")) document.body.dispatchEvent(new KeyboardEvent("keydown"));
	}, true)`)
	b.save()
	if top := b.box("#middle").Top; top < 0 || top > 100 {
		t.Errorf("the heading is at %.1f px, want it at the top of the window", top)
	}
}

// TestLinkIgnoresOldPosition follows a link to a page whose position is still stored, as it is after an error page.
func TestLinkIgnoresOldPosition(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := openPreview(t, smallDiagram)
	b.visit("index.html")
	eval[bool](b.tab, `sessionStorage.setItem("atelier-scroll:/review/jam.html", "500"), true`)
	b.visit("review/jam.html#middle")
	b.finishPage()
	if top := b.box("#middle").Top; top < 0 || top > 450 {
		t.Errorf("the heading is at %.1f px, want it in the upper half of the window", top)
	}
	b.check("the old position is gone", `sessionStorage.length === 0`)
}
