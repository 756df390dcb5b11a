package browser

import (
	"testing"
	"testing/fstest"

	"github.com/chromedp/cdproto/emulation"

	"atelier/internal/base/longtest"
	"atelier/internal/corpus"
	"atelier/site"
)

const tabsPage = `# Install

=== "Linux"

    Use apt.

=== "macOS"

    ## Homebrew

!!! warning

    Read [the section](#homebrew) first.

??? note "Why"

    It is faster.

<details><summary>Older versions</summary>

Use the archive.

</details>
`

const visibleTabs = `[...document.querySelectorAll(".tab")].map((e) => e.checkVisibility()).join()`

func tabsSite(t *testing.T) *built {
	return ready(t, func() (*built, error) {
		return build(fstest.MapFS{"review/install.md": {Data: []byte(tabsPage)}}, func(*corpus.Corpus) site.Options { return site.Options{} })
	})
}

// TestTabsWithoutScripts uses tabs from disk: by keyboard, through a link, and in print.
func TestTabsWithoutScripts(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := open(t, hostFromDisk(t, tabsSite(t)), view{width: 390, theme: "light", noScript: true})
	b.visit("review/install.html")
	b.check("only the first tab is visible", visibleTabs+` === "true,false"`)
	b.focusByTab(".tabs input")
	b.press(down)
	b.await(visibleTabs + ` === "false,true"`)
	b.press(down)
	b.await(visibleTabs + ` === "true,false"`)

	call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	b.check("all tabs are printed", visibleTabs+` === "true,true"`)
	b.check("a closed admonition is printed", `document.querySelector("details.alert p").checkVisibility()`)
	b.check("closed details are printed", `document.querySelector("article details:not(.alert) p").checkVisibility()`)
	call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "screen"})

	b.follow(".alert a", "review/install.html#homebrew")
	b.await(`document.querySelector(":target")?.checkVisibility()`)
}

func TestTabsAreAccessible(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := openInspected(t, host(t, tabsSite(t)), wide)
	b.visit("review/install.html#homebrew")
	b.await(visibleTabs + ` === "false,true"`)
	b.inspect("tabs", views...)
}
