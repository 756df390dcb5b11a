package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var sourceInvalidUTF8 = &check.Rule{
	Name:     "source/invalid-utf8",
	Severity: diag.Error,
	Summary:  "a file isn't valid UTF-8",
	Run:      forward,
}
