package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var principleEmpty = &check.Rule{
	Name:     "principle/empty",
	Severity: diag.Error,
	Summary:  "a principle has no text",
	Part: eachBook(func(p *check.Pass, b *rulebook) {
		for _, def := range b.defs {
			if def.Empty {
				p.Report(diag.At(b.file, def.Section.Span, b.id(def.Number)).Say("%s %s has no statement", b.id(def.Number), def.Title).
					Help("state the rule below the heading, then give the reason, as in “This derives from `C1 Correctness` (the reason).”"))
			}
		}
	}),
}
