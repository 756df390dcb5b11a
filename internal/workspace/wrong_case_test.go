package workspace

import (
	"io/fs"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/feature/refactor"
	"atelier/internal/feature/scaffold"
)

// caselessFS finds a file by any case and Unicode normalization of its name, as macOS does.
type caselessFS struct{ files fstest.MapFS }

func (c caselessFS) Open(name string) (fs.File, error) {
	listed := name
	_ = fs.WalkDir(c.files, ".", func(path string, _ fs.DirEntry, err error) error {
		if safefs.FoldName(path) == safefs.FoldName(name) {
			listed = path
		}
		return err
	})
	return c.files.Open(listed)
}

var mixedCase = map[string]string{
	"domains/queues/first-principles.md": "# Queues — First Principles\n\n### P1. Queues are Bounded\n\nSet a limit.\n",
	"domains/queues/Café.md":             "# Café\n\nSee `domains/queues/first-principles.md`.\n",
	"domains/Pay/notes.txt":              "",
	"2024/Plan.txt":                      "",
}

// caselessSnapshot returns a snapshot of mixedCase in the current folder, as a file system that ignores case shows it.
func caselessSnapshot(t *testing.T) *Snapshot {
	t.Chdir(folderWith(t, mixedCase))
	files := newOverlayFS(caselessFS{corpustest.FS(mixedCase)}, nil)
	missing := inputFile{err: fs.ErrNotExist}
	s, err := open(t, Options{Dir: "."}).load(t.Context(), files, missing, missing)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSpell(t *testing.T) {
	files := corpustest.FS(mixedCase)
	for typed, want := range map[string]string{
		".":                            ".",
		"domains/queues":               "domains/queues",
		"DOMAINS/pay/Notes.TXT":        "domains/Pay/notes.txt",
		"domains/queues/cafe\u0301.md": "domains/queues/Café.md",
		"Domains/New/Queues":           "domains/New/Queues",
		"2024/plan.txt":                "2024/Plan.txt",
	} {
		if got := safefs.Spell(caselessFS{files}, typed); got != want {
			t.Errorf("%s is spelled %s, want %s", typed, got, want)
		}
		if got := safefs.Spell(files, typed); got != typed {
			t.Errorf("if case matters, %s is spelled %s", typed, got)
		}
	}
	both := corpustest.FS(map[string]string{"ab": "", "AB": ""})
	for _, typed := range []string{"ab", "AB", "Ab"} {
		if got := safefs.Spell(both, typed); got != typed {
			t.Errorf("next to ab and AB, %s is spelled %s", typed, got)
		}
	}
}

// TestWrongCaseMeansTheDocument checks that a command reads the document, and doesn't skip it.
func TestWrongCaseMeansTheDocument(t *testing.T) {
	s := caselessSnapshot(t)
	got, err := s.ResolvePaths([]string{"domains/queues/First-Principles.md", "Domains/QUEUES"})
	if want := []string{"domains/queues/first-principles.md", "domains/queues"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
	if d := s.FindDocument("domains/Queues/café.md"); d == nil || d.Path != "domains/queues/Café.md" {
		t.Errorf("got the document %v", d)
	}
}

// TestWrongCaseIsRefused checks that no command writes a path that differs from the one on disk.
func TestWrongCaseIsRefused(t *testing.T) {
	s := caselessSnapshot(t)
	rename := func(old, new string) error {
		_, err := refactor.NewPlan(s.corpus, s.files, nil, refactor.Rename(old, new))
		return err
	}
	_, addErr := scaffold.Add(s.corpus, s.files, source.Change{Path: "domains/pay/first-principles.md"})
	for want, err := range map[string]error{
		"domains/Queues means domains/queues":   rename("domains/Queues", "domains/lines"),
		"means domains/queues/tea.md":           rename("domains/queues/Café.md", "Domains/queues/tea.md"),
		"means domains/Pay/first-principles.md": addErr,
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
