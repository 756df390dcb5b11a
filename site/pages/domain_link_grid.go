package pages

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"

	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/markup"
	"atelier/site/routes"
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
	source := from.AgeRow()
	target := to.AgeRow()
	switch {
	case source == nil || target == nil || target.Place <= source.Place:
		return allowedLink
	case s.Corpus.Manifest.Acknowledges(from.Path, to.Path) != nil:
		return acknowledgedBackLink
	}
	return backLink
}

// A documentPair counts the links from one document to a document of another domain.
type documentPair struct {
	from, to  *corpus.Document
	count     int
	direction direction
}

// linksByColumn returns the links of one row of the grid, for each column.
func (s *plan) linksByColumn(from routes.DomainRange) [][]*documentPair {
	columns := map[*corpus.Domain]int{}
	for i, column := range s.index.DomainLinks {
		for _, d := range column.Domains {
			columns[d] = i
		}
	}
	out := make([][]*documentPair, len(s.index.DomainLinks))
	for _, d := range from.Domains {
		for _, doc := range d.Documents {
			pairs := map[*corpus.Document]*documentPair{}
			for _, x := range doc.Crossings() {
				to := x.Owner
				if to == nil {
					continue
				}
				column, published := columns[to.Domain]
				if !published {
					continue
				}
				if pairs[to] == nil {
					pairs[to] = &documentPair{from: doc, to: to, direction: s.directionOf(doc, to)}
					out[column] = append(out[column], pairs[to])
				}
				pairs[to].count++
			}
		}
	}
	return out
}

// rangeTitle names a row or column of the grid: "API", or "API … Data".
func rangeTitle(r routes.DomainRange) string {
	if len(r.Domains) == 1 {
		return catalog.DomainTitle(r.Domains[0])
	}
	return catalog.DomainTitle(r.Domains[0]) + " … " + catalog.DomainTitle(r.Domains[len(r.Domains)-1])
}

// columnID returns the anchor of the links to a column, on the page of a row.
func (s *plan) columnID(column routes.DomainRange) string {
	return "A-to-" + routes.DomainSlug(s.Corpus, column.Domains[0])
}

// A linkGrid shows which domain links to which. Rows are sources and columns are targets, both in manifest order.
type linkGrid struct {
	Rows          groups[linkCell]
	DomainsPerRow int
	HasManifest   bool
}

type linkCell struct {
	URL       string
	Count     int
	Direction direction // the largest of its links
}

func (s *plan) linkGrid(url string) linkGrid {
	grid := linkGrid{HasManifest: s.Corpus.Manifest != nil}
	for _, from := range s.index.DomainLinks {
		r := group[linkCell]{Title: rangeTitle(from)}
		if from.URL != "" {
			r.URL = routes.Relative(url, from.URL, "")
		}
		for i, pairs := range s.linksByColumn(from) {
			cell := linkCell{URL: routes.Relative(url, from.URL, s.columnID(s.index.DomainLinks[i]))}
			for _, pair := range pairs {
				cell.Count += pair.count
				cell.Direction = max(cell.Direction, pair.direction)
			}
			r.Entries = append(r.Entries, cell)
		}
		grid.Rows = append(grid.Rows, r)
		grid.DomainsPerRow = max(grid.DomainsPerRow, len(from.Domains))
	}
	return grid
}

// domainLinksPage lists the links of one row of the grid, with a section for each cell.
type domainLinksPage struct {
	*frame
	Groups groups[template.HTML]
}

func (s *builder) domainLinksPage(from routes.DomainRange) view {
	v := &domainLinksPage{frame: s.gatheredFrame(from.URL, "domain-links", "Links from "+rangeTitle(from), inDomains)}
	v.Crumbs = []row{{Text: "Domains", URL: routes.Relative(from.URL, s.index.Domains, "A-links")}, {Text: "Links"}}
	total := 0
	for i, pairs := range s.linksByColumn(from) {
		column := s.index.DomainLinks[i]
		id := s.columnID(column)
		title := rangeTitle(column)
		slices.SortStableFunc(pairs, func(a, b *documentPair) int { return cmp.Compare(b.direction, a.direction) })
		for _, pair := range pairs {
			v.Groups.add(id, title, s.pairHTML(pair, from.URL))
			total += pair.count
		}
	}
	v.Lead = count(total, "link") + " to other domains."
	return v
}

// pairHTML renders a line of the list. A template would be slow, because a corpus can have many thousands.
func (s *plan) pairHTML(pair *documentPair, url string) template.HTML {
	var w markup.Writer
	row{Text: s.titleFrom(pair.from, nil), URL: s.documentLink(url, pair.from)}.writeLink(&w)
	w.Text(" → ")
	row{Text: s.titleFrom(pair.to, nil), URL: s.documentLink(url, pair.to)}.writeLink(&w)
	if pair.count > 1 {
		w.Text(fmt.Sprintf(" ×%d", pair.count))
	}
	if pair.direction != allowedLink {
		w.Text(" ")
		w.Element("span", pair.direction.Label(), markup.Class("remark"))
	}
	return w.HTML()
}
