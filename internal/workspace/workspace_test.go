package workspace

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/check/report"
	"atelier/internal/corpus/corpustest"
)

func open(t *testing.T, o Options) *Workspace {
	t.Helper()
	w, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.Close)
	return w
}

func snapshot(t *testing.T, w *Workspace) *Snapshot {
	t.Helper()
	s, err := w.Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// folderWith returns a new folder with the files.
func folderWith[T string | []byte](t *testing.T, files map[string]T) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, corpustest.FS(files)); err != nil {
		t.Fatal(err)
	}
	return dir
}

// findingsOf returns all findings as JSON, which includes hints, fixes, and fingerprints.
func findingsOf(t *testing.T, s *Snapshot) string {
	t.Helper()
	var b strings.Builder
	findings, err := s.Check(t.Context(), CheckOptions{})
	if err == nil {
		err = report.Write(&b, "json", findings, report.Options{})
	}
	if err != nil {
		t.Error(err)
	}
	return b.String()
}

func apply(t *testing.T, w *Workspace, changes ...source.Change) {
	t.Helper()
	if _, err := w.Apply(context.Background(), changes); err != nil {
		t.Fatal(err)
	}
}

// A move is a new file and a deletion. If the write fails, the old file must still exist.
func TestInterruptedMoveKeepsTheOldFile(t *testing.T) {
	text := []byte("# A\n")
	dir := folderWith(t, map[string][]byte{"a.md": text, "taken": []byte("a file where the folder should be")})
	applied, err := open(t, Options{Dir: dir}).Apply(context.Background(), []source.Change{
		{Path: "a.md", Old: text, Delete: true},
		{Path: "b.md", New: text},
		{Path: "taken/a.md", New: text},
	})
	if err == nil || len(applied) != 1 || applied[0].Path != "b.md" {
		t.Errorf("the move should stop after its first write, but got %v and the error %v", applied, err)
	}
	if kept, err := os.ReadFile(filepath.Join(dir, "a.md")); string(kept) != string(text) {
		t.Errorf("the old file is lost: %q, %v", kept, err)
	}
}

func TestSnapshotIsImmutable(t *testing.T) {
	const text = "# A\n\nSee [b](b.md).\n"
	w := open(t, Options{Dir: folderWith(t, map[string]string{"a.md": text})})
	s := snapshot(t, w)
	want := findingsOf(t, s)
	baseline, err := s.AcceptFindings(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	apply(t, w, baseline.Change, source.Change{Path: "a.md", Old: []byte(text), New: []byte("# Other\n")})
	var group sync.WaitGroup
	for i := range 4 {
		group.Go(func() {
			name := fmt.Sprintf("%c.md", 'b'+i)
			w.SetOverlay(name, []byte("# New\n"))
			if later, err := w.Snapshot(t.Context()); err != nil || later.Document(name) == nil {
				t.Errorf("a later snapshot lacks %s: %v", name, err)
			}
			w.ClearOverlay(name)
			if got := findingsOf(t, s); got != want || s.Document("a.md").File.Text != text {
				t.Errorf("the snapshot has changed: %s", got)
			}
		})
	}
	group.Wait()
	if snapshot(t, w).Document("b.md") != nil {
		t.Error("a cleared overlay is still there")
	}
}

func TestApplyWritesNothingAfterConflict(t *testing.T) {
	for name, conflict := range map[string]source.Change{
		"changed":                     {Path: "a.md", Old: []byte("old"), New: []byte("new")},
		"created":                     {Path: "a.md", New: []byte("new")},
		"changed before its deletion": {Path: "a.md", Old: []byte("old"), Delete: true},
		"deleted":                     {Path: "gone.md", Old: []byte("old"), New: []byte("new")},
	} {
		w := open(t, Options{Dir: folderWith(t, map[string]string{"a.md": "saved"})})
		_, err := w.Apply(context.Background(), []source.Change{{Path: "first.md", New: []byte("new")}, conflict})
		entries, _ := os.ReadDir(w.Dir())
		text, _ := os.ReadFile(filepath.Join(w.Dir(), "a.md"))
		if !errors.Is(err, safefs.ErrChanged) || len(entries) != 1 || string(text) != "saved" {
			t.Errorf("%s: got %v, %v, and %q", name, err, entries, text)
		}
	}
}
