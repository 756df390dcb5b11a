package pages_test

import (
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/site"
	. "atelier/site/sitetest"
)

func TestSidebarIsGroupedByCollection(t *testing.T) {
	archive := "-- languages/nim.md --\n# Nim\n\nThis guide applies quay P1.\n"
	for folder, title := range map[string]string{
		"domains/a-tide": "Tide", "domains/quay": "Quay", "languages/zig": "Zig", "languages/ada": "Ada",
	} {
		archive += "-- " + folder + "/first-principles.md --\n# " + title + "\n\n### P1. Be Kind\n\nAlways.\n"
	}
	home := PageOf(t, Build(t, Archive(archive)), "index.html")
	const want = "Domains Tide Quay Languages Ada Zig Nim"
	tiles := xslices.Map(Find(Only(t, home, "section", "id", "A-domains"), "a", "", ""), TextOf)
	if got := strings.Join(tiles, " "); got != "Tide Quay" {
		t.Errorf("the tiles are %q", got)
	}
	for _, list := range []struct{ tag, class string }{{"nav", "side"}, {"dialog", "menu"}} {
		text := TextOf(Only(t, home, list.tag, "class", list.class))
		if got := strings.Join(strings.Fields(text), " "); !strings.HasSuffix(got, want) {
			t.Errorf("the %s has %q, want %q", list.class, got, want)
		}
	}
}

func TestHomeLeadsToPagesAndLanguages(t *testing.T) {
	tree := Archive(Large + "-- apple.md --\n# Apple\n-- zebra.md --\n# Zebra\n" +
		"-- languages/typescript/async.md --\n# Async\n" +
		"-- languages/typescript/first-principles.md --\n# TypeScript — First Principles\n\nApply sample P1.\n")
	c := Load(t, tree)
	c.Config.Site.Nav = []config.NavEntry{{Target: "zebra.md"}, {Target: "apple.md"}}
	files := BuildCorpus(t, c, tree, site.Options{})
	Crawl(t, files, "")
	home := PageOf(t, files, "index.html")
	for tag, class := range map[string]string{"nav": "side", "dialog": "menu"} {
		menu := Only(t, home, tag, "class", class)
		if text := TextOf(menu); !strings.Contains(text, "Documents Zebra Apple") || strings.Contains(text, "Typescript") {
			t.Errorf("the %s is %q", class, text)
		}
	}
	Only(t, Only(t, home, "main", "", ""), "a", "href", "languages/typescript/first-principles.html")
}
