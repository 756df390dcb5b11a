package config

import (
	"path"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"atelier/internal/base/source"
)

// A LinkMode says what the links of a document may name.
type LinkMode string

// The values of the links setting.
const (
	// LinksAsFiles resolves links as GitHub does.
	LinksAsFiles LinkMode = "files"
	// LinksAsPages also accepts the pages and anchors of a site generator.
	LinksAsPages LinkMode = "pages"
)

func (r *reader) linkMode(n ast.Node) {
	text, ok := r.text(n, "links")
	if !ok {
		return
	}
	modes := []string{string(LinksAsFiles), string(LinksAsPages)}
	if !slices.Contains(modes, text) {
		r.errorf(n, "links must be “files” or “pages”, not %q%s", text, r.known.DidYouMean(text, modes))
		return
	}
	r.config.Links = LinkMode(text)
}

// MatchDocument reports whether a path is a Markdown file that one of the globs selects. A glob
// that ends in "*.md" also selects the other Markdown extensions.
func MatchDocument(globs []string, name string) bool {
	if !source.IsMarkdown(name) {
		return false
	}
	if matches := Match(globs, name); matches || path.Ext(name) == ".md" {
		return matches
	}
	anyName := slices.DeleteFunc(slices.Clone(globs), func(glob string) bool {
		return !strings.HasSuffix(glob, "*.md")
	})
	return Match(anyName, source.TrimMarkdownExt(name)+".md")
}
