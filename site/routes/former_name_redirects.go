package routes

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A FormerPage is the URL of a page from before a rename or a retirement.
type FormerPage struct {
	Path string
	// Target is the page that replaces it. If there is none, Retired is the row that says why.
	Target  string
	Retired *corpus.FormerName
}

// FormerPages returns the pages for the table of former names. A URL that is in use again has none.
func (t *Table) FormerPages() []FormerPage { return t.formerPages }

// FormerAnchors returns the earlier anchors of a heading.
func (t *Table) FormerAnchors(d *corpus.Document, anchor string) []string {
	return t.formerAnchors[corpus.Name{Kind: corpus.PathName, Path: d.Path, Anchor: anchor}]
}

func (t *Table) assignFormerPages(c *corpus.Corpus) {
	if len(c.FormerNames) == 0 {
		return
	}
	pages := map[string]FormerPage{}
	for _, f := range c.FormerNames {
		now, last := c.Successor(f.Former)
		if url := formerURL(c, f.Former); url != "" && last != nil {
			pages[url] = t.successorPage(c, now, last)
		}
	}
	for _, url := range t.pages {
		pages[url] = FormerPage{Target: url}
	}
	urls := slices.Sorted(maps.Keys(pages))
	earlier := c.EarlierPaths(urls)
	for _, url := range urls {
		for _, old := range append(earlier[url], url) {
			t.addFormerPage(old, pages[url])
		}
	}
	t.assignFormerIndexPages(c, earlier)
	t.assignFormerAnchors(c)
}

// assignFormerIndexPages redirects the parts of a divided checklist, which are named after domains.
func (t *Table) assignFormerIndexPages(c *corpus.Corpus, earlier map[string][]string) {
	for _, d := range c.Domains {
		part := DomainIndexPage(c, t.Indexes.Checklists, d)
		if t.taken[FoldPath(part)] == "" {
			continue
		}
		for _, old := range earlier[PrintPage(d)] {
			formerPart := path.Join(path.Dir(part), path.Base(path.Dir(old))+".html")
			t.addFormerPage(formerPart, FormerPage{Target: part})
		}
	}
}

func (t *Table) assignFormerAnchors(c *corpus.Corpus) {
	t.formerAnchors = map[corpus.Name][]string{}
	seen := map[corpus.Name]bool{}
	for _, f := range c.FormerNames {
		anchor := f.Former.Anchor
		now, last := c.Successor(f.Former)
		inSameFile := last != nil && now.Path == f.Former.Path
		// The site's own ids have capitals, so a slug can't take their place.
		if inSameFile && anchor == parse.Slug(anchor) && !seen[f.Former] {
			t.formerAnchors[now] = append(t.formerAnchors[now], anchor)
			seen[f.Former] = true
		}
	}
}

// formerURL returns the page that a name had, or "".
func formerURL(c *corpus.Corpus, n corpus.Name) string {
	switch d := c.DomainByName(n.Domain); {
	case d != nil && len(d.Principles) > 0:
		return path.Join(path.Dir(PrinciplePage(d.Principles[0])), strings.ToLower(n.ID)+".html")
	case source.IsMarkdown(n.Path) && n.Anchor == "":
		return wantedPage(c, &corpus.Document{Path: n.Path})
	}
	return ""
}

func (t *Table) successorPage(c *corpus.Corpus, now corpus.Name, last *corpus.FormerName) FormerPage {
	switch p := c.PrincipleNamed(now); {
	case now.IsZero():
		return FormerPage{Retired: last}
	case p != nil:
		return FormerPage{Target: PrinciplePage(p)}
	}
	return FormerPage{Target: cmp.Or(t.documents[c.Document(now.Path)], HomePage)}
}

func (t *Table) addFormerPage(url string, page FormerPage) {
	if _, valid := parse.AliasPage(url); valid && t.takenBy(url) == "" {
		t.claim(url, "a former name")
		page.Path = url
		t.formerPages = append(t.formerPages, page)
	}
}
