package export_test

import (
	"encoding/json"
	"encoding/xml"
	"strings"
	"testing"
	"time"

	"atelier/site"
	"atelier/site/routes"
	. "atelier/site/sitetest"
)

func TestMarkdownAndModelExports(t *testing.T) {
	files := BuildWith(t, Archive(Large), site.Options{Exports: []string{routes.ModelFile, routes.LLMsFullFile}})
	if got := ContentOf(t, files, "domains/other/first-principles.md"); !strings.HasPrefix(got, "# Other — First Principles\n") {
		t.Errorf("the twin starts with %.40q", got)
	}
	p1 := ContentOf(t, files, "domains/other/p1.md")
	if !strings.HasPrefix(p1, "# other P1. Waits are Bounded\n\nEvery wait ends") || !strings.Contains(p1, "Derives from: C1 Correctness.") {
		t.Errorf("the twin of a principle is %q", p1)
	}
	if link := Only(t, PageOf(t, files, "domains/other/p1.html"), "link", "rel", "alternate"); Attribute(link, "href") != "p1.md" {
		t.Error("the page does not name its twin")
	}
	if llms := ContentOf(t, files, "llms.txt"); !strings.Contains(llms, "- [Other — First Principles](domains/other/first-principles.md): Rules of the other domain.\n") {
		t.Errorf("llms.txt is %s", llms)
	}
	if full := ContentOf(t, files, "llms-full.txt"); strings.Contains(full, "aliases:") || !strings.Contains(full, "# Waits — Derived Rules") {
		t.Error("llms-full.txt has front matter or lacks a document")
	}
	var model struct {
		Documents []any
		URLs      struct{ Principles, IDs map[string]string }
	}
	if err := json.Unmarshal([]byte(ContentOf(t, files, "atelier.json")), &model); err != nil {
		t.Fatal(err)
	}
	if len(model.Documents) == 0 || model.URLs.Principles["other P1"] != "domains/other/p1.html" || model.URLs.IDs["D-001"] != "review/decisions.html#d-001" {
		t.Errorf("the model has the addresses %v", model.URLs)
	}
}

func TestPublishing(t *testing.T) {
	at := time.Date(2026, 3, 4, 23, 0, 0, 0, time.FixedZone("", -3600*3))
	options := site.Options{
		URL: "https://example.org/p/", Repository: "https://example.org/o/r", Folder: "docs/",
		Changes: map[string]site.Change{"domains/other/waits.md": {Time: at, Commit: "abc"}, "domains/other/first-principles.md": {Time: at.Add(-time.Hour), Commit: "def"}},
	}
	files := BuildWith(t, Archive(Large), options)
	waits := PageOf(t, files, "domains/other/waits.html")
	for _, want := range []string{"https://example.org/o/r/blob/HEAD/docs/domains/other/waits.md", "https://example.org/o/r/commit/abc"} {
		if len(Find(waits, "a", "href", want)) != 1 {
			t.Errorf("no link to %s", want)
		}
	}
	if date := Only(t, Only(t, waits, "p", "class", "origin"), "time", "", ""); Attribute(date, "datetime") != "2026-03-05" {
		t.Errorf("the date is %q", Attribute(date, "datetime"))
	}
	if link := Only(t, waits, "link", "rel", "canonical"); Attribute(link, "href") != "https://example.org/p/domains/other/waits.html" {
		t.Errorf("the canonical address is %q", Attribute(link, "href"))
	}
	var sitemap struct {
		URL []struct {
			Loc     string `xml:"loc"`
			LastMod string `xml:"lastmod"`
		} `xml:"url"`
	}
	if err := xml.Unmarshal([]byte(ContentOf(t, files, "sitemap.xml")), &sitemap); err != nil {
		t.Fatal(err)
	}
	listed := map[string]string{}
	for _, u := range sitemap.URL {
		listed[u.Loc] = u.LastMod
	}
	if listed["https://example.org/p/domains/other/waits.html"] != "2026-03-05" || len(listed) < 20 {
		t.Errorf("the site map is %v", listed)
	}
	for address := range listed {
		if strings.Contains(address, "older") || strings.Contains(address, "404") {
			t.Errorf("the site map lists %s", address)
		}
	}
}

func TestWithoutURLOrDates(t *testing.T) {
	files := Build(t, Archive(Large))
	if Has(files, "sitemap.xml") {
		t.Error("a sitemap without an address")
	}
	waits := PageOf(t, files, "domains/other/waits.html")
	if len(Find(waits, "link", "rel", "canonical"))+len(Find(waits, "time", "", ""))+len(Find(waits, "p", "class", "origin")) != 0 {
		t.Error("the page has an address, a date or a source")
	}
}
