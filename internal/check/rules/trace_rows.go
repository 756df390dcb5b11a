package rules

import (
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// undefinedCore reports whether one of the cores is known not to exist.
func undefinedCore(d *corpus.Document, cores []*parse.Mention) bool {
	return slices.ContainsFunc(cores, func(m *parse.Mention) bool {
		ref := d.Reference(m)
		return ref != nil && ref.Status == corpus.Dangling
	})
}

// fullName is "P4 Title".
func fullName(p *corpus.Principle) string {
	return p.ID() + strings.TrimRight(" "+source.OneLine(p.Title), " ")
}
