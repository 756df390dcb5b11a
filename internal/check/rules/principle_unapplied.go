package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var principleUnapplied = &check.Rule{
	Name:     "principle/unapplied",
	Severity: diag.Info,
	Summary:  "a principle isn't applied by any document in its domain",
	Part:     eachDomain(unappliedPrinciples),
}

func unappliedPrinciples(p *check.Pass, d *corpus.Domain) {
	applied := map[int]bool{}
	documents := 0
	for _, doc := range d.Documents {
		if doc.Kind != corpus.KindDerived {
			continue
		}
		if len(doc.StatedViolations()) < len(doc.Violations) {
			return // a document that is still being written may apply more
		}
		documents++
		for _, ref := range doc.References {
			if ref.Role != corpus.InHeader || ref.Kind != corpus.ToPrinciple || ref.Domain != d {
				continue
			}
			for _, principle := range principlesAt(doc, ref.Mention) {
				applied[principle.Number] = true
			}
		}
	}
	if documents < 2 {
		return // the first document rarely applies every principle
	}
	for _, principle := range d.Principles {
		if id := principle.ID(); !applied[principle.Number] && !principle.Empty {
			p.Report(diag.At(d.First.File, principle.Section.Span, id).Say("no document in %s applies %s", d.Path, fullName(principle)).
				Help("add %s to the header of a document that applies it, or consider whether you still need the principle", id))
		}
	}
}
