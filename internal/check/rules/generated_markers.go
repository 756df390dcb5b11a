package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var generatedMarkers = &check.Rule{
	Name:     "generated/markers",
	Severity: diag.Error,
	Summary:  "a marker of a generated block is unpaired, nested, or repeated",
	Run: func(p *check.Pass) {
		for _, found := range p.Forward() {
			found.About(found.File.Path)
		}
	},
}
