package review

import (
	"slices"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// A Filter selects what matches all its fields. Empty fields match everything.
type Filter struct {
	// Domains has names. In Principles, "P6" applies to all selected domains, and "messaging/P6" to one.
	Domains, Principles []string
	// Documents has paths. A document selects its violations, their principles, and the principles that it defines.
	Documents []string
	// Change selects the principles that apply to its files, and the exceptions that cover one of these files.
	Change *Change
}

// A selection is a [Filter] with resolved names. An empty set allows everything.
type selection struct {
	domains    map[*corpus.Domain]bool
	principles map[*corpus.Principle]bool
	documents  map[*corpus.Document]bool
	change     *Change
}

func allows[T comparable](set map[T]bool, element T) bool { return len(set) == 0 || set[element] }

func (s *RuleSet) selection(f Filter) (selection, error) {
	c := s.Corpus
	chosen := selection{
		domains:    map[*corpus.Domain]bool{},
		principles: map[*corpus.Principle]bool{},
		documents:  map[*corpus.Document]bool{},
		change:     f.Change,
	}
	for _, name := range f.Domains {
		d := c.DomainByName(name)
		if d == nil {
			return selection{}, &UnknownError{"domain", name, xslices.Map(c.Domains, c.DomainKey)}
		}
		chosen.domains[d] = true
	}
	for _, path := range f.Documents {
		d := c.Document(path)
		if d == nil {
			return selection{}, &UnknownError{"document", path, c.Paths()}
		}
		chosen.documents[d] = true
	}
	for _, name := range f.Principles {
		named := s.findPrinciple(name)
		isKnown := false
		for _, d := range c.Domains {
			for _, p := range d.Principles {
				if p == named || p.ID() == name {
					chosen.principles[p] = true
					isKnown = true
				}
			}
		}
		if !isKnown {
			return selection{}, &UnknownError{"principle", name, s.principleIDs()}
		}
	}
	return chosen, nil
}

// includes reports whether one of the chosen documents has a violation. An anti-pattern belongs to its
// register and to the document that explains it.
func (chosen selection) includes(c *corpus.Corpus, v *Violation) bool {
	if a := c.AntiPattern(v.AntiPattern); a != nil {
		if chosen.documents[a.Document] || (a.Home != nil && chosen.documents[a.Home.Target]) {
			return true
		}
	}
	return slices.ContainsFunc(v.Rows, func(row *Row) bool { return allows(chosen.documents, row.Document) })
}
