package site

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"unsafe"
	"weak"

	"atelier/internal/check"
	"atelier/internal/check/rules"
	"atelier/internal/config"
	"atelier/internal/corpus"
	"atelier/internal/corpustest"
)

// inParts loads a corpus one domain at a time, as atelier does with a large one.
func inParts(t *testing.T, fsys fs.FS, part func(*corpus.Corpus)) *corpus.Corpus {
	t.Helper()
	c, err := (&corpus.Loader{Part: part, Limit: 1, ForSite: true}).Load(t.Context(), fsys, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	if !c.Closed() {
		t.Fatal("the corpus was loaded at once")
	}
	return c
}

// TestBuildInParts checks that the site is the same as that of a corpus in memory, and that
// nothing keeps the text of a closed document.
func TestBuildInParts(t *testing.T) {
	texts := map[string]weak.Pointer[byte]{}
	in := check.Inspect(rules.All(), nil)
	c := inParts(t, own(), func(part *corpus.Corpus) {
		in.Part(part)
		for _, d := range part.Documents {
			if d.Domain != nil {
				texts[d.Path] = weak.Make(unsafe.StringData(d.File.Text))
			}
		}
	})
	runtime.GC()
	for name, text := range texts {
		if text.Value() != nil {
			t.Errorf("the text of %s is still in memory; copy the strings that a rule or an outline keeps with strings.Clone", name)
		}
	}
	runtime.KeepAlive(in)
	if diff := difference(buildOptions(t, c, own(), Options{}), ownSite(t)); diff != "" {
		t.Error(diff)
	}
}

func TestSavedBetweenReads(t *testing.T) {
	for name := range corpustest.Generate(5) {
		fsys := corpustest.FS(corpustest.Generate(5))
		c := inParts(t, fsys, func(*corpus.Corpus) {})
		if c.Document(name).Domain == nil {
			continue // it is read only once
		}
		fsys[name].Data = []byte("# Shorter\n")
		_, err := Build(c, fsys, Options{})
		if saved, ok := errors.AsType[*corpus.SavedError](err); !ok || saved.Path != name {
			t.Errorf("%s was saved, but the error is %v", name, err)
		}
	}
}

func difference(got, want []File) string {
	if len(got) != len(want) {
		return fmt.Sprintf("%d files, but a new build of the whole corpus has %d", len(got), len(want))
	}
	for i := range want {
		if got[i].Path != want[i].Path {
			return fmt.Sprintf("the file %s, but a new build of the whole corpus has %s", got[i].Path, want[i].Path)
		}
		if !bytes.Equal(got[i].Content, want[i].Content) {
			return got[i].Path + " differs from a new build of the whole corpus; see “Add a page to the site” in CONTRIBUTING.md"
		}
	}
	return ""
}

// A File is one file of the site.
type File struct {
	Path    string
	Content []byte
}

// Build renders a whole site in memory.
func Build(c *corpus.Corpus, fsys fs.FS, o Options) ([]File, error) {
	site, err := Prepare(c, fsys, o)
	if err != nil {
		return nil, err
	}
	return site.Files()
}

// Files returns all files of the site, sorted by path.
func (s *Site) Files() ([]File, error) {
	var files []File
	var mu sync.Mutex
	err := s.Each(context.Background(), func(path string, write func(io.Writer) error) error {
		var b bytes.Buffer
		err := write(&b)
		mu.Lock()
		defer mu.Unlock()
		files = append(files, File{path, b.Bytes()})
		return err
	})
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	return files, err
}
