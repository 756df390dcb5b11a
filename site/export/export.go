// Package export writes the files of a site that programs read: Markdown versions of the pages, llms.txt, the model
// as JSON, and the sitemap.
package export

import (
	"io"
	"slices"

	"atelier/site/catalog"
	"atelier/site/routes"
)

// A File is an export that can be written.
type File struct {
	// URL is the path from the root of the site.
	URL string
	// Source describes the file in messages.
	Source string
	// Write generates the content. It is safe for concurrent use.
	Write func(io.Writer) error
}

// An exporter writes the exports of one site.
type exporter struct {
	*catalog.Catalog
	optional []string
}

// Files lists the exports of a site. pages has the URLs for the sitemap. optional names the large files that the site
// wants: [routes.ModelFile] and [routes.LLMsFullFile].
func Files(c *catalog.Catalog, pages, optional []string) []File {
	s := &exporter{Catalog: c, optional: optional}
	files := s.markdownCopies()
	add := func(wanted bool, url, source string, write func(io.Writer) error) {
		if wanted {
			files = append(files, File{URL: url, Source: source, Write: write})
		}
	}
	add(true, routes.LLMsFile, "the index for language models", s.llms)
	add(s.exports(routes.LLMsFullFile), routes.LLMsFullFile, "all documents in one file", s.llmsFull)
	add(s.exports(routes.ModelFile), routes.ModelFile, "the model", s.model)
	add(c.URL != "", routes.SiteMapFile, "the sitemap", func(w io.Writer) error { return s.sitemap(pages, w) })
	return files
}

// exports reports whether the site has an optional file.
func (s *exporter) exports(name string) bool { return slices.Contains(s.optional, name) }
