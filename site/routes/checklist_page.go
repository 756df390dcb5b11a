package routes

import (
	"net/url"
	"path"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

func checklistPage(c *corpus.Corpus) string { return path.Join(c.Config.Review, "checklists.html") }

// ChecklistLink returns the link from a page to the checklist, with one or more domains chosen. If the corpus has
// a checklist page per domain, the link for several domains leads to the list of these pages.
func ChecklistLink(c *corpus.Corpus, from string, domains []*corpus.Domain) string {
	page := checklistPage(c)
	switch {
	case !SplitsIndexPages(c):
		slugs := xslices.Map(domains, func(d *corpus.Domain) string { return DomainSlug(c, d) })
		return Relative(from, page, "") + "?" + url.Values{"domain": slugs}.Encode()
	case len(domains) == 1:
		page = DomainIndexPage(c, page, domains[0])
	}
	return Relative(from, page, "")
}
