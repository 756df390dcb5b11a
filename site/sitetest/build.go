// Package sitetest builds sites in memory, and inspects their pages. Only tests use it. They import it with a dot,
// because they nest its functions in nearly every line.
package sitetest

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"golang.org/x/tools/txtar"

	"atelier/internal/base/config"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/check/rules"
	"atelier/internal/corpus"
	"atelier/site"
)

// A File is one file of the site.
type File struct {
	Path    string
	Content []byte
}

// Build renders the corpus of a file system, with the findings of the core's check rules.
func Build(t testing.TB, fsys fs.FS) []File {
	t.Helper()
	c := Load(t, fsys)
	findings := checktest.Run(c, check.Combine(rules.Checks), check.Options{}).Diagnostics
	return BuildCorpus(t, c, fsys, site.Options{Findings: findings})
}

// BuildCorpus renders a loaded corpus with options.
func BuildCorpus(t testing.TB, c *corpus.Corpus, fsys fs.FS, o site.Options) []File {
	t.Helper()
	files, err := Render(c, fsys, o)
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// TreeOf builds the site of a plain Markdown tree.
func TreeOf(t *testing.T, fsys fs.FS) []File {
	t.Helper()
	settings, _ := fs.ReadFile(fsys, config.FileName) // the file is optional
	cfg, err := config.Parse(config.FileName, settings, check.KnownNames(nil))
	if err != nil {
		t.Fatal(err)
	}
	cfg.Collections = []string{"**/*.md"}
	c, err := corpus.Load(t.Context(), fsys, cfg)
	if err != nil {
		t.Fatal(err)
	}
	return BuildCorpus(t, c, fsys, site.Options{Title: cfg.Site.Title})
}

// BuildWith loads the corpus of a file system, and renders it with options.
func BuildWith(t *testing.T, fsys fs.FS, o site.Options) []File {
	t.Helper()
	return BuildCorpus(t, Load(t, fsys), fsys, o)
}

// Load loads the corpus of a file system with the default settings.
func Load(t testing.TB, fsys fs.FS) *corpus.Corpus {
	t.Helper()
	c, err := corpus.Load(t.Context(), fsys, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Render renders a whole site in memory.
func Render(c *corpus.Corpus, fsys fs.FS, o site.Options) ([]File, error) {
	s, err := site.Prepare(c, fsys, o)
	if err != nil {
		return nil, err
	}
	return Files(s)
}

// Files returns all files of a site, sorted by path.
func Files(s *site.Site) ([]File, error) {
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

// Archive returns the file system of a txtar text.
func Archive(text string) fs.FS {
	fsys := fstest.MapFS{}
	for _, f := range txtar.Parse([]byte(text)).Files {
		fsys[f.Name] = &fstest.MapFile{Data: f.Data}
	}
	return fsys
}

// ContentOf returns the content of a file, or fails the test.
func ContentOf(t *testing.T, files []File, name string) string {
	t.Helper()
	for _, f := range files {
		if f.Path == name {
			return string(f.Content)
		}
	}
	t.Fatalf("no file %s", name)
	return ""
}

// Has reports whether a site has a file.
func Has(files []File, name string) bool {
	for _, f := range files {
		if f.Path == name {
			return true
		}
	}
	return false
}
