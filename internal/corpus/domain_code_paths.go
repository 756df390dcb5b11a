package corpus

import (
	"io/fs"
	"regexp"
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
)

// listedGlob matches an element of "*.go, *.{js,ts}".
var listedGlob = regexp.MustCompile(`(?:\{[^{}]*\}|[^,\s])(?:\{[^{}]*\}|[^,])*`)

// DeclaredPaths returns the globs under "paths" in the front matter, including invalid ones.
func (d *Document) DeclaredPaths() (globs []string) {
	for _, list := range d.Front.Paths {
		globs = append(globs, listedGlob.FindAllString(list.Text, -1)...)
	}
	return xslices.Map(globs, config.CodeGlob)
}

// CodePaths returns the valid globs in the front matter, or else the patterns of the document's language, or nil.
func (d *Document) CodePaths() []string {
	globs := xslices.Filter(d.DeclaredPaths(), func(glob string) bool { return config.GlobProblem(glob) == "" })
	if l := d.corpus.LanguageOf(d); l != nil && len(globs) == 0 {
		return l.Patterns
	}
	return globs
}

// Scope returns the globs of the code that a domain applies to. Without any, it applies to all source files.
// The setting "paths" takes precedence over [Document.CodePaths]. See also [Domain.IsForAllCode].
func (c *Corpus) Scope(d *Domain) []string {
	if globs := c.ConfiguredPaths(d); len(globs) > 0 {
		return globs
	}
	return d.First.CodePaths()
}

// IsForAllCode reports whether a domain isn't a language, and has no paths of its own. The checklist for a change
// applies such a domain to all source files, even if the setting "paths" gives it a [Corpus.Scope].
func (d *Domain) IsForAllCode() bool {
	return d.First.corpus.LanguageOf(d.First) == nil && len(d.First.CodePaths()) == 0
}

// ConfiguredPaths returns the globs that the setting "paths" maps to a domain.
func (c *Corpus) ConfiguredPaths(d *Domain) (globs []string) {
	isDomain := func(n config.LocatedName) bool { return c.DomainByName(n.Name) == d }
	for _, mapping := range c.Config.CodePaths {
		if slices.ContainsFunc(mapping.Domains, isDomain) {
			globs = append(globs, mapping.Glob)
		}
	}
	return globs
}

// FS returns the root that the corpus was loaded from, for files that aren't documents.
func (c *Corpus) FS() fs.FS { return c.tree.FS() }
