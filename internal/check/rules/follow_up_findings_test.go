package rules_test

import (
	"slices"
	"strings"
	"testing"

	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/workspace"
)

// The following tests cover mistakes that rules of other groups report: none of them has a
// second finding.

const (
	topicPath    = "domains/sample/topic.md"
	registerPath = "review/anti-patterns.md"
	manifestPath = "MANIFEST.md"
)

// A baseEdit replaces a text of a file that occurs there once.
type baseEdit struct{ path, before, after string }

// changedBase returns the base corpus of the cases with a few edits.
func changedBase(t *testing.T, edits ...baseEdit) *corpus.Corpus {
	t.Helper()
	files := checktest.Base()
	for _, e := range edits {
		text := string(files[e.path])
		if strings.Count(text, e.before) != 1 {
			t.Fatalf("%q stands %d times in %s", e.before, strings.Count(text, e.before), e.path)
		}
		files[e.path] = []byte(strings.Replace(text, e.before, e.after, 1))
	}
	return checktest.Load(t, files, workspace.CheckRules())
}

// findingsOf returns the findings of one rule in a check by all of them.
func findingsOf(c *corpus.Corpus, rule string) []string {
	if !slices.ContainsFunc(workspace.CheckRules(), func(r *check.Rule) bool { return r.Name == rule }) {
		panic("unknown rule " + rule)
	}
	var out []string
	for _, d := range checktest.Run(c, checktest.WithOptIn(workspace.CheckRules()), check.Options{}).Diagnostics {
		if d.Rule == rule {
			out = append(out, checktest.Concise(d))
		}
	}
	return out
}

var (
	noSecondUse = []baseEdit{{topicPath, "Repeats (P3, P2)", "Repeats (P3)"}, {topicPath, ", in no order (P2)", ", in no order"}}
	topicRow    = "| `domains/sample/topic.md` | Topic — Derived Rules | v0.2 P1 | complete |\n"
	firstRow    = "| `domains/sample/first-principles.md` | Sample — First Principles | v0.2 P1 | complete |\n"
)

func TestMistakesOfOtherRules(t *testing.T) {
	for name, c := range map[string]struct {
		rule  string
		edits []baseEdit
	}{
		"a base that leads nowhere": {"derivation/wrong-base", []baseEdit{
			{topicPath, "Derives from `domains/sample/first-principles.md`", "Derives from `domains/sample/first-principle.md`"},
		}},
		"the right title behind a wrong number": {"derivation/unused-principle", append([]baseEdit{
			{topicPath, "one schema (P1).", "one schema (P1), and order is one (P3 Order is a Property, Not an Assumption)."},
		}, noSecondUse...)},
		"a fence that swallows the only use": {"derivation/unused-principle", append([]baseEdit{
			{topicPath, "A reader keeps", "```\nA reader keeps"},
		}, noSecondUse...)},
		"a fence that swallows the only link": {"derivation/unused-link", []baseEdit{
			{topicPath, "A topic has one schema", "```\nA topic has one schema"},
		}},
		"a misspelt use of a link": {"derivation/unused-link", []baseEdit{
			{topicPath, "`domains/older/patterns` Pattern 1 says", "`domains/older/paterns` says"},
		}},
		"a use of a link in the wrong case": {"derivation/unused-link", []baseEdit{
			{topicPath, "`domains/older/patterns` Pattern 1 says", "`domains/Older/patterns.md` says"},
		}},
		"a misspelt declaration of a link": {"derivation/unused-link", []baseEdit{
			{topicPath, "Cross-links `domains/older/patterns`", "Cross-links `domains/older/paterns`"},
		}},
		"a link that leads nowhere": {"derivation/undeclared-link", []baseEdit{
			{topicPath, "one schema (P1).", "one schema (P1). See `domains/older/nothing`."},
		}},
		"a document without a title": {"manifest/title-mismatch", []baseEdit{
			{topicPath, "# Topic — Derived Rules\n", ""},
		}},
		"a home that leads nowhere": {"table/invalid-cell", []baseEdit{
			{registerPath, "`domains/sample/topic.md`", "`domains/sample/nothing.md`"},
		}},
		"a breach that does not exist": {"anti-pattern/breach-mismatch", []baseEdit{
			{topicPath, "(P3 breach)", "(P4 breach)"},
		}},
		"rows that a comment cuts off": {"manifest/unlisted-document", []baseEdit{
			{manifestPath, topicRow, "<!-- later -->\n" + topicRow},
		}},
		"a domain in rows that a comment cuts off": {"manifest/unlisted-document", []baseEdit{
			{manifestPath, firstRow, "<!-- later -->\n" + firstRow},
		}},
		"a table that is broken": {"manifest/unlisted-document", []baseEdit{
			{manifestPath, "|------|-------|-------|--------|", "|------|-------|"},
		}},
		"a domain in a table that is broken": {"manifest/unlisted-document", []baseEdit{
			{manifestPath, "|------|-------|-------|--------|", "|------|-------|"},
		}},
	} {
		if found := findingsOf(changedBase(t, c.edits...), c.rule); len(found) > 0 {
			t.Errorf("%s: %s", name, strings.Join(found, "\n"))
		}
	}
}

// TestTitleWithCode compares a title with a pipe in a code span with the row
// that the fix would write.
func TestTitleWithCode(t *testing.T) {
	c := changedBase(t,
		baseEdit{topicPath, "# Topic — Derived Rules", "# The `a|b` Topic"},
		baseEdit{manifestPath, "| Topic — Derived Rules |", `| The ` + "`a\\|b`" + ` Topic |`})
	if found := findingsOf(c, "manifest/title-mismatch"); len(found) > 0 {
		t.Errorf("%s", strings.Join(found, "\n"))
	}
}
