package rules

import (
	"errors"

	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/review"
)

var reviewPattern = &check.Rule{
	Name:     "review/pattern",
	Severity: diag.Error,
	Summary:  "a pattern fails one of its tests, has a mistake, or belongs to an unknown item",
	Run: func(p *check.Pass) {
		if len(p.Corpus.Patterns) == 0 {
			return
		}
		faults := review.CheckPatterns(p.Corpus, review.Items(p.Corpus))
		for _, fault := range faults {
			d := &diag.Diagnostic{
				File: fault.File, Span: fault.Span, Message: fault.Err.Error(),
				Hint: "correct the pattern; atelier explain review/pattern describes the fields",
			}
			var unknown *review.UnknownError
			if errors.As(fault.Err, &unknown) {
				d.Message += check.DidYouMean(unknown.Name, unknown.Candidates)
				d.Paths = []string{"."} // any mistake in the corpus can hide an item
			}
			p.Report(d)
		}
	},
}
