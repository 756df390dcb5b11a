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
		if d.Header == nil || d.Kind != corpus.KindDerived {
			continue
		}
		for _, m := range d.Header.Primary {
			ref := d.Reference(m)
			if ref == nil || ref.Principle == nil || slices.ContainsFunc(s.corpus.SectionsOf(ref.Principle), func(a *corpus.AnnotatedSection) bool { return a.Document == d }) {
				continue
			}
			sections.Rows = append(sections.Rows, row{Text: s.titleFrom(d, d.Domain) + ": " + brief(ref.Principle.Title), URL: relative(page, ref.Principle.Page(), "")})
		}
	}
	return slices.DeleteFunc([]homeGroup{patterns, sections}, func(g homeGroup) bool { return len(g.Rows) == 0 })
}
