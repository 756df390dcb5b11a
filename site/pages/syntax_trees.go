package pages

import (
	"atelier/internal/corpus"
	"atelier/site/markdown"
)

// A renderable has the syntax tree of a document, and the other data that is the same on each page that shows it.
type renderable struct {
	*markdown.Document
	doc        *corpus.Document
	references []*referenceTarget
	passages   map[int][]markdown.Passage // by the start of their paragraph
}

func (s *builder) newRenderable(d *corpus.Document) *renderable {
	return &renderable{
		Document:   markdown.NewDocument(d.Document, d.NewTree(), s.DocumentTitle(d)),
		doc:        d,
		references: s.referenceTargets(d),
		passages:   passagesOf(d.Document, s.definitions[d]),
	}
}

// isQuoted reports whether many pages show parts of a document: its principles, core principles, or traces. Any other
// document is only on its own page and in the print version of its domain.
func (s *plan) isQuoted(d *corpus.Document) bool {
	return len(s.definitions[d]) > 0 || d == s.Corpus.Core || d.TraceTable != nil
}

// renderable parses a document on first use. Trees are large, so only that of a quoted document outlives the page.
// The builder must come from [builder.forPage].
func (s *builder) renderable(d *corpus.Document) *renderable {
	if shared := s.sharedTrees[d]; shared != nil {
		return shared()
	}
	if s.pageTrees[d] == nil {
		s.pageTrees[d] = s.newRenderable(d)
	}
	return s.pageTrees[d]
}

// forPage returns a builder for one page. It has its own trees, so concurrent pages need no lock.
func (s *builder) forPage() *builder {
	return &builder{plan: s.plan, findings: s.findings, pageTrees: map[*corpus.Document]*renderable{}}
}
