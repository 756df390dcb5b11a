// Package checktest runs checks in tests.
package checktest

import (
	"context"
	"slices"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

// Run is [check.Run] without a context, so it can't fail.
func Run(c *corpus.Corpus, rules []*check.Rule, o check.Options) check.Result {
	result, _ := check.Run(context.Background(), c, rules, o)
	return result
}

// WithOptIn turns on the opt-in rules in a list, and returns the list.
func WithOptIn(rules []*check.Rule) []*check.Rule {
	for _, r := range rules {
		r.OptIn = false
	}
	return rules
}

// QuietOnBase returns the rules that have no finding in [Base]. Tests that start from that corpus run only these, so
// a new rule that fires there fails one test, and not all of them.
func QuietOnBase(t testing.TB, rules []*check.Rule) []*check.Rule {
	t.Helper()
	findings := Findings(t, Base(), rules)
	return xslices.Filter(rules, func(r *check.Rule) bool {
		return !slices.ContainsFunc(findings, func(d *diag.Diagnostic) bool { return d.Rule == r.Name })
	})
}
