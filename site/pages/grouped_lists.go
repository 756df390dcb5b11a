package pages

import (
	"slices"

	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/routes"
)

// A group is a list of entries with a heading.
type group[T any] struct {
	ID, Title, URL string
	Entries        []T
}

type groups[T any] []group[T]

// add appends entries to the group with an id, and creates that group if it is new.
func (list *groups[T]) add(id, title string, entries ...T) {
	for i, g := range slices.Backward(*list) {
		if g.ID == id {
			(*list)[i].Entries = append(g.Entries, entries...)
			return
		}
	}
	*list = append(*list, group[T]{ID: id, Title: title, Entries: entries})
}

// Count returns the number of entries in all groups.
func (list groups[T]) Count() (n int) {
	for _, g := range list {
		n += len(g.Entries)
	}
	return n
}

// documentLink returns the link from a page to a document.
func (s *plan) documentLink(from string, d *corpus.Document) string {
	return routes.Relative(from, s.DocumentURL(d), "")
}

// principleRow links to a principle, and shows a number before its title.
func (s *plan) principleRow(from string, p *corpus.Principle, number string) row {
	return row{Text: catalog.Brief(p.Title), Number: number, URL: s.PrincipleLink(from, p)}
}

// idIn returns the id of a principle as a page of a domain shows it: "P4", or "Messaging P4" in other domains.
func idIn(d *corpus.Domain, p *corpus.Principle) string {
	if p.Domain == d {
		return p.ID()
	}
	return catalog.DomainTitle(p.Domain) + " " + p.ID()
}

// isOverview reports whether a document defines the principles of its domain.
func isOverview(d *corpus.Document) bool { return d.Domain != nil && d == d.Domain.First }
