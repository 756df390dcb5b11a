package catalog

import (
	"strings"

	"atelier/internal/corpus"
	"atelier/site/routes"
)

// DocumentURL returns the page of a document.
func (s *Catalog) DocumentURL(d *corpus.Document) string { return s.Routes.Document(d) }

// PrincipleLink returns the link from a page to a principle.
func (s *Catalog) PrincipleLink(from string, p *corpus.Principle) string {
	return routes.Relative(from, routes.PrinciplePage(p), "")
}

// PatternLink returns the link from a page to the row of an anti-pattern, or "" if its register isn't published.
func (s *Catalog) PatternLink(from string, a *corpus.AntiPattern) string {
	return s.placeLink(from, a.Document, a.ID)
}

// EntryLink returns the link from a page to the row of an id, or "" if its register isn't published.
func (s *Catalog) EntryLink(from string, e *corpus.Entry) string {
	return s.placeLink(from, e.Register.Document, strings.ToLower(e.ID))
}

func (s *Catalog) placeLink(from string, d *corpus.Document, fragment string) string {
	page := s.DocumentURL(d)
	if page == "" {
		return ""
	}
	return routes.Relative(from, page, fragment)
}

// Absolute returns the full URL of a page, or "" if the site's URL is unknown.
func (s *Catalog) Absolute(url string) string {
	if s.URL == "" {
		return ""
	}
	if url == "index.html" {
		url = ""
	}
	return strings.TrimSuffix(s.URL, "/") + "/" + strings.TrimPrefix(routes.EscapePath(url), "./")
}

// HomeDocument returns the document that the home page shows, or nil.
func (s *Catalog) HomeDocument() *corpus.Document {
	for _, d := range s.Corpus.Documents {
		if s.DocumentURL(d) == routes.HomePage {
			return d
		}
	}
	return nil
}
