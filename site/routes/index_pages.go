package routes

import (
	"slices"

	"atelier/internal/corpus"
)

// IndexPages contains the URLs of the index pages. An empty index has the URL "".
type IndexPages struct{ Domains, Checklists string }

func indexPages(c *corpus.Corpus) IndexPages {
	var in IndexPages
	if len(c.Domains) > 1 {
		in.Domains = "domains.html"
	}
	if slices.ContainsFunc(c.Domains, func(d *corpus.Domain) bool { return len(d.Principles) > 0 }) {
		in.Checklists = checklistPage(c)
	}
	return in
}
