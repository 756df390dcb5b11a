package rules_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"atelier/internal/check"
	"atelier/internal/check/rules"
	"atelier/internal/config"
	"atelier/internal/diag"
)

// TestFormerNames uses each old name of a rule in a configuration, a flag, and a comment.
func TestFormerNames(t *testing.T) {
	all := rules.All()
	known := check.KnownNames(all)
	for _, name := range check.FormerNames() {
		now, message := check.Current(name)
		if message == "" || slices.Contains(known.Rules, name) || now != "" && !slices.Contains(known.Rules, now) {
			t.Errorf("%s: now “%s”, message “%s”", name, now, message)
		}
		text := fmt.Sprintf("severity:\n  %[1]s: off\nignores:\n  - {rule: %[1]s, paths: [a.md], reason: old}\n", name)
		cfg, err := config.Parse("atelier.yaml", []byte(text), known)
		if err != nil || len(cfg.Outdated) != 2 || !strings.Contains(cfg.Outdated[0].Error(), message) {
			t.Fatalf("%s in a configuration: %v", name, err)
		}
		if severity, set := cfg.SeverityOf(now); now != "" && (!set || severity != diag.Off || !cfg.Ignored(now, "a.md")) {
			t.Errorf("%s in a configuration has no effect", name)
		}
		if _, err := check.Select(all, nil, []string{name}); err != nil {
			t.Errorf("--ignore %s: %v", name, err)
		}
		if _, err := check.Select(all, []string{name}, nil); (err == nil) != (now != "") {
			t.Errorf("--select %s: %v", name, err)
		}
		if !strings.Contains(name, "/") {
			continue // a comment can't name a group
		}
		c := rules.Load(t, map[string][]byte{"domains/a/first-principles.md": []byte("# A\n\n<!-- atelier:ignore " + name + ": why -->\n\nText.\n")}, all)
		found := check.Check(c, all, check.Options{}).Diagnostics
		if !slices.ContainsFunc(found, func(d *diag.Diagnostic) bool {
			return d.Message == message && d.Severity == diag.Warning && d.Fix != nil
		}) {
			t.Errorf("a comment for %s: no finding “%s”", name, message)
		}
	}
}

// TestFormerNamesKeepWorking ignores and accepts a finding by the old name of its rule.
func TestFormerNamesKeepWorking(t *testing.T) {
	all, link := rules.All(), "See [the notes][lost].\n"
	load := func(text string) []*diag.Diagnostic {
		c := rules.Load(t, map[string][]byte{"domains/a/first-principles.md": []byte("# A\n\n" + text)}, all)
		found := check.Check(c, all, check.Options{}).Diagnostics
		return slices.DeleteFunc(found, func(d *diag.Diagnostic) bool { return d.Rule != "link/malformed" })
	}
	if found := load(link); len(found) != 1 {
		t.Fatalf("%d findings, want 1", len(found))
	}
	if found := load("<!-- atelier:ignore link/undefined-label: why -->\n\n" + link); len(found) != 0 {
		t.Errorf("a comment with the old name has no effect: %s", found[0].Message)
	}

	c := rules.Load(t, map[string][]byte{"domains/a/first-principles.md": []byte("# A\n\n" + link)}, all)
	old := *load(link)[0]
	old.Rule = "link/undefined-label"
	ds := []*diag.Diagnostic{&old}
	content, err := check.NewBaseline(ds, check.Fingerprints(c, ds)).Encode()
	if err != nil {
		t.Fatal(err)
	}
	baseline, err := check.ReadBaseline("baseline.json", content)
	if err != nil {
		t.Fatal(err)
	}
	out := check.Check(c, all, check.Options{Baseline: baseline})
	if len(out.Baselined) != 1 || baseline.Prune().Entries[0].Rule != "link/malformed" {
		t.Errorf("the baseline accepts %d findings, want 1 with the current name: %v", len(out.Baselined), baseline.Entries)
	}
}
