package rules

import (
	"fmt"

	"atelier/internal/check"
	"atelier/internal/diag"
)

var baselineStale = &check.Rule{
	Name:     "baseline/stale",
	Severity: diag.Warning,
	Summary:  "the baseline contains a finding that has been fixed",
	Last:     true,
	Run: func(p *check.Pass) {
		if p.Baseline == nil {
			return
		}
		entries, spans := p.Baseline.Stale()
		for i, e := range entries {
			rule, message := check.Current(e.Rule)
			if !p.Ran(rule) && p.Known(rule) {
				continue // the rule didn't run
			}
			if rule != "" {
				message = fmt.Sprintf("this %s finding in %s has been fixed, but is still in the baseline: %s", rule, e.Path, e.Message)
			}
			p.Report(&diag.Diagnostic{File: p.Baseline.File, Span: spans[i], Target: e.Fingerprint, Message: message, Hint: "run atelier baseline prune"})
		}
	},
}
