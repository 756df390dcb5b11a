package rules_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"atelier/internal/check"
	"atelier/internal/workspace"
)

const docs = "../../../docs/"

// TestRulesPage checks that docs/rules.md lists every rule, and that each page in docs/rules has a rule. With -update,
// it writes the list.
func TestRulesPage(t *testing.T) {
	all := workspace.CheckRules()
	pages, err := filepath.Glob(docs + "rules/*.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range pages {
		if !slices.ContainsFunc(all, func(r *check.Rule) bool { return docs+pageOf(r) == filepath.ToSlash(page) }) {
			t.Errorf("%s is the page of no rule", page)
		}
	}
	if *update {
		if err := os.WriteFile(docs+"rules.md", []byte(rulesPage(all)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(docs + "rules.md"); err != nil || string(got) != rulesPage(all) {
		t.Error("docs/rules.md is outdated; run go test ./internal/check/rules -run TestRulesPage -update")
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
		fmt.Fprintf(&tables, "| [%s](%s) | %s | %s |\n", r.Name, pageOf(r), r.MaxSeverity(), strings.ReplaceAll(r.ListedSummary(), "|", `\|`))
	}
	return fmt.Sprintf(`# Check rules

%[1]satelier check%[1]s has %[2]d check rules in %[3]d groups. Each one has a page with an example. To read it in a terminal, run a
command such as %[1]satelier explain link/dangling%[1]s.

The list shows the highest severity of each rule, so a single finding may be milder. You can [set one severity](settings.md#severity) for a whole rule or group, and [ignore a single finding](check.md#ignore-a-finding).

The first example on each page contains the mistake, and the second one doesn't. Most examples are the file
%[1]sdomains/sample/first-principles.md%[1]s of a small corpus. If an example has several files, each starts with a line such as
%[1]s-- MANIFEST.md --%[1]s.
%[4]s`, "`", len(all), groups, tables.String())
}
