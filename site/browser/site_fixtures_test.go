package browser

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"golang.org/x/tools/txtar"

	"atelier/internal/base/config"
	"atelier/internal/base/longtest"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/workspace"
	"atelier/site"
)

// A built is a site that all tests share.
type built struct {
	files map[string][]byte
	pages []string            // every HTML page, sorted
	kinds map[string][]string // the pages of each kind, sorted
}

var bodyKind = regexp.MustCompile(`<body class="kind-([^" ]+)`)

// build renders a corpus with the given options.
func build(fsys fs.FS, options func(*corpus.Corpus) site.Options) (*built, error) {
	return buildWith(fsys, config.Default(), options)
}

// buildWith is like build, with other settings than the default ones.
func buildWith(fsys fs.FS, cfg *config.Config, options func(*corpus.Corpus) site.Options) (*built, error) {
	c, err := corpus.Load(context.Background(), fsys, cfg)
	if err != nil {
		return nil, err
	}
	prepared, err := site.Prepare(c, fsys, options(c))
	if err != nil {
		return nil, err
	}
	out := &built{files: map[string][]byte{}, kinds: map[string][]string{}}
	var mu sync.Mutex
	err = prepared.Each(context.Background(), func(name string, write func(io.Writer) error) error {
		var b bytes.Buffer
		err := write(&b)
		mu.Lock()
		defer mu.Unlock()
		out.files[name] = b.Bytes()
		return err
	})
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(out.files)) {
		if path.Ext(name) != ".html" {
			continue
		}
		out.pages = append(out.pages, name)
		if m := bodyKind.FindSubmatch(out.files[name]); m != nil {
			out.kinds[string(m[1])] = append(out.kinds[string(m[1])], name)
		}
	}
	return out, nil
}

var (
	ownOnce = sync.OnceValues(func() (*built, error) {
		return build(os.DirFS("../.."), func(*corpus.Corpus) site.Options { return site.Options{URL: "https://example.org" + base} })
	})
	oddOnce = sync.OnceValues(func() (*built, error) { return buildOdd() })
	// longOnce is the odd site with words of 800 letters in a title, in a
	// violation and in its code.
	longOnce = sync.OnceValues(func() (*built, error) {
		long := strings.Repeat("Donaudampf", 80)
		return buildOdd(
			"Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft", long,
			"A second word", long, "`gauge --force`", "`"+strings.ToLower(long)+"`")
	})
)

// buildOdd builds the odd corpus with some of its text replaced.
func buildOdd(replaced ...string) (*built, error) {
	text, err := txtar.ParseFile("testdata/odd.txtar")
	if err != nil {
		return nil, err
	}
	fsys := fstest.MapFS{}
	for _, f := range text.Files {
		fsys[f.Name] = &fstest.MapFile{Data: []byte(strings.NewReplacer(replaced...).Replace(string(f.Data)))}
	}
	// A register gets a filter only if it is long.
	register := fsys["review/anti-patterns.md"]
	for i := range 30 {
		register.Data = fmt.Appendf(register.Data, "| `knot-%c%c` | C1 | | | A loose knot |\n", 'a'+i/26, 'a'+i%26)
	}
	return build(fsys, everything)
}

// everything returns options that enable every feature.
func everything(c *corpus.Corpus) site.Options {
	known := map[string]site.Change{}
	for _, d := range c.Documents {
		known[d.Path] = site.Change{Time: time.Unix(1790000000, 0), Commit: "0123abcd"}
	}
	return site.Options{
		Title: "Tides & Quays", URL: "https://example.org" + base, Repository: "https://example.org/tides.git",
		Changes: known, Findings: checktest.Run(c, workspace.CheckRules(), check.Options{}).Diagnostics,
	}
}

// own is this repository's site.
func own(t testing.TB) *built {
	t.Helper()
	corpustest.Bundled(t)
	return ready(t, ownOnce)
}

// odd is the site of a small corpus that is hard to render.
func odd(t testing.TB) *built { return ready(t, oddOnce) }

func ready(t testing.TB, once func() (*built, error)) *built {
	t.Helper()
	b, err := once()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// TestKinds checks that both sites have every kind of page, because the other tests sample pages by kind.
func TestKinds(t *testing.T) {
	longtest.Only(t)
	kinds := []string{"home", "principle", "core-principle", "print", "search", "missing", "redirect"}
	for _, k := range []corpus.Kind{
		corpus.KindCore, corpus.KindFirstPrinciples, corpus.KindDerived, corpus.KindRegister,
		corpus.KindManifest, corpus.KindRoadmap, corpus.KindPage, corpus.KindGenerated,
	} {
		kinds = append(kinds, string(k))
	}
	for _, kind := range kinds {
		if len(odd(t).kinds[kind]) == 0 {
			t.Errorf("testdata/odd.txtar has no page of the kind %q: add one", kind)
		}
		if len(own(t).kinds[kind]) == 0 && kind != "redirect" { // it has no aliases
			t.Errorf("the corpus of this repository has no page of the kind %q", kind)
		}
	}
	for _, b := range []*built{own(t), odd(t)} {
		n := 0
		for _, kind := range kinds {
			n += len(b.kinds[kind])
		}
		if n != len(b.pages) {
			t.Errorf("only %d of %d pages have a kind that this test lists", n, len(b.pages))
		}
	}
	// Each generated page is unique, unless it belongs to a document.
	for _, p := range own(t).sample() {
		_, err := os.Stat("../../" + strings.TrimSuffix(p, ".html") + ".md")
		if slices.Contains(own(t).kinds["generated"], p) && err != nil && !slices.ContainsFunc(odd(t).pages, func(q string) bool { return odd(t).series(q) == own(t).series(p) }) {
			t.Errorf("testdata/odd.txtar has no page like %s: add what it gathers", p)
		}
	}
}

// everyPage makes the long tests check all pages instead of a sample. This takes hours on a small machine.
var everyPage = os.Getenv("ATELIER_EVERY_PAGE") != ""

// series returns the name that related pages share, such as "review/checklists" for review/checklists/api.html.
func (b *built) series(page string) string {
	if dir := path.Dir(page); b.files[dir+".html"] != nil {
		return dir
	}
	return page
}

// sample returns the largest page of each kind, one generated page per series, and the smallest print page.
func (b *built) sample() []string {
	largest := map[string]string{}
	for kind, pages := range b.kinds {
		for _, p := range pages {
			alike := kind
			if kind == "generated" {
				alike = b.series(p)
			}
			if now := largest[alike]; now == "" || (len(b.files[p]) > len(b.files[now])) != (kind == "print") {
				largest[alike] = p
			}
		}
	}
	return slices.Sorted(maps.Values(largest))
}

// policy is what a careful host would send with every page.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// diagram identifies a page with a diagram. Such a page has its own policy, because diagrams need inline
// styles.
const diagram = `<figure class="code diagram"`

// base is the subdirectory that sites are served from. Other paths don't exist.
const base = "/a/b/"

// A server shows a site, over HTTP or from disk.
type server struct {
	root string // the prefix of every URL of the site
	// If set, before is called before each file is sent.
	before func(name string)
}

func (s *server) url(page string) string { return s.root + page }

// owns reports whether a URL belongs to the site.
func (s *server) owns(address string) bool {
	return strings.HasPrefix(address, s.root) || strings.HasPrefix(address, "data:") || address == "about:blank"
}

// host serves a site with hostFiles.
func host(t testing.TB, b *built) *server {
	t.Helper()
	return hostFiles(t, b.files)
}

// still returns the files of a site with redirects disabled, so that tests can inspect those pages.
func still(files map[string][]byte) map[string][]byte {
	out := maps.Clone(files)
	for name, content := range out {
		if bytes.Contains(content, []byte(`<body class="kind-redirect"`)) {
			out[name] = bytes.Replace(content, []byte(`content="0; url=`), []byte(`content="86400; url=`), 1)
		}
	}
	return out
}

// hostFiles serves files from a subdirectory with a strict policy.
func hostFiles(t testing.TB, files map[string][]byte) *server {
	t.Helper()
	out := &server{}
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name, ok := strings.CutPrefix(r.URL.Path, base)
		if name == "" {
			name = "index.html"
		}
		content, found := files[name]
		if !ok || !found {
			http.NotFound(w, r)
			return
		}
		if out.before != nil {
			out.before(name)
		}
		w.Header().Set("Content-Type", contentType(name))
		w.Header().Set("Cache-Control", "no-store")
		if out.before == nil && path.Dir(name) == "assets" {
			// Cache only styles and scripts. They are the same for all sites, even if a port is reused.
			w.Header().Set("Cache-Control", "max-age=3600")
		}
		if !bytes.Contains(content, []byte(diagram)) {
			w.Header().Set("Content-Security-Policy", policy)
		}
		w.Header().Set("X-Content-Type-Options", "nosniff")
		_, _ = w.Write(content) // the browser may have disconnected
	}))
	t.Cleanup(s.Close)
	out.root = s.URL + base
	return out
}

func contentType(name string) string {
	switch path.Ext(name) {
	case ".js":
		return "text/javascript; charset=utf-8"
	case ".md":
		return "text/plain; charset=utf-8"
	}
	return mime.TypeByExtension(path.Ext(name))
}

// save writes files to a folder.
func save(dir string, files map[string][]byte) error {
	fsys := fstest.MapFS{}
	for name, content := range files {
		fsys[name] = &fstest.MapFile{Data: content, Mode: 0o644}
	}
	return os.CopyFS(dir, fsys)
}
