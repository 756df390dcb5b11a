package generate_test

import (
	"slices"
	"testing"

	"atelier/internal/base/source"
	"atelier/internal/feature/generate"
	"atelier/internal/feature/matrix"
)

// A blank line starts no table, so a row below it still has the added column of the header above.
func TestRemovedRowBelowBlankLine(t *testing.T) {
	block := func(text string) []byte {
		return []byte("<!-- atelier:begin " + matrix.Principles + " -->\n" + text + "<!-- atelier:end -->\n")
	}
	const row = "| P1 Doors Shut | C1 | 7 |"
	lines := generate.RemovedLines(t.Context(), []source.Change{{
		Path: matrixFile,
		Old:  block("| Rule | Core | Incidents |\n|-|-|-|\n\nOvens\n\n" + row + "\n"),
		New:  block("Ovens\n\n| Rule | Core |\n|-|-|\n| P1 Doors Shut | C1 |\n"),
	}})
	if !slices.ContainsFunc(lines, func(l generate.Line) bool { return l.Text == row }) {
		t.Errorf("the added number is lost in silence; got %v", lines)
	}
}
