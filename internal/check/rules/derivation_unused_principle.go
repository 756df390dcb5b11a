package rules

import (
	"fmt"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var derivationUnusedPrinciple = &check.Rule{
	Name:     "derivation/unused-principle",
	Severity: diag.Warning,
	Summary:  "a derivation header applies a principle that the rest of the document never names",
	Part: func(p *check.Pass) {
		eachApplication(p, func(d *corpus.Document, a application, use *bodyUse) {
			if !use.named[a.principle] {
				p.Report(unusedPrinciple(d, a))
			}
		})
	},
}

func unusedPrinciple(d *corpus.Document, a application) *diag.Diagnostic {
	p := a.principle
	found := &diag.Diagnostic{
		File: d.File, Span: a.mention.Span, Target: p.Name(), Paths: []string{d.Path},
		Message: fmt.Sprintf("the header applies %s %s, but the text never mentions %s", p.ID(), p.Title, p.ID()),
		Hint:    fmt.Sprintf("cite %s in the text that applies it, or remove it from the header", p.ID()),
		Related: []diag.Related{{File: p.Domain.First.File, Span: p.Section.Span, Message: p.ID() + " is defined here"}},
	}
	if !a.primary {
		found.Severity = diag.Info
		found.Message = fmt.Sprintf("the header also applies %s %s, but the text never mentions %s", p.ID(), p.Title, p.ID())
	}
	return found
}
