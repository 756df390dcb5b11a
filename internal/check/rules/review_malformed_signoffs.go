package rules

import (
	"errors"

	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/review"
)

var reviewMalformedSignoffs = &check.Rule{
	Name:     "review/malformed-signoffs",
	Severity: diag.Error,
	Summary:  "the sign-off file is invalid or lists an item twice",
	Run: func(p *check.Pass) {
		_, err := review.SignoffsOf(p.Corpus)
		if fault, ok := errors.AsType[*review.SignoffsError](err); ok {
			p.Report(diag.At(fault.File, fault.Span, "").Say("the sign-offs cannot be read: %s", fault.Message).
				Help("correct this line; each line must contain one sign-off, as written by atelier review accept"))
		}
	},
}
