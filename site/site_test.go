package site_test

import (
	"bytes"
	"context"
	"io/fs"
	"math/rand/v2"
	"os"
	"runtime"
	"strings"
	"sync"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/longtest"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/workspace"
	"atelier/site"
	"atelier/site/routes"
	. "atelier/site/sitetest"
)

func own(t testing.TB) fs.FS { return os.DirFS(corpustest.Bundled(t)) }

// ownSite returns the site of this repository's corpus, built once. Only long tests use it, and they only read it.
func ownSite(t testing.TB) []File {
	t.Helper()
	corpustest.Bundled(t)
	files, err := ownOnce()
	if err != nil {
		t.Fatal(err)
	}
	return files
}

var ownOnce = sync.OnceValues(func() ([]File, error) {
	root := os.DirFS("..")
	c, err := corpus.Load(context.Background(), root, config.Default())
	if err != nil {
		return nil, err
	}
	return Render(c, root, site.Options{Findings: checktest.Run(c, workspace.CheckRules(), check.Options{}).Diagnostics})
})

// TestCrawl follows every link and fragment of this repository's site, at the root and in a subdirectory.
func TestCrawl(t *testing.T) {
	longtest.Only(t)
	t.Run("at the root", func(t *testing.T) { Crawl(t, ownSite(t), "") })
	t.Run("below /a/b/", func(t *testing.T) {
		c, err := corpus.Load(t.Context(), own(t), config.Default())
		if err != nil {
			t.Fatal(err)
		}
		Crawl(t, BuildCorpus(t, c, own(t), site.Options{Findings: checktest.Run(c, workspace.CheckRules(), check.Options{}).Diagnostics, URL: "https://example.org/a/b/"}), "a/b/")
	})
}

func TestCrawlSamples(t *testing.T) {
	corpustest.EachSample(t, func(t *testing.T, root string) { Crawl(t, Build(t, os.DirFS(root)), "") })
}

// shuffledFS lists folders in a different order each time.
type shuffledFS struct {
	fs.FS
	random *rand.Rand
}

func (s shuffledFS) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(s.FS, name)
	s.random.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
	return entries, err
}

// TestDeterministic builds twice, the second time with one CPU and shuffled folders. TestBuildsAreIdentical in
// internal/frontend/cli compares builds in different folders and with eight CPUs.
func TestDeterministic(t *testing.T) {
	fsys := Archive(Large)
	if longtest.Enabled() {
		fsys = own(t)
	}
	first := Build(t, fsys)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	second := Build(t, shuffledFS{fsys, rand.New(rand.NewPCG(5, 6))})
	if len(first) != len(second) {
		t.Fatalf("%d files, then %d", len(first), len(second))
	}
	for i := range first {
		if first[i].Path != second[i].Path || !bytes.Equal(first[i].Content, second[i].Content) {
			t.Errorf("%s differs between two builds", first[i].Path)
		}
	}
}

func TestCrawlSmall(t *testing.T) {
	Crawl(t, BuildWith(t, Archive(Large), site.Options{URL: "https://example.org/deep/er/"}), "deep/er/")
}

// TestTitles checks that every page of this repository's site has a unique title.
func TestTitles(t *testing.T) {
	longtest.Only(t)
	named := map[string]string{}
	for _, f := range ownSite(t) {
		if !strings.HasSuffix(f.Path, ".html") {
			continue
		}
		page := ParsePage(t, f.Content).Root
		title := strings.ToLower(TextOf(Only(t, Only(t, page, "head", "", ""), "title", "", "")))
		if other := named[title]; other != "" {
			t.Errorf("%s and %s are both titled %q", other, f.Path, title)
		}
		named[title] = f.Path
	}
}

// TestRenderSearch checks that the preview serves the same search scripts as a build.
func TestRenderSearch(t *testing.T) {
	c, err := corpus.Load(context.Background(), Archive(Small), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	prepared, err := site.Prepare(c, Archive(Small), site.Options{})
	if err != nil {
		t.Fatal(err)
	}
	scripts := 0
	for _, f := range Build(t, Archive(Small)) {
		if !strings.HasPrefix(f.Path, "assets/search") {
			continue
		}
		scripts++
		if content, ok, err := prepared.Render(f.Path); !ok || err != nil || !bytes.Equal(content, f.Content) {
			t.Errorf("a preview gives %s otherwise than a build: %v, %v", f.Path, ok, err)
		}
	}
	if scripts < 4 {
		t.Errorf("only %d scripts of the search", scripts)
	}
	if _, ok, _ := prepared.Render(routes.SearchShards + "t999.js"); ok {
		t.Error("a preview gives a script that is not there")
	}
}
