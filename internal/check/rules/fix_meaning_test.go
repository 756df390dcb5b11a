package rules_test

import (
	"strings"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/check/checktest"
	"atelier/internal/workspace"
)

// Each text has one finding. Its fix must be safe, only suggested, or missing.
func TestFixesKeepTheMeaning(t *testing.T) {
	const topic = "domains/sample/topic.md"
	for text, want := range map[string]string{
		"older P1 (Waits are Buonded)":                "safe: older P1 (Waits are Bounded)",
		"older P1 (Waits are Unbounded)":              "suggested: older P1 (Waits are Bounded)",
		"older P1 (Waits are Bonded)":                 "suggested: older P1 (Waits are Bounded)",
		"`older P1 Waits are Bounced`":                "suggested: `older P1 Waits are Bounded`",
		"`domains/older/P1 Owners are Named`":         "suggested: `domains/older/P2 Owners are Named`",
		"older/P1 Owners are Named":                   "suggested: older/P2 Owners are Named",
		"`P3 Errors are Handled Once`":                "none",
		"P1 Waits are Bounded":                        "none",
		"`sample-endles-retry`":                       "safe: `sample-endless-retry`",
		"`sample-endless-try`":                        "none",
		"D-002":                                       "none",
		"`domains/older/patterns` Pattern 1 (Hedges)": "none",
		"`domains/sample/patterns`":                   "none",
		"`domains/sample/atopic`":                     "none",
		"`domains/oldr/patterns`":                     "suggested: `domains/older/patterns`",
	} {
		tree := checktest.Base()
		start := string(tree[topic]) + "\nSee "
		tree[topic] = []byte(start + text)
		findings := checktest.Findings(t, tree, checktest.QuietOnBase(t, workspace.CheckRules()))
		if errors, warnings, _ := diag.Count(findings); errors+warnings != 1 {
			t.Errorf("%s: want one finding, got:\n%s", text, checktest.Lines(findings))
		}
		got := "none"
		for _, d := range findings {
			if d.Fix != nil {
				fixed, _ := diag.Apply(d.File, d.Fix.Edits)
				got = map[bool]string{true: "safe: ", false: "suggested: "}[d.Fix.Safe] + strings.TrimPrefix(string(fixed), start)
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

// P2 is deleted, and the heading of P3 gets its number. Citations of the old P2 must not follow.
func TestDeletedPrincipleHasNoFix(t *testing.T) {
	text := "# A\n\n### P1. Waits End\nText.\n\n### P2. Work is Undone\nSee `P2 Errors are Handled Once` and `P3 Work is Undone`.\n"
	findings := checktest.Findings(t, map[string][]byte{"domains/a/first-principles.md": []byte(text)}, workspace.CheckRules())
	for _, d := range findings {
		if d.Rule == "reference/title-mismatch" && d.Fix == nil {
			return
		}
	}
	t.Errorf("want a wrong title without a fix, got:\n%s", checktest.Lines(findings))
}
