package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var sourceUnreadable = &check.Rule{
	Name:     "source/unreadable",
	Severity: diag.Error,
	Summary:  "a file or folder cannot be read",
	Run:      forward,
}
