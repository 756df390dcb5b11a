package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"

	"atelier/internal/base/longtest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/site"
	"atelier/site/sitetest"
)

// handbookSite has one section with its own page, and one without.
func handbookSite(t *testing.T) *built {
	text := strings.Repeat("Text.\n\n", 40)
	fsys := corpustest.FS(map[string]string{
		"review/start.md":         "# Start\n\n## First\n\n" + text + "## Second\n\n" + text,
		"review/guides/README.md": "# Guides\n", "review/guides/deep/setup.md": "# Setup\n",
	})
	return ready(t, func() (*built, error) {
		return build(fsys, func(*corpus.Corpus) site.Options { return site.Options{Title: strings.Repeat("A long title ", 6)} })
	})
}

// TestTreeWithoutScripts opens sections by keyboard from disk, in the sidebar and in the menu, and then prints.
func TestTreeWithoutScripts(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for tree, width := range map[string]int64{".side": 1280, ".menu": 390} {
		b := open(t, hostFromDisk(t, handbookSite(t)), view{width: width, theme: "light", noScript: true})
		b.visit("review/start.html")
		if tree == ".menu" {
			b.follow(".open-menu", "review/start.html#A-menu")
		}
		link := tree + ` a[href$="setup.html"]`
		b.check("other sections are closed", `!document.querySelector(`+quoted(link)+`).checkVisibility()`)
		for _, control := range []string{tree + " summary:empty", tree + " details details details summary", link} {
			b.focusByTab(control)
			b.press(enter)
		}
		b.await(`document.readyState === "complete" && document.title.startsWith("Setup")`)
		b.check("the sections around the page are open", `document.querySelectorAll("`+tree+` details[open]").length === 3`)

		call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
		b.check("the tree isn't printed", `![...document.querySelectorAll(".tree, .turn")].some((e) => e.checkVisibility())`)
		b.check("the breadcrumbs are printed", `document.querySelector(".crumbs").innerText.includes("Guides")`)
	}
}

func TestTreeIsAccessible(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := openInspected(t, host(t, handbookSite(t)), wide)
	for _, page := range []string{"index.html", "review/guides/index.html"} {
		b.visit(page)
		b.inspect(page, views...)
	}
	b.focusByTab(".open-menu")
	b.press(enter)
	b.await(`document.querySelector(".menu").open`)
	b.inspect("the menu", views[2:]...)
}

func TestPhoneHeader(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for _, noScript := range []bool{false, true} {
		b := open(t, host(t, handbookSite(t)), view{width: 390, theme: "light", noScript: noScript})
		b.visit("review/start.html")
		b.check("a long title doesn't squeeze the buttons", `[...document.querySelectorAll(".find, .open-menu")].every((e) => e.offsetWidth >= 44)`)
		b.focusByTab(".toc summary")
		b.press(enter)
		b.follow(`.toc a[href="#second"]`, "review/start.html#second")
		heading := eval[float64](b, `document.getElementById("second").getBoundingClientRect().top`)
		list := eval[float64](b, `document.querySelector(".toc").getBoundingClientRect().bottom`)
		if heading < max(0, list) || heading > 400 {
			t.Errorf("noScript=%t: the heading is at %v px, and the list ends at %v px", noScript, heading, list)
		}
	}
}

// manyRules is a site whose sidebar and menu are longer than the window.
func manyRules(t *testing.T) *built {
	text := "-- domains/lock/first-principles.md --\n# Lock\n"
	for n := 1; n <= 60; n++ {
		text += fmt.Sprintf("\n### P%d. Gate %d is Closed\n\nClose it.\n", n, n)
	}
	return ready(t, func() (*built, error) {
		return build(sitetest.Archive(text), func(*corpus.Corpus) site.Options { return site.Options{} })
	})
}

// inWindow is true if the element of a selector is wholly in the window.
func inWindow(selector string) string {
	return `((box) => box?.height > 0 && box.top >= 0 && box.bottom <= innerHeight)(
		document.querySelector(` + quoted(selector) + `)?.getBoundingClientRect())`
}

func TestPhoneMenu(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, manyRules(t)), narrow)
	b.visit("domains/lock/p55.html")
	b.focusByTab(".open-menu")
	b.press(enter)
	const current = `.menu[open] a[aria-current][href="p55.html"]`
	b.await(inWindow(current))
	gap := eval[float64](b, `(() => {
		const [number, title] = [...document.querySelector(`+quoted(current)+`).childNodes].map((node) => {
			const range = new Range();
			range.selectNodeContents(node);
			return range.getBoundingClientRect();
		});
		return title.left - number.right;
	})()`)
	if gap < 4 {
		t.Errorf("the title is %v px after the number", gap)
	}
	b.follow(`.menu a[href="p56.html"]`, "domains/lock/p56.html")
}

func TestSidebarShowsTheCurrentPageAfterSlowStyles(t *testing.T) {
	t.Parallel()
	parsed := make(chan struct{})
	server := host(t, manyRules(t))
	server.before = func(name string) {
		if name == "assets/style.css" {
			select {
			case <-parsed:
			case <-t.Context().Done():
			}
		}
	}
	b := open(t, server, wide)
	call(b, page.Navigate, page.NavigateParams{URL: server.url("domains/lock/p55.html")})
	b.await(`performance.getEntriesByType("navigation")[0]?.domContentLoadedEventEnd && document.querySelector(".side")`)
	close(parsed)
	b.await(`document.readyState === "complete" && ` + inWindow(".side [aria-current]"))
}

func TestShortRuleHasNoGapBelowItsTitle(t *testing.T) {
	t.Parallel()
	b := open(t, host(t, manyRules(t)), wide)
	b.visit("domains/lock/p1.html")
	const below = `document.querySelector("main .text").getBoundingClientRect().top -
		document.querySelector("h1").getBoundingClientRect().bottom`
	if gap := eval[float64](b, below); gap > 60 {
		t.Errorf("the text starts %v px below the title", gap)
	}
}
