package site

import (
	"fmt"
	"io"
	"maps"
	"slices"

	"atelier/internal/corpus"
	"atelier/site/export"
	"atelier/site/outdir"
	"atelier/site/pages"
	"atelier/site/routes"
	"atelier/site/search"
	"atelier/site/search/indexer"
	"atelier/site/theme"
)

// A file is a page or another file that the site generates.
type file struct {
	url    string
	source string // describes the file in messages
	// write takes the pages as an argument, so that sites with different findings can share one list of files.
	write func(*pages.Set, io.Writer) error
}

// listFiles returns the pages, the exports, and the stylesheet for the accent color.
func (s *Site) listFiles() []file {
	var files []file
	var sitemap []string
	for _, p := range s.pages.Content() {
		files = append(files, pageFile(p))
		sitemap = append(sitemap, p.URL)
	}
	for _, f := range export.Files(s.catalog, sitemap, s.options.Exports) {
		write := func(_ *pages.Set, w io.Writer) error { return f.Write(w) }
		files = append(files, file{url: f.URL, source: f.Source, write: write})
	}
	if accent := s.catalog.Corpus.Config.Site.Accent; accent != "" {
		write := func(_ *pages.Set, w io.Writer) error { return theme.WriteAccent(w, accent) }
		files = append(files, file{url: routes.AccentStylesheet, source: "the accent color", write: write})
	}
	for _, p := range slices.Concat(s.pages.Unlisted(), s.pages.Signposts()) {
		files = append(files, pageFile(p))
	}
	return files
}

func pageFile(p pages.Page) file {
	write := func(set *pages.Set, w io.Writer) error { return set.Write(w, p) }
	return file{url: p.URL, source: p.Source, write: write}
}

func (s *Site) writeFile(f file, w io.Writer) error {
	if err := f.write(s.pages, w); err != nil {
		return fmt.Errorf("%s: %w", f.url, err)
	}
	return nil
}

// themeAssets returns the paths of the built-in files that the site needs.
func (s *Site) themeAssets() []string {
	diagrams := slices.ContainsFunc(s.catalog.Corpus.WithUnlisted(), (*corpus.Document).HasDiagram)
	return theme.Assets(diagrams)
}

func (s *Site) searchIndex() *search.Index {
	return indexer.Index(s.catalog, s.options.Synonyms)
}

// searchFiles writes the search index and its client.
func (s *Site) searchFiles(sink outdir.Sink) error {
	for _, shard := range s.searchIndex().Shards() {
		if err := sink(shardURL(shard), contentWriter(shard.Script())); err != nil {
			return err
		}
	}
	if err := sink(routes.WordsScript, contentWriter(search.WordsScript())); err != nil {
		return err
	}
	client, err := search.Client()
	if err != nil {
		return err
	}
	return sink(routes.SearchScript, contentWriter(client))
}

func shardURL(s search.Shard) string { return routes.SearchShards + s.Name + ".js" }

// collision returns an error if two files have the same path, even if only on a file system that ignores case.
func (s *Site) collision() (err error) {
	sources := make(map[string]string, len(s.files)+len(s.copied))
	claim := func(name, source string) {
		key := routes.FoldPath(name)
		if other, taken := sources[key]; taken && err == nil {
			err = fmt.Errorf("%s and %s would both be written to %s: rename one of them", other, source, name)
		}
		sources[key] = source
	}
	for _, f := range s.files {
		claim(f.url, f.source)
	}
	for _, name := range append(s.themeAssets(), ".nojekyll") {
		claim(name, "a built-in file of the site")
	}
	for _, name := range slices.Sorted(maps.Keys(s.copied)) {
		claim(name, s.copied[name])
	}
	return err
}

func contentWriter(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}
