package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var sourceTooDeep = &check.Rule{
	Name:     "source/too-deep",
	Severity: diag.Error,
	Summary:  "a document is too deeply nested or too complex to parse",
	Run:      forward,
}
