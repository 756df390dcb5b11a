package config

import (
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"atelier/internal/base/source"
)

// EveryFile is the glob of all Markdown files, and the default of the setting "pages".
const EveryFile = "**/*.md"

// Documents returns the globs of every document of the corpus.
func (c *Config) Documents() []string {
	if slices.Contains(c.Pages, EveryFile) {
		return append(c.NamedDocuments(), EveryFile)
	}
	return c.NamedDocuments()
}

// NamedDocuments is like [Config.Documents], but leaves out [EveryFile] as a glob of pages.
func (c *Config) NamedDocuments() []string {
	pages := slices.DeleteFunc(slices.Clone(c.Pages), func(glob string) bool { return glob == EveryFile })
	return append(slices.Concat(c.Collections, pages), c.Manifest, c.Roadmap, c.Matrix+"/**/*.md", c.Review+"/**/*.md")
}

// IsOtherFolder reports whether a folder is read only because every Markdown file is. No setting leads into it,
// so it may contain anything, such as a separate corpus or a built site.
func (c *Config) IsOtherFolder(folder string) bool {
	if c.Plain {
		return true
	}
	leadsInto := func(glob string) bool {
		base, pattern := doublestar.SplitPattern(glob)
		isBelow := base == "." || strings.HasPrefix(folder, base+"/")
		hasFolders := strings.Contains(pattern, "/") || strings.Contains(pattern, "**")
		return strings.HasPrefix(glob+"/", folder+"/") || (isBelow && hasFolders)
	}
	return slices.Contains(c.Pages, EveryFile) && !slices.ContainsFunc(c.NamedDocuments(), leadsInto)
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
