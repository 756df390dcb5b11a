package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var sourceConflictMarker = &check.Rule{
	Name:     "source/conflict-marker",
	Severity: diag.Error,
	Summary:  "a merge conflict isn't resolved",
	Part:     forward,
}
