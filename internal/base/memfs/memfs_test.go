package memfs

import (
	"errors"
	"fmt"
	"io/fs"
	"testing"
	"testing/fstest"
)

func link(target string) *fstest.MapFile {
	return &fstest.MapFile{Mode: fs.ModeSymlink, Data: []byte(target)}
}

func TestIsAFileSystem(t *testing.T) {
	if err := fstest.TestFS(New(fstest.MapFS{"a.md": {}, "b/c/d.md": {}, "b/e.md": {}}), "b/c/d.md"); err != nil {
		t.Error(err)
	}
}

func TestAnswersLikeMapFS(t *testing.T) {
	files := fstest.MapFS{
		"a.md":       {Data: []byte("a")},
		"b/c/d.md":   {Data: []byte("d")},
		"b/up.md":    link("../a.md"),
		"folder":     link("b"),
		"absolute":   link("/b"),
		"outside":    link("../b"),
		"twice":      {}, // only a damaged commit has a file and a folder with one name
		"twice/f.md": {},
	}
	describe := func(fsys fs.FS, name string) string {
		entries, _ := fs.ReadDir(fsys, name)
		content, _ := fs.ReadFile(fsys, name)
		target, _ := fs.ReadLink(fsys, name)
		_, statErr := fs.Stat(fsys, name)
		_, lstatErr := fs.Lstat(fsys, name)
		return fmt.Sprint(entries, content, target, errors.Is(statErr, fs.ErrNotExist), errors.Is(lstatErr, fs.ErrNotExist))
	}
	for _, name := range []string{
		".", "a.md", "b", "b/c", "b/up.md", "folder", "folder/c", "folder/c/d.md", "folder/up.md", "twice",
		"absolute", "absolute/a.md", "outside", "outside/c", "missing", "b/missing", "b/../a.md", "",
	} {
		if got, want := describe(New(files), name), describe(files, name); got != want {
			t.Errorf("%q is %s, want %s", name, got, want)
		}
	}
}

func TestCycleOfLinks(t *testing.T) {
	if _, err := New(fstest.MapFS{"a": link("b"), "b": link("a/c")}).Open("a"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v", err)
	}
}
