package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/ledger"
)

var roadmapStatusMismatch = &check.Rule{
	Name:     "roadmap/status-mismatch",
	Severity: diag.Error,
	Summary:  "the roadmap and phase.json disagree about what is complete",
	Run: func(p *check.Pass) {
		for _, fault := range check.Shared(p, ledger.Read).Conflicts() {
			p.Report(fault)
		}
	},
}
