package rules

import (
	"slices"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// inGenerated reports whether an offset is inside a generated block.
func inGenerated(d *corpus.Document, at int) bool {
	return slices.ContainsFunc(d.Generated, func(g *parse.Generated) bool { return g.Span.Contains(at) })
}
