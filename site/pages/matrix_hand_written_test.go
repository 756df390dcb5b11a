package pages_test

import (
	"strings"
	"testing"

	"atelier/internal/base/xslices"
	. "atelier/site/sitetest"
)

func TestHandWrittenMatrix(t *testing.T) {
	const corpus = `-- domains/core/first-principles.md --
# Core

### C1. Correctness
It is right.
-- domains/faults/first-principles.md --
# Faults

### P1. Faults are Values
Return each fault.
-- domains/queues/first-principles.md --
# Queues

### P1. Queues are Bounded
Give each queue a limit. This derives from C1.
-- matrix/principles-matrix.md --
# Matrix

## Faults

`
	const head = "| Rule | Core | Why | Notes |\n|-|-|-|-|\n"
	for _, test := range []struct {
		table, kept string
		grids       int
	}{
		{head + "| P1 | C1 | Callers react, as in queues P1 | |", "Callers react", 2},
		{head + "| P1 | C1 | Callers react | Disputed |", "Disputed", 1},
		{head + "| P1 | C1 (only in part) | Callers react | |", "only in part", 1},
		{head + "| P1 | C1 | Callers react | |\n| Total | 1 | | |", "Total", 1},
		{head + "| P1 | C1 | Ask <kim@a.org> | |", "kim@a.org", 2},
		{head + "| P1 | C1 | Callers react | <kim@a.org> |", "kim@a.org", 1},
		{head + "| P1 | C1 (<kim@a.org>) | Callers react | |", "kim@a.org", 1},
		{head + "| P1 <kim@a.org> | C1 | Callers react | |", "kim@a.org", 1},
		{"The rows come later.", "The rows come later.", 1},
	} {
		files := Build(t, Archive(corpus+test.table+"\n"))
		Crawl(t, files, "")
		page := PageOf(t, files, "matrix/principles-matrix.html")
		text := TextOf(Find(page, "main", "id", "A-main")[0])
		if grids := len(Find(page, "table", "class", "matrix")); grids != test.grids {
			t.Errorf("%q: got %d grids, want %d", test.table, grids, test.grids)
		}
		if !strings.Contains(text, test.kept) || strings.Count(text, "Queues are Bounded") != 1 {
			t.Errorf("%q: the page has %q", test.table, text)
		}
	}
}

func TestContentsOfTheMatrixFollowThePage(t *testing.T) {
	const (
		corpus = `-- domains/faults/first-principles.md --
# Faults

### P1. Faults are Values
-- domains/queues/first-principles.md --
# Queues

### P1. Queues are Bounded
This derives from C1.
-- matrix/principles-matrix.md --
# Matrix

`
		rows    = "| Domain | Rule | Core |\n|-|-|-|\n| faults | P1 | C1 |\n\n"
		block   = "<!-- atelier:begin principles-matrix -->\n<!-- atelier:end -->\n\n"
		summary = "## Summary\n\nNo gaps.\n\n"
	)
	for text, want := range map[string]string{
		"## Faults\n\n" + rows + block + summary: "Faults Queues Summary",
		"## Faults\n\n" + rows + summary + block: "Faults Summary Queues",
		"## Faults\n\n" + rows + summary:         "Faults Summary Queues",
		rows + block + summary:                   "Queues Summary",
	} {
		page := PageOf(t, Build(t, Archive(corpus+text)), "matrix/principles-matrix.html")
		contents := Find(page, "nav", "aria-label", "On this page")[0]
		if got := strings.Join(xslices.Map(Find(contents, "a", "", ""), TextOf), " "); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestContentsOfAMatrixWithoutADocument(t *testing.T) {
	const corpus = `-- domains/faults/first-principles.md --
# Faults

### P1. Faults are Values
This derives from C1.
-- domains/queues/first-principles.md --
# Queues

### P1. Queues are Bounded
This derives from C1.
`
	page := PageOf(t, Build(t, Archive(corpus)), "matrix/principles-matrix.html")
	var entries []string
	for _, contents := range Find(page, "nav", "aria-label", "On this page") {
		entries = xslices.Map(Find(contents, "a", "", ""), TextOf)
	}
	if got := strings.Join(entries, " "); got != "Faults Queues" {
		t.Errorf("got %q", got)
	}
}

// Some screen readers don't speak the head of a column.
func TestMarkedCellNamesItsCorePrinciple(t *testing.T) {
	const principles = "-- domains/queues/first-principles.md --\n# Queues\n\n### P1. Queues are Bounded\n" +
		"This derives from C8 and C1.\n"
	page := PageOf(t, Build(t, Archive(principles)), "matrix/principles-matrix.html")
	cells := xslices.Map(Find(Find(page, "table", "class", "matrix")[0], "td", "", ""), TextOf)
	if got, want := strings.Join(cells, "|"), "also a reason: C1|main reason: C8"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
