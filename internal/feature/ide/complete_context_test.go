package ide

import (
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestCompletionUsesTheDomainOfARowOrHeading(t *testing.T) {
	for text, want := range map[string][]string{
		"## Fault Handling\n\n- Is it logged? (P^":                        {"P1 Faults are Values"},
		"## Fault Handling\n\n| A | B |\n|-|-|\n| P^ | Queues |\n":        {"P1 Queues are Bounded"},
		"## Fault Handling\n\n| A | B |\n|-|-|\n| x | Queues |\n\nSee P^": {"P1 (Faults are Values)"},
		"## Other\n\n- Is it logged? (P^":                                 {"faults P1 Faults are Values", "queues P1 Queues are Bounded"},
	} {
		c, err := corpus.Load(t.Context(), corpustest.FS(map[string]string{
			"domains/faults/first-principles.md": "# Fault Handling\n\n### P1. Faults are Values\n\nText.\n",
			"domains/queues/first-principles.md": "# Queues\n\n### P1. Queues are Bounded\n\nText.\n",
			"review/list.md":                     strings.Replace(text, "^", "", 1),
		}), config.Default())
		if err != nil {
			t.Fatal(err)
		}
		found, _ := Complete(c, c.Document("review/list.md"), strings.Index(text, "^"))
		if got := xslices.Map(found, func(c Completion) string { return c.Text }); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
