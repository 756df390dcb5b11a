package generate

import (
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestWhichErrorsBlock(t *testing.T) {
	const first = "domains/ovens/first-principles.md"
	files := map[string]string{
		"domains/core/first-principles.md": "# Core\n\n### C1. Safety\n\nStay safe.\n\n### C2. Speed\n\nBe quick.\n",
		first: "# Ovens\n\n### P1. Heat is Even\n\nTurn each tray (D-001). This derives from `C2 Speed`.\n\n" +
			"| P-rule | Core | Why |\n|-|-|-|\n| P1 | C1 | Burns |\n\n| Violation | Principle |\n|-|-|\n| Cold spot | P1 |\n",
		"domains/ovens/doors.md": "# Doors\n\nClose them.\n",
		"notes.md":               "# Notes\n\nA page.\n",
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	// Each row has the smallest reach with which an error at the text blocks a generator.
	for _, test := range []struct {
		path, text         string
		matrix, checklists check.Reach
	}{
		{first, "C2", check.InContent, check.InContent},
		{first, "C1", check.InContent, check.InContent},
		{first, "Burns", check.InFiles, check.InContent},
		{first, "Turn", check.InFiles, check.InContent},
		{first, "D-001", check.InFiles, check.InFiles},
		{first, "Cold spot", check.Anywhere, check.InContent},
		{"domains/ovens/doors.md", "Close", check.Anywhere, check.InContent},
		{"notes.md", "A page", check.Anywhere, check.Anywhere},
	} {
		at := strings.Index(files[test.path], test.text)
		found := diag.At(c.Document(test.path).File, source.Span{Start: at, End: at + len(test.text)}, "")
		for reach := check.Nowhere; reach <= check.Anywhere; reach++ {
			blocks := check.Blocks{Matrix: reach, Checklists: reach}
			matrix, checklists := Matrix.BlockedBy(c, found, blocks), Checklists.BlockedBy(c, found, blocks)
			if matrix != (reach >= test.matrix) || checklists != (reach >= test.checklists) {
				t.Errorf("with reach %d, an error at %q blocks the matrix: %v, and the checklists: %v",
					reach, test.text, matrix, checklists)
			}
		}
	}
}
