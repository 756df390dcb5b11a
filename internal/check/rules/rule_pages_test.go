package rules_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"atelier/internal/check"
	"atelier/internal/workspace"
)

const docs = "../../../docs/"

// TestRulesPage checks that docs/rules.md lists every rule, and that the folder
// docs/rules has their pages. With -update, it writes both.
func TestRulesPage(t *testing.T) {
	want := map[string]string{docs + "rules.md": rulesPage(workspace.CheckRules())}
	for _, r := range workspace.CheckRules() {
		want[docs+pageOf(r)] = r.Page
	}
	existing, err := filepath.Glob(docs + "rules/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range existing {
		if want[path] != "" {
			continue
		}
		if !*update {
			t.Errorf("%s is the page of no rule", path)
		} else if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
	for path, text := range want {
		if *update {
			if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := os.ReadFile(path); err != nil || string(got) != text {
			t.Errorf("%s is outdated; run go test ./internal/check/rules -run TestRulesPage -update", path)
		}
	}
}

// pageOf returns the path of a rule's page in docs/.
func pageOf(r *check.Rule) string { return "rules/" + strings.ReplaceAll(r.Name, "/", "-") + ".md" }

// rulesPage has a heading and a table for each group. The site needs this form to group the sidebar and to add
// a filter.
func rulesPage(all []*check.Rule) string {
	var tables strings.Builder
	group, groups := "", 0
	for _, r := range all {
		if r.Group() != group {
			group = r.Group()
			groups++
			fmt.Fprintf(&tables, "\n## %s\n\n| Rule | Severity | Finds |\n| --- | --- | --- |\n", group)
		}
		fmt.Fprintf(&tables, "| [%s](%s) | %s | %s |\n", r.Name, pageOf(r), r.Severity, strings.ReplaceAll(r.Summary, "|", `\|`))
	}
	return fmt.Sprintf(`# Check rules

%[1]satelier check%[1]s has %[2]d check rules in %[3]d groups. Each one has a page with an example. To read it in a terminal, run a
command such as %[1]satelier explain link/dangling%[1]s.

Some findings are milder than their rule. You can [set one severity](settings.md#severity) for a whole rule or group, and [ignore a single finding](check.md#ignore-a-finding).

The first example on each page contains the mistake, and the second one doesn't. Most examples are the file
%[1]sdomains/sample/first-principles.md%[1]s of a small corpus. If an example has several files, each starts with a line such as
%[1]s-- MANIFEST.md --%[1]s.
%[4]s`, "`", len(all), groups, tables.String())
}
