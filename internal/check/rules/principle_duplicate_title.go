package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var principleDuplicateTitle = &check.Rule{
	Name:     "principle/duplicate-title",
	Severity: diag.Warning,
	Summary:  "two principles in a domain have the same title",
	Part: eachBook(func(p *check.Pass, b *rulebook) {
		first := map[string]*parse.Definition{}
		for _, def := range b.defs {
			key, id := folded(def.Title), b.id(def.Number)
			if other := first[key]; other == nil {
				first[key] = def
			} else if key != "" {
				p.Report(diag.At(b.file, def.TitleSpan, id).Say("%s has the same title as %s: “%s”", id, b.id(other.Number), other.Title).
					Help("give each principle a different title").See(b.file, other.TitleSpan, b.id(other.Number)+" is defined here"))
			}
		}
	}),
}
