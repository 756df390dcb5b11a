package site

import (
	"slices"

	"atelier/internal/corpus"
)

// gaps are the anti-patterns and principles that no text covers yet, each with a link.
func (s *builder) gaps(page string) []homeGroup {
	patterns := homeGroup{Title: "Anti-patterns that no document mentions"}
	for _, a := range s.corpus.AntiPatterns {
		named := slices.ContainsFunc(s.corpus.AntiPatternUses(a.ID), func(ref *corpus.Reference) bool { return ref.From.Domain != nil })
		if a.Domain != nil && !named && s.corpus.AntiPattern(a.ID) == a {
			patterns.Rows = append(patterns.Rows, row{Text: patternName(a), URL: relative(page, s.patternPage(a), a.ID)})
		}
	}
	sections := homeGroup{Title: "Rules that a document applies but has no section for"}
	for _, d := range s.corpus.Documents {
		for _, p := range d.Applied {
			if slices.ContainsFunc(s.corpus.SectionsOf(p), func(a *corpus.AnnotatedSection) bool { return a.Document == d }) {
				continue
			}
			sections.Rows = append(sections.Rows, row{Text: s.titleFrom(d, d.Domain) + ": " + brief(p.Title), URL: relative(page, p.Page(), "")})
		}
	}
	return slices.DeleteFunc([]homeGroup{patterns, sections}, func(g homeGroup) bool { return len(g.Rows) == 0 })
}
