package rules_test

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/config"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/workspace"
)

// TestManyFindings checks that a check takes a time in proportion to its input
// where one block, or one table, has nothing but findings.
func TestManyFindings(t *testing.T) {
	for _, c := range []struct{ name, once, again string }{
		{"links in a paragraph", "", "`domains/none/x` "},
		{"principles in a paragraph", "", "b P7, "},
		{"rows of violations", "### P1. Waits End\n\nText.\n\n| Violation | Principle |\n|--|--|\n", "| A | P9 |\n"},
		{"wrong titles", "### P1. " + strings.Repeat("Long ", 2_000) + "\n\n| Violation | Principle |\n|--|--|\n", "| A | P1 Wrong Title, P1 Other |\n"},
		{"wrong titles in a cell", "### P1. Waits End\n\n| Violation | Principle |\n|--|--|\n| A | P1 A", ", P1 B UTF-8 C"},
		{"ranges without spaces", "### P1. Waits End\n\n", "P2-"},
		{"ambiguous numbers", "### P1. Other\n\n", "b (P1) "},
		{"citations in HTML", "<p>\n", "`b P7` and\n"},
		{"headings", "", "### P1. A\n\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			corpustest.Linear(t, 2_000, func(size int) {
				loaded, err := corpus.Load(context.Background(), fstest.MapFS{
					"domains/b/first-principles.md": {Data: []byte("# B — First Principles\n\n### P1. Waits End\n\nText.\n")},
					"domains/a/first-principles.md": {Data: []byte("# A — First Principles\n\n" + c.once + strings.Repeat(c.again, size))},
				}, config.Default())
				if err != nil {
					t.Fatal(err)
				}
				if found := checktest.Run(loaded, workspace.CheckRules(), check.Options{}).Diagnostics; len(found) < size/2 {
					t.Fatalf("only %d findings", len(found))
				}
			})
		})
	}
}
