package pages

import (
	"slices"

	"atelier/internal/corpus"
	"atelier/site/catalog"
)

// A direction says whether a link obeys the one-way rule. Larger values need more attention.
type direction int

const (
	allowedLink direction = iota
	acknowledgedBackLink
	backLink
)

// Label returns the name of a back-link, or "" for an allowed link.
func (d direction) Label() string { return [...]string{"", "acknowledged back-link", "back-link"}[d] }

// Class returns the CSS class of a cell of the grid.
func (d direction) Class() string { return [...]string{"allowed", "acknowledged", "back"}[d] }

func (s *plan) directionOf(from, to *corpus.Document) direction {
	switch {
	case s.Corpus.Manifest.Acknowledges(from.Path, to.Path) != nil:
		return acknowledgedBackLink
	case s.Corpus.IsBackLink(from, to.Path):
		return backLink
	}
	return allowedLink
}

// maxGridSize limits the rows and columns of the grid. In a larger corpus, several domains share a row.
const maxGridSize = 30

// A linkGrid shows which domain links to which. Rows are sources and columns are targets, both in manifest order.
type linkGrid struct {
	Rows          groups[linkCell]
	DomainsPerRow int
	HasDates      bool
}

type linkCell struct {
	Count     int
	Direction direction // the largest of its links
}

// hasLinkGrid reports whether any domain links to another one.
func (s *plan) hasLinkGrid() bool {
	exists := func(x corpus.Crossing) bool { return x.Owner != nil && x.Owner.Domain != nil }
	linksOut := func(d *corpus.Document) bool { return slices.ContainsFunc(d.Crossings(), exists) }
	hasLinks := func(d *corpus.Domain) bool { return slices.ContainsFunc(d.Documents, linksOut) }
	return len(s.Corpus.Domains) > 1 && slices.ContainsFunc(s.Corpus.Domains, hasLinks)
}

func (s *plan) linkGrid(url string) linkGrid {
	if !s.hasLinkGrid() {
		return linkGrid{}
	}
	domains := s.Corpus.Domains
	perRow := (len(domains) + maxGridSize - 1) / maxGridSize
	grid := linkGrid{HasDates: s.Corpus.Manifest != nil || s.Corpus.HasRoadmap(), DomainsPerRow: perRow}
	columns := map[*corpus.Domain]int{}
	for i, d := range domains {
		columns[d] = i / perRow
	}
	size := (len(domains) + perRow - 1) / perRow
	for from := range slices.Chunk(domains, perRow) {
		r := group[linkCell]{Title: catalog.DomainTitle(from[0]), Entries: make([]linkCell, size)}
		if len(from) == 1 {
			r.URL = s.documentLink(url, from[0].First)
		} else {
			r.Title += " … " + catalog.DomainTitle(from[len(from)-1])
		}
		for _, d := range from {
			s.countLinks(d, columns, r.Entries)
		}
		grid.Rows = append(grid.Rows, r)
	}
	return grid
}

// countLinks adds the links from a domain to the cells of its row.
func (s *plan) countLinks(from *corpus.Domain, columns map[*corpus.Domain]int, cells []linkCell) {
	for _, d := range from.Documents {
		for _, x := range d.Crossings() {
			if x.Owner == nil {
				continue
			}
			if column, isPublished := columns[x.Owner.Domain]; isPublished {
				cell := &cells[column]
				cell.Count++
				cell.Direction = max(cell.Direction, s.directionOf(d, x.Owner))
			}
		}
	}
}
