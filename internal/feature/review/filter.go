package review

import (
	"slices"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// A Filter selects what matches all its fields. Empty fields match everything.
type Filter struct {
	// Domains has the names of domains and of languages.
	Domains []string
	// Principles has ids. "P6" applies to all selected domains, and "messaging/P6" to one.
	Principles []string
	// Documents has paths. A document selects its violations, their principles, and the principles that it defines.
	// If it has no violations, it selects the principles of its domain that it cites.
	Documents []string
	// Change selects the principles that apply to its files, and the exceptions that cover one of these files.
	Change *Change
}

// A selection is a [Filter] with resolved names. An empty set of principles or of documents allows everything.
type selection struct {
	// domains and languages are the named sections. A language with principles counts as its domain.
	domains    map[*corpus.Domain]bool
	languages  map[*corpus.Language]bool
	principles map[*corpus.Principle]bool
	documents  map[*corpus.Document]bool
	change     *Change
}

func allows[T comparable](set map[T]bool, element T) bool { return len(set) == 0 || set[element] }

// allowsDomain reports whether the filter names a domain, or names no section at all.
func (chosen selection) allowsDomain(d *corpus.Domain) bool {
	return chosen.domains[d] || len(chosen.domains)+len(chosen.languages) == 0
}

// isWholeChange reports whether the filter has a change, and nothing that narrows it.
func (chosen selection) isWholeChange() bool {
	names := len(chosen.domains) + len(chosen.languages) + len(chosen.principles) + len(chosen.documents)
	return chosen.change != nil && names == 0
}

func (s *RuleSet) selection(f Filter) (selection, error) {
	c := s.Corpus
	chosen := selection{
		domains:    map[*corpus.Domain]bool{},
		languages:  map[*corpus.Language]bool{},
		principles: map[*corpus.Principle]bool{},
		documents:  map[*corpus.Document]bool{},
		change:     f.Change,
	}
	for _, name := range f.Domains {
		if err := chosen.addSection(c, name); err != nil {
			return selection{}, err
		}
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

// addSection adds the domain with a name, or else the language. The error is an [UnknownError].
func (chosen selection) addSection(c *corpus.Corpus, name string) error {
	domain := c.DomainByName(name)
	language := c.LanguageByName(name)
	switch {
	case domain != nil:
		chosen.domains[domain] = true
	case language == nil || mayNameDomain(c, name):
		languages := xslices.Map(c.Languages(), func(l *corpus.Language) string { return l.Name })
		return &UnknownError{"domain", name, unique(append(xslices.Map(c.Domains, c.DomainKey), languages...))}
	case language.Domain != nil:
		chosen.domains[language.Domain] = true
	default:
		chosen.languages[language] = true
	}
	return nil
}

// mayNameDomain reports whether a name is that of a domain, or may be meant as one, like "SQL" for the domain sql.
func mayNameDomain(c *corpus.Corpus, name string) bool {
	return c.DomainByName(name) != nil || c.DomainByName(strings.ToLower(name)) != nil
}

// otherLanguageDocuments returns the documents of the languages that don't apply to the change. If the filter names a
// language with only guides, it adds the guides of the other such languages.
func (chosen selection) otherLanguageDocuments(c *corpus.Corpus) map[*corpus.Document]bool {
	others := map[*corpus.Document]bool{}
	if chosen.change != nil {
		others = chosen.change.otherLanguageDocuments(c)
	}
	for _, l := range c.Languages() {
		if len(chosen.languages) > 0 && l.Domain == nil && !chosen.languages[l] {
			for _, guide := range l.Guides {
				others[guide] = true
			}
		}
	}
	return others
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
