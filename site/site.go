package site

import (
	"bytes"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"

	"atelier/internal/base/diag"
	"atelier/internal/base/repourl"
	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/highlight"
	"atelier/site/pages"
	"atelier/site/routes"
	"atelier/site/search"
	"atelier/site/theme"
)

// Options configure a build.
type Options struct {
	// Title defaults to "Principles". Without principles, it defaults to the title of the home page or "Documents".
	Title string
	// Findings are shown on the pages of their documents.
	Findings []*diag.Diagnostic
	// URL is the public URL of the site, or "". Canonical links and the sitemap need it.
	URL string
	// Repository is the web URL of the repository, or "".
	Repository repourl.Repository
	// Folder is the path of the corpus in the repository, and is empty or ends with "/".
	Folder string
	// Changes has the last known change of each document, by path.
	Changes map[string]Change
	// Synonyms maps search terms to additional synonyms.
	Synonyms map[string][]string
	// Exports lists the optional files to write: [routes.ModelFile] and [routes.LLMsFullFile].
	Exports []string
	// Drafts shows the drafts like other documents.
	Drafts bool
	// Highlighter colors code. Pass the same one to several builds to keep its cache. It may be nil.
	Highlighter *highlight.Highlighter
	// Progress receives the number of rendered pages. It must be safe for concurrent use.
	Progress func(done, total int)
}

// A Change is the last commit that changed a document.
type Change = catalog.Change

// A Site is a corpus ready to be rendered, page by page or as a whole.
type Site struct {
	options Options
	fsys    fs.FS
	catalog *catalog.Catalog
	pages   *pages.Set
	files   []file
	byURL   map[string]*file
	copied  map[string]string // the source of each copied file, by output path
	// shards returns the scripts of the search index, for the preview.
	shards func() []search.Shard
}

// Prepare plans the pages of a site. Images and other linked files are read from fsys. It returns an error if
// two files would have the same path.
func Prepare(c *corpus.Corpus, fsys fs.FS, o Options) (*Site, error) {
	s := &Site{options: o, fsys: fsys, copied: map[string]string{}}
	c = withoutHidden(c, o.Drafts)
	s.catalog = catalog.New(c, catalog.Options{Title: o.Title, URL: o.URL, Changes: o.Changes})
	pageOptions := pages.Options{Repository: o.Repository, Folder: o.Folder, Highlighter: o.Highlighter}
	s.pages = pages.New(s.catalog, pageOptions)
	s.pages = s.pages.WithFindings(o.Findings)
	s.files = s.listFiles()
	s.byURL = make(map[string]*file, len(s.files))
	for i, f := range s.files {
		s.byURL[f.url] = &s.files[i]
	}
	for _, name := range s.catalog.Routes.Files() {
		s.copied[s.catalog.Routes.File(name)] = name
	}
	s.shards = sync.OnceValue(func() []search.Shard { return s.searchIndex().Shards() })
	return s, s.collision()
}

// WithFindings returns a copy of the site with different findings. Both sites share their caches.
func (s *Site) WithFindings(found []*diag.Diagnostic) *Site {
	out := *s
	out.pages = s.pages.WithFindings(found)
	return &out
}

// Render generates one file. If the site has no such file, ok is false. For copied files, use [Site.Open].
func (s *Site) Render(url string) (content []byte, ok bool, err error) {
	if f, ok := s.byURL[url]; ok {
		var b bytes.Buffer
		err := s.writeFile(*f, &b)
		return b.Bytes(), err == nil, err
	}
	if name := s.copied[url]; isSVG(name) {
		content, err := s.sanitizedSVG(name)
		return content, err == nil, err
	}
	if url == routes.WordsScript {
		return search.WordsScript(), true, nil
	}
	if url == routes.SearchScript {
		content, err := search.Client()
		return content, err == nil, err
	}
	if strings.HasPrefix(url, routes.SearchShards) {
		for _, f := range s.shards() {
			if shardURL(f) == url {
				return f.Script(), true, nil
			}
		}
		return nil, false, nil
	}
	content, ok = theme.Asset(url)
	return content, ok, nil
}

// Missing returns the 404 page for a site that is served at /.
func (s *Site) Missing() ([]byte, error) {
	var b bytes.Buffer
	err := s.pages.WriteMissing(&b)
	return b.Bytes(), err
}

// Paths returns the unsorted paths of all pages and copied files, without the built-in assets.
func (s *Site) Paths() []string {
	out := slices.Collect(maps.Keys(s.copied))
	for _, f := range s.files {
		out = append(out, f.url)
	}
	return out
}

// Broken reports whether any finding is an error.
func Broken(found []*diag.Diagnostic) bool {
	return slices.ContainsFunc(found, func(d *diag.Diagnostic) bool { return d.Severity == diag.Error })
}
