package rules_test

import (
	"flag"
	"regexp"
	"strings"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/check/checktest"
	"atelier/internal/check/rules"
	"atelier/internal/workspace"
)

func TestCatalog(t *testing.T) {
	name := regexp.MustCompile(`^[a-z0-9-]+/[a-z0-9-]+$`)
	sections := regexp.MustCompile(`(?s)\n## What it flags\n.*\n## Why\n.*\n## Example\n.*\n## Use instead\n`)
	all := checktest.WithOptIn(workspace.CheckRules())
	for i, r := range all {
		for need, ok := range map[string]bool{
			"a name of the form group/what-it-flags": name.MatchString(r.Name),
			"a unique name, in sorted order":         i == 0 || all[i-1].Name < r.Name,
			"a severity":                             r.Severity != diag.Off,
			"a tier":                                 r.Tier != 0,
			"a summary without a period":             r.Summary != "" && !strings.HasSuffix(r.Summary, "."),
			"a function":                             r.Corpus != nil || r.Document != nil,
			"a page that starts with its name":       strings.HasPrefix(r.Page, "# "+r.Name+"\n"),
			"the sections What it flags, Why, Example, and Use instead": sections.MatchString(r.Page),
		} {
			if !ok {
				t.Errorf("%s needs %s", r.Name, need)
			}
		}
	}
}

var update = flag.Bool("update", false, "rewrite the expected findings of the cases, and the list in docs/rules.md")

func TestBaseCorpus(t *testing.T) {
	for _, d := range checktest.Findings(t, checktest.Base(), checktest.WithOptIn(workspace.CheckRules())) {
		t.Errorf("%s fires on the corpus that the cases share, so the cases of other rules run without it; "+
			"correct the rule, or internal/check/checktest/base.txtar:\n%s", d.Rule, checktest.Concise(d))
	}
}

func TestCases(t *testing.T) {
	checktest.RunCases(t, rules.Checks, workspace.CheckRules(), *update)
}
