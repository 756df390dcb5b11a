package rules

import (
	"cmp"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

func violationConflictingPrinciple(p *check.Pass, d *corpus.Document) {
	byWords := map[string][]*corpus.Violation{}
	for _, doc := range xslices.Filter(d.Domain.Documents, hasRules) {
		for _, v := range doc.Violations() {
			words := folded(beforeParenthesis(v.Text))
			if primary, _ := v.Breaches(); v.ID == "" && words != "" && len(primary) > 0 {
				byWords[words] = append(byWords[words], v)
			}
		}
	}
	for _, rows := range byWords {
		if conflict(rows) {
			p.Report(conflictingPrinciple(d.Domain, rows))
		}
	}
}

// beforeParenthesis returns the text of a violation without its explanation.
func beforeParenthesis(text string) string {
	text, _, _ = strings.Cut(text, "(")
	return strings.TrimSpace(text)
}

// conflict reports whether rows in two documents have different primary principles.
func conflict(rows []*corpus.Violation) bool {
	documents := false
	sets := false
	for _, v := range rows[1:] {
		documents = documents || v.Document != rows[0].Document
		sets = sets || breachSet(v) != breachSet(rows[0])
	}
	return documents && sets
}

// breachSet returns the primary breaches of a row in order of number: "P5 and P6".
func breachSet(v *corpus.Violation) string {
	primary, _ := v.Breaches()
	sorted := slices.SortedFunc(slices.Values(primary), func(a, b *corpus.Principle) int {
		return cmp.Or(strings.Compare(a.Domain.Path, b.Domain.Path), a.Number-b.Number)
	})
	return principleNames(v.Document, sorted)
}

func conflictingPrinciple(d *corpus.Domain, rows []*corpus.Violation) *diag.Diagnostic {
	first := rows[0]
	found := diag.At(first.Document.File, first.BreachSpan, beforeParenthesis(first.Text))
	said := []string{breachSet(first) + " here"}
	for _, v := range rows[1:] {
		said = append(said, breachSet(v)+" in "+strings.TrimPrefix(v.Document.Path, d.Path+"/"))
		found.See(v.Document.File, v.BreachSpan, "it breaches "+breachSet(v)+" here")
	}
	return found.Say("%s breaches %s", plaintext.Quote(found.Target), plaintext.List(said, "and")).
		Help("name the same principle in each row, or reword the rows to show how they differ")
}
