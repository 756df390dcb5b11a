package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var sourceTooLarge = &check.Rule{
	Name:     "source/too-large",
	Severity: diag.Error,
	Summary:  "a file or line is too long",
	Run:      forward,
}
