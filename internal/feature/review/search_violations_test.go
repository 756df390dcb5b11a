package review

import (
	"os"
	"slices"
	"strings"
	"testing"

	"atelier/internal/corpus/corpustest"
)

// TestKnownNamesLeadToViolations looks up the OWASP lists and the CWE Top 25 in this repository's corpus.
func TestKnownNamesLeadToViolations(t *testing.T) {
	table, err := os.ReadFile("testdata/standards.tsv") // id, title, expected item
	if err != nil {
		t.Fatal(err)
	}
	rules := NewRuleSet(load(t, corpustest.Bundled(t)))
	for line := range strings.Lines(string(table) + "XSS\tcross site scripting\txss\ncwe 89\tsql injection\tsql-injection\n") {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		for _, query := range fields[:2] {
			if got := idsOf(newPhrase(query).violations(rules)); slices.Index(got, fields[2]) != 0 {
				t.Errorf("%s: got %v, want %s first", query, got, fields[2])
			}
		}
	}
}

func TestSearch(t *testing.T) {
	c := namedRows(t, map[string]string{"a": "| One (CWE-890) | P1 | one |\n| Two (CWE-89) | P1 | two |", "b": "| Three | P1 | three |"})
	for query, want := range map[string]string{
		"CWE-89":    "Violations (1 of 1)\n  two:",
		"two, cwe?": "Violations (1 of 1)\n  two:",
		"89 two":    "Violations (1 of 1)\n  two:",
		"first": "Sections with these words (2 of 2)\n" + // only the principles have this word
			"  domains/a/first-principles.md:4: P1. One (a P1)\n  domains/b/first-principles.md:4: P1. One (b P1)\n" +
			"Violations of their principles, which don't have the words (3 of 3)\n  one: One (CWE-890)\n  three:",
	} {
		if got := NewRuleSet(c).Search(query); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
	if got := written(t, NewRuleSet(c).All(), "json"); !strings.Contains(got, "https://cwe.mitre.org/data/definitions/89.html") {
		t.Errorf("the export has no link to CWE-89:\n%s", got)
	}
}

func TestExactPhraseComesFirst(t *testing.T) {
	rules := NewRuleSet(corpusOf(t, nil, map[string]string{
		"domains/ovens/first-principles.md": "# Ovens\n\n### P1. Timed\n\nSet a timer.\n\n" +
			"| Violation | Principle | Id |\n|---|---|---|\n| Door left open | P1 | a |\n| An open door | P1 | b |\n",
		"domains/ovens/trays.md": "# Trays\n\n## Cooling (P1)\n\nA tray is hot.\n\nThe tray stays hot.\n\n" +
			"## Apart\n\nHot.\n\nTray.\n\n## Gloves\n\nWear them\nfor a hot tray.\n",
	}))
	for query, want := range map[string]string{
		"open door": "Violations (2 of 2)\n  b: An open door\n  a: Door left open\n",
		"hot tray": "Sections with these words (2 of 2)\n" +
			"  domains/ovens/trays.md:18: Gloves\n  domains/ovens/trays.md:5: Cooling (ovens P1)\n",
	} {
		if got := rules.Search(query); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}
