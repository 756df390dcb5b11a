package git

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestChangedFiles(t *testing.T) {
	dir := t.TempDir()
	run(t, dir, "init", "-q")
	for _, name := range []string{"docs/kept.md", "edited.go", "moved.go"} {
		write(t, dir, name, name)
	}
	write(t, dir, ".gitignore", "*.log\n")
	write(t, dir, ".gitattributes", "*.go filter=a=b diff=x\n")
	run(t, dir, "add", ".")
	run(t, dir, "commit", "-qm", "start")
	run(t, dir, "mv", "moved.go", "renamed.go")
	write(t, dir, "edited.go", "EDITED.GO") // the size is the same, so git must read the file
	write(t, dir, "new ü.go", "secret")
	write(t, dir, "ignored.log", "")
	write(t, dir, "odd ä.go", "++ b\ndiff --git a a\n")
	run(t, dir, "add", "odd ä.go")
	run(t, dir, "config", "diff.x.textconv", "touch filter-ran; cat")
	run(t, dir, "config", "diff.external", "touch filter-ran; true")
	run(t, dir, "config", "color.ui", "always")
	run(t, dir, "config", "diff.relative", "true")
	run(t, dir, "config", "filter.a=b.clean", "touch filter-ran; cat")
	run(t, dir, "config", "filter.a=b.required", "true")

	r, err := Open(t.Context(), filepath.Join(dir, "docs"))
	if err != nil {
		t.Fatal(err)
	}
	got, err := r.ChangedFiles(t.Context(), "HEAD")
	want := []string{"edited.go", "moved.go", "new ü.go", "odd ä.go", "renamed.go"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
	lines, err := r.ChangedLines(t.Context(), "HEAD")
	wantLines := map[string][]string{
		"edited.go":  {"edited.go", "EDITED.GO"},
		"moved.go":   {"moved.go"},
		"odd ä.go":   {"++ b", "diff --git a a"},
		"renamed.go": {"moved.go"},
	}
	if err != nil || !reflect.DeepEqual(lines, wantLines) {
		t.Errorf("got %q, %v, want %q", lines, err, wantLines)
	}
	if _, err := os.Stat(filepath.Join(dir, "filter-ran")); err == nil {
		t.Error("git ran the repository's filter program")
	}
}

func TestChangedLinesAreBounded(t *testing.T) {
	dir := t.TempDir()
	run(t, dir, "init", "-q")
	run(t, dir, "commit", "--allow-empty", "-qm", "start")
	for _, name := range "abcdefghijkl" {
		write(t, dir, string(name), strings.Repeat("x", maxDiffSize/10))
	}
	run(t, dir, "add", ".")
	r, err := Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	if lines, err := r.ChangedLines(t.Context(), "HEAD"); err != ErrLongDiff || len(lines) != 10 {
		t.Errorf("got the lines of %d files, and %v", len(lines), err)
	}
}
