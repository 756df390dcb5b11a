package generate_test

import (
	"strings"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/feature/generate"
	"atelier/internal/workspace"
)

// TestOnlyTheDeclaredReachBlocks has, for some places, the smallest reach that blocks each generator.
func TestOnlyTheDeclaredReachBlocks(t *testing.T) {
	c := checktest.Load(t, checktest.Base(), workspace.CheckRules())
	for _, test := range []struct {
		path, text         string
		matrix, checklists check.Reach
	}{
		{"domains/older/first-principles.md", "C1, C3", check.InContent, check.InContent},
		{"domains/older/first-principles.md", "No hang", check.InFiles, check.InContent},
		{"domains/sample/topic.md", "one schema", check.Anywhere, check.InContent},
		{"domains/sample/topic.md", "D-001", check.Anywhere, check.InFiles},
		{"MANIFEST.md", "v0.1", check.Anywhere, check.InFiles},
		{"review/decisions.md", "Retries", check.Anywhere, check.Anywhere},
	} {
		file := c.Document(test.path).File
		at := strings.Index(file.Text, test.text)
		d := diag.At(file, source.Span{Start: at, End: at + len(test.text)}, "")
		for reach := range check.Anywhere + 1 {
			for d.Tier = range diag.TierLast + 1 {
				matrix := generate.Matrix.BlockedBy(c, d, check.Blocks{Matrix: reach})
				checklists := generate.Checklists.BlockedBy(c, d, check.Blocks{Checklists: reach})
				if matrix != (reach >= test.matrix) || checklists != (reach >= test.checklists) {
					t.Fatalf("%q, reach %d, tier %d: got %v and %v", test.text, reach, d.Tier, matrix, checklists)
				}
			}
		}
	}
}
