package browser

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"atelier/internal/base/longtest"
	"atelier/site/preview"
)

// A fault is a violation of one axe rule.
type fault struct {
	ID    string
	Help  string
	Nodes []struct {
		HTML   string
		Target []any
		Any    []struct{ Message string }
	}
}

func (f fault) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s", f.ID, f.Help)
	for i, n := range f.Nodes {
		if i == 3 {
			fmt.Fprintf(&b, "\n\tand %d more", len(f.Nodes)-i)
			break
		}
		fmt.Fprintf(&b, "\n\t%v %s", n.Target, n.HTML[:min(len(n.HTML), 160)])
		for _, why := range n.Any {
			fmt.Fprintf(&b, "\n\t\t%s", why.Message)
		}
	}
	return b.String()
}

// views are the widths and themes to test.
var views = []view{{width: 1280, theme: "light"}, {width: 1280, theme: "dark"}, {width: 390, theme: "dark"}, {width: 390, theme: "light"}}

// openInspected opens a tab with axe-core on every page. It sends the script only once, because sending it
// takes as long as running it.
func openInspected(t testing.TB, site *server, v view) *tab {
	t.Helper()
	source, err := os.ReadFile(packageFile(t, "axe-core/axe.min.js"))
	if err != nil {
		t.Fatal(err)
	}
	b := open(t, site, v)
	b.onNewPage(string(source))
	return b
}

// axe runs all axe rules on the current page, including best practices.
func (b *tab) axe() []fault {
	b.t.Helper()
	return b.runAxe("")
}

// axeOfColors runs only the color rules, because a theme changes nothing else.
func (b *tab) axeOfColors() []fault {
	b.t.Helper()
	return b.runAxe(`, runOnly: ["color-contrast", "link-in-text-block"]`)
}

func (b *tab) runAxe(options string) []fault {
	b.t.Helper()
	return eval[[]fault](b, `axe.run(document, { resultTypes: ["violations"], preload: false`+options+` }).then((r) => r.violations)`)
}

// inspect runs axe in the given views, and checks that the page doesn't scroll sideways. In the second theme,
// it runs only the color rules.
func (b *tab) inspect(what string, in ...view) {
	b.t.Helper()
	seen := map[int64]bool{}
	for _, v := range in {
		b.look(v)
		find := b.axe
		if seen[v.width] {
			find = b.axeOfColors
		}
		seen[v.width] = true
		for _, f := range find() {
			b.t.Errorf("%s (%s): %s", what, v, f)
		}
		b.notSideways(what)
	}
}

// both covers each width and each theme in just two views.
var both = []view{views[0], views[2]}

// TestAxe checks every kind of page in the small corpus and one document of this repository, at both widths
// and in both themes. It also checks that scripts don't hide content.
func TestAxe(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	// Each site has its own tab, because a page may request its fonts again at any time until the next page loads.
	for name, c := range map[string]struct {
		*built
		sample []string
	}{
		"odd": {odd(t), odd(t).sample()},
		"own": {own(t), []string{own(t).document(false)}},
	} {
		t.Run(name, func(t *testing.T) {
			pages, in := c.sample, both
			if everyPage {
				pages, in = c.pages, views
			}
			b := openInspected(t, hostFiles(t, still(c.files)), wide)
			for _, p := range pages {
				b.look(wide)
				b.visit(p)
				b.inspect(p, in...)
				if p != "search.html" {
					b.saysWhatIsWritten(c.built, p)
				}
			}
		})
	}
}

// TestAxeFinds checks that axe detects a fault, and only in the view that has it.
func TestAxeFinds(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := openInspected(t, hostFiles(t, map[string][]byte{
		"x.html": []byte(`<!doctype html><html lang="en"><title>x</title><link rel="icon" href="x.svg"><link rel="stylesheet" href="x.css"><main><h1>x</h1><p>Too weak in the dark.</p></main></html>`),
		"x.svg":  []byte(`<svg xmlns="http://www.w3.org/2000/svg"/>`),
		"x.css":  []byte(`p { color: #444 } html { background: #fff } @media (prefers-color-scheme: dark) { html { background: #000 } } @media (max-width: 400px) { h1 { width: 400px } }`),
	}), wide)
	b.visit("x.html")
	for _, v := range views {
		b.look(v)
		found := slices.ContainsFunc(b.axe(), func(f fault) bool { return f.ID == "color-contrast" })
		if dark := v.theme == "dark"; found != dark {
			t.Errorf("%s: weak contrast found: %v", v, found)
		}
		if got, want := b.sideways() != "", v.width == 390; got != want {
			t.Errorf("%s: sideways scroll found: %v", v, got)
		}
	}
}

// TestAxeOfStates checks the content that scripts add.
func TestAxeOfStates(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := openInspected(t, host(t, odd(t)), wide)
	b.visit("domains/quay/p1.html")
	b.openSearch()
	b.press("datum")
	b.await(answers + `.length > 2`)
	b.press(down)
	b.await(`document.activeElement === ` + answers + `[0]`)
	b.inspect("open search", both...)

	b.close()
	b.press("?")
	b.await(`document.querySelector("dialog.keys[open]")`)
	b.inspect("list of keys", both...)

	b.close()
	b.focusByTab(reference)
	b.await(card)
	b.inspect("card", both...)

	b.look(narrow)
	b.visit("domains/tide/gauges.html")
	eval[bool](b, `document.querySelector(".toc summary").click(), true`)
	b.inspect("contents on a phone", views[2])
	eval[bool](b, `document.querySelector(".open-menu").click(), true`)
	b.await(`document.querySelector("#A-menu[open]")`)
	b.inspect("menu", views[2])

	b.visit("search.html?q=nosuchwordatall")
	b.await(`/Nothing contains/.test(` + status + `)`)
	b.inspect("nothing found", both...)

	b.visit("review/anti-patterns.html")
	b.filter("gauge nosuchword")
	b.await(`!document.querySelector(".none").hidden`)
	b.inspect("filtered to nothing", both...)

	b.visit("review/checklists.html?domain=tide")
	b.await(counter + ` === "0 of 3 marked"`)
	b.click(".unfold", ".found input", ".review-result .reset", ".found input", ".check:last-child [value=fine]")
	b.inspect("checklist", both...)
}

// TestAxeOfPreview checks the error page of the preview.
func TestAxeOfPreview(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	server := hostPreview(t)
	b := openInspected(t, server, wide)
	b.expected = true // the page has an error status
	b.visit("index.html")
	b.await(`document.querySelector("h1").textContent === "The corpus cannot be loaded"`)
	b.inspect("error page", views...)
}

type brokenSource struct{}

func (brokenSource) Load(context.Context) (preview.Site, error) {
	return nil, errors.New("domains/tide/gauges.md:1:1: a name that_is_longer_than_the_screen_is_wide_and_has_no_space_in_it_anywhere_at_all")
}
func (brokenSource) Check(_ context.Context, s preview.Site) (preview.Site, error) { return s, nil }

func hostPreview(t *testing.T) *server {
	server, _ := hostSource(t, brokenSource{})
	return server
}

// hostSource previews a source, and returns a way to signal changes.
func hostSource(t *testing.T, source preview.Source) (*server, chan<- struct{}) {
	handler, changes := runPreview(t, source)
	s := httptest.NewServer(handler)
	t.Cleanup(func() {
		s.CloseClientConnections() // the stream of events stays open
		s.Close()
	})
	return &server{root: s.URL + "/"}, changes
}

// runPreview is like hostSource, without an HTTP server. The preview ends with the test.
func runPreview(t *testing.T, source preview.Source) (*preview.Server, chan<- struct{}) {
	handler := preview.New(source)
	changes := make(chan struct{}, 1)
	changes <- struct{}{} // the initial load
	var running sync.WaitGroup
	running.Go(func() { handler.Run(t.Context(), changes) })
	t.Cleanup(running.Wait)
	return handler, changes
}
