package rules

import (
	"slices"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/matrix"
	"atelier/internal/review"
	"atelier/internal/source"
)

var generatedUnknownBlock = &check.Rule{
	Name:     "generated/unknown-block",
	Severity: diag.Error,
	Summary:  "a marker names an unknown block",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		for _, g := range d.Document.Generated {
			names := slices.Concat(matrix.Names, review.Names)
			if !slices.Contains(names, g.Name) {
				p.Report(diag.At(d.File, spanOf(d.File, g.Begin.Span, g.Name), g.Name).
					Say("unknown generated block “%s”%s", g.Name, orNearest(g.Name, names)).Help("use %s", source.List(names, "or")))
			}
		}
	}),
}
