package corpus_test

import (
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestRangeWithToCountsOnlyInLists(t *testing.T) {
	const (
		guide     = "domains/depot/docks.md"
		register  = "review/anti-patterns.md"
		violation = "| Violation | Principle |\n|-|-|\n| Dock left open | "
	)
	for _, test := range []struct {
		path, text string
		middle     int
	}{
		{guide, "> Derives from `domains/depot/first-principles.md`. Applies P1 to P3.", 1},
		{guide, violation + "P1 to P3 |", 1},
		{register, "| Anti-pattern | Breaches |\n|-|-|\n| `depot-open-dock` | depot P1 to P3 |", 1},
		{guide, violation + "P2 (moved from P1 to P3) |", 0},
		{guide, "The rule moved from P1 to P3.", 0},
	} {
		c, err := corpus.Load(t.Context(), corpustest.FS(map[string]string{
			"domains/depot/first-principles.md": "# Depot\n\n### P1. A\n\na\n\n### P2. B\n\nb\n\n### P3. C\n\nc\n",
			test.path:                           "# Title\n\n" + test.text + "\n",
		}), config.Default())
		if err != nil {
			t.Fatal(err)
		}
		d := c.Document(test.path)
		if got := len(d.MiddleOfRange(d.Mentions[len(d.Mentions)-1])); got != test.middle {
			t.Errorf("%q has %d principles in the middle, want %d", test.text, got, test.middle)
		}
	}
}
