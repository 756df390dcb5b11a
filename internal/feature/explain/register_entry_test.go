package explain

import (
	"strings"
	"testing"
)

func TestAntiPatternBreachesCorePrinciples(t *testing.T) {
	const jars = "-- domains/core/first-principles.md --\n# Core\n\n### C1. Care\nTake it.\n" +
		"-- domains/jars/first-principles.md --\n# Jars\n\n### P1. Seal\nUse wax.\n\n### P2. Date\nUse ink.\n" +
		"-- review/anti-patterns.md --\n# Habits\n\n| Anti-pattern | Breaches | Compounds |\n|-|-|-|\n"
	for cells, want := range map[string]string{
		"C1, jars P1 |":       "Breaches (2)\n  C1 Care\n  jars P1 Seal\n",
		"jars P1 (C1) |":      "Breaches (1)\n  jars P1 Seal\n",
		"jars P1 (jars P2) |": "Breaches (1)\n  jars P1 Seal\n\nCompounds (1)\n  jars P2 Date\n",
		"jars P1 | C1":        "Breaches (1)\n  jars P1 Seal\n\nCompounds (1)\n  C1 Care\n",
		"C7, jars P9 |":       "Breaches (2)\n  C7\n  jars P9\n",
	} {
		page, err := Name(load(t, jars+"| `jars-loose-lid` | "+cells+" |\n"), nil, "jars-loose-lid")
		if _, got, _ := strings.Cut(page, "\n\n"); err != nil || got != want {
			t.Errorf("%s: got %q and %v, want %q", cells, got, err, want)
		}
	}
}
