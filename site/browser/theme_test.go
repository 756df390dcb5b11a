package browser

import (
	"bytes"
	"image/png"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"

	"atelier/internal/base/longtest"
)

// The background colors.
const (
	lightPaper = "rgb(252, 252, 250)"
	darkPaper  = "rgb(17, 21, 20)"
)

// frames records the background color in every frame.
const frames = `(() => {
	const seen = window.atelierTestFrames = [];
	const note = () => {
		seen.push(document.body ? getComputedStyle(document.body).backgroundColor : "no body");
		if (seen.length < 300) requestAnimationFrame(note);
	};
	requestAnimationFrame(note);
})()`

// paper returns the background color from a screenshot.
func (b *tab) paper() (dark bool) {
	b.t.Helper()
	shot := call(b, page.CaptureScreenshot, page.CaptureScreenshotParams{})
	picture, err := png.Decode(bytes.NewReader(shot.Data))
	if err != nil {
		b.t.Fatal(err)
	}
	r, g, bl, _ := picture.At(picture.Bounds().Max.X-30, picture.Bounds().Max.Y-5).RGBA()
	return r+g+bl < 3*0x8000
}

// TestThemeWithoutFlash checks that the wrong theme never appears while a slow stylesheet loads. It tests the
// system's theme and a theme that the reader chose.
func TestThemeWithoutFlash(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	// In slow mode, the request for the stylesheet blocks until it is released.
	var slow atomic.Bool
	asked, release := make(chan bool, 1), make(chan bool)
	site := host(t, odd(t))
	site.before = func(name string) {
		if name == "assets/style.css" && slow.Load() {
			asked <- true
			select {
			case <-release:
			case <-t.Context().Done(): // the test has failed, and the server waits for this request
			}
		}
	}
	b := open(t, site, wide)
	b.onNewPage(frames)
	for _, c := range []struct {
		name, system, chosen string
		dark                 bool
	}{
		{"the system is dark", "dark", "", true},
		{"the system is light", "light", "", false},
		{"dark is chosen on a light system", "light", "dark", true},
		{"light is chosen on a dark system", "dark", "light", false},
	} {
		slow.Store(false)
		b.look(view{width: 1280, theme: c.system})
		b.visit("index.html")
		b.choose(c.chosen)

		slow.Store(true)
		call(b, page.Navigate, page.NavigateParams{URL: site.url("domains/tide/gauges.html")})
		select {
		case <-asked:
		case <-time.After(patience):
			t.Fatal("the page asks for no stylesheet")
		}
		b.await(`location.pathname.endsWith("gauges.html") && document.querySelector(".foot")`)
		b.check(c.name+": the theme is set before the stylesheet is there", `(document.documentElement.dataset.theme || "") === `+quoted(c.chosen))
		eval[bool](b, `new Promise((r) => setTimeout(() => r(true), 100))`) // give the page time to paint
		b.check(c.name+": nothing is drawn before the stylesheet is there", `performance.getEntriesByType("paint").length === 0 && atelierTestFrames.length === 0`)
		release <- true
		b.await(`document.readyState === "complete" && performance.getEntriesByType("paint").length > 0 && atelierTestFrames.length > 3`)
		want := lightPaper
		if c.dark {
			want = darkPaper
		}
		if seen := slices.Compact(eval[[]string](b, `atelierTestFrames`)); len(seen) != 1 || seen[0] != want {
			t.Errorf("%s: the paper had the colours %q, want %s only", c.name, seen, want)
		}
		if dark := b.paper(); dark != c.dark {
			t.Errorf("%s: the page is drawn dark: %v", c.name, dark)
		}
	}
}

// choose clicks the theme button until the theme is "light", "dark", or "" for the system's theme.
func (b *tab) choose(theme string) {
	b.t.Helper()
	for range 3 {
		eval[bool](b, `document.querySelector("button.theme").focus(), true`)
		b.press(enter)
		if eval[string](b, `document.documentElement.dataset.theme || ""`) == theme {
			return
		}
	}
	b.t.Fatalf("the button of the theme never chooses %q", theme)
}

// TestThemeButton checks that a choice is saved, reaches other windows, and can be reset.
func TestThemeButton(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, odd(t)), view{width: 390, theme: "light"})
	b.visit("index.html")
	if b.paper() {
		t.Error("the page is dark on a light system")
	}
	b.choose("dark")
	b.await(`getComputedStyle(document.body).backgroundColor === ` + quoted(darkPaper))
	b.visit("search.html")
	b.check("the choice lasts", `getComputedStyle(document.body).backgroundColor === `+quoted(darkPaper))
	b.check("the button says so", `document.querySelector("button.theme").getAttribute("aria-label") === "Theme: dark"`)
	b.choose("")
	b.check("the system's theme is back", `getComputedStyle(document.body).backgroundColor === `+quoted(lightPaper))
	b.look(view{width: 390, theme: "dark"})
	b.await(`getComputedStyle(document.body).backgroundColor === ` + quoted(darkPaper))
	if !b.paper() {
		t.Error("the page is light on a dark system")
	}
}

// TestThemeImages checks that each theme shows only its own image of a pair.
func TestThemeImages(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, host(t, own(t)), wide)
	b.visit("index.html")
	eval[bool](b, `document.querySelector("main").innerHTML = ["light", "dark"].map(
		(mode) => '<img alt=' + mode + ' src="assets/icon.svg#gh-' + mode + '-mode-only">').join(""), true`)
	const visible = `[...document.images].filter((i) => i.checkVisibility()).map((i) => i.alt).join()`
	b.check("the system's theme", visible+` === (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light")`)
	for _, theme := range []string{"dark", "light"} {
		eval[bool](b, `document.documentElement.dataset.theme = "`+theme+`", true`)
		b.check("the "+theme+" theme", visible+` === "`+theme+`"`)
	}
}
