package workspace

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
)

// TestFailingFixes checks that neither an endless fix nor one that breaks the settings discards a good one.
func TestFailingFixes(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{"a.md": "typo\n", "b.md": "x\n", "atelier.yaml": "maxMegabytes: 5\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	w, err := Open(Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	start, err := w.Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	findings := func(_ context.Context, s *Snapshot) (check.Result, error) {
		var result check.Result
		add := func(file *source.File, length int, text string) {
			span := source.Span{End: length}
			result.Diagnostics = append(result.Diagnostics, diag.At(file, span, "").Correct("", span, text))
			result.Fingerprints = append(result.Fingerprints, "")
		}
		if a := s.Document("a.md").File; a.Text == "typo\n" {
			add(a, len("typo"), "type")
		}
		add(s.Document("b.md").File, 0, "x")
		settings, _ := s.corpus.Config.Location("maxMegabytes")
		add(settings, 0, "un")
		return result, nil
	}
	f := &fixer{check: findings, failed: map[fixGroup]bool{}}
	got, err := f.fix(t.Context(), start)
	if err != nil || len(got.changes) != 1 || string(got.changes[0].New) != "type\n" {
		t.Errorf("got the changes %v and the error %v, want only the fix of a.md", got.changes, err)
	}
}
