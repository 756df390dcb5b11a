package indexer

import (
	"cmp"
	"sort"

	"atelier/internal/base/plaintext"
	"atelier/site/catalog"
	"atelier/site/search"
)

// selectedRules gives each selected rule a unit that links to its place. The unit of a heading becomes that of its
// rule.
func (b *unitBuilder) selectedRules() {
	for _, p := range b.doc.Selected {
		u := b.bySection[p.Section]
		if u == nil || u == b.bySection[nil] {
			u = b.add(search.Unit{Headings: b.headings(nil) + " " + catalog.Brief(p.Caption())})
		}
		u.Kind = search.Principle
		// The client shows the first word as the id, after the name of the domain.
		u.Label = cmp.Or(catalog.ShownID(p), "principle") + " " + plaintext.Shorten(p.Title, labelBytes)
		u.Title = p.Title
		u.Topic = topicOf(p)
		u.URL = b.s.PrincipleLink(b.s.DocumentURL(b.doc), p)
		if p.HasWrittenID {
			u.IDs = []string{p.ID(), p.Domain.Name + "/" + p.ID()}
		}
		b.selected = append(b.selected, u)
	}
}

// selectedAt returns the unit of the selected rule whose text has an offset, or nil.
func (b *unitBuilder) selectedAt(offset int) *search.Unit {
	rules := b.doc.Selected
	i := sort.Search(len(rules), func(i int) bool { return rules[i].Statement.Start > offset }) - 1
	if i < 0 || !rules[i].Statement.Contains(offset) {
		return nil
	}
	return b.selected[i]
}
