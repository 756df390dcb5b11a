package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var principleNoneDefined = &check.Rule{
	Name:     "principle/none-defined",
	Severity: diag.Error,
	Summary:  "a domain doesn't define any principles",
	Part: eachDomain(func(p *check.Pass, d *corpus.Domain) {
		if len(d.Principles) == 0 && !readsEverything(p.Corpus) { // in other trees, an essay may have this file name
			p.Report(diag.At(d.First.File, titleSpan(d.First), d.Path).About(d.First.Path).
				Say("this document doesn't define any principles").Help("define each principle under a heading such as “### P1. Title”"))
		}
	}),
}
