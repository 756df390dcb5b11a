package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var sourceCaseCollision = &check.Rule{
	Name:     "source/case-collision",
	Severity: diag.Error,
	Summary:  "two paths differ only in capitalization",
	Run: func(p *check.Pass) {
		for _, found := range p.Forward() {
			found.About(found.Target)
		}
	},
}
