package corpus

import (
	"path"
	"slices"
	"strings"
)

// HoldsDomains reports whether the tree is a corpus. Otherwise, another site generator publishes
// it.
func (c *Corpus) HoldsDomains() bool { return c.Core != nil || len(c.whole.Domains) > 0 }

// hasFile reports whether the tree has a file with that name in a folder that is read.
func (c *Corpus) hasFile(name string) bool {
	for _, names := range c.tree.dirs {
		if _, found := names[name]; found {
			return true
		}
	}
	return slices.ContainsFunc(c.Config.Files, func(file string) bool { return path.Base(file) == name })
}

// missed reports whether a link to an unpublished file deserves a finding. Another site generator
// may publish the folders that atelier skips, so in that case only configured exclusions count.
func (c *Corpus) missed(ref *Reference) bool {
	switch {
	case isDocument(ref.Path):
		return c.HoldsDomains() || !c.inCollection(ref.Path) || c.Config.Excluded(ref.Path)
	case !c.HoldsDomains() || ref.Kind != ToLink: // a path in a code span needs no file
		return false
	}
	return c.Config.Site.Repository == "" || c.Config.GitIgnores(ref.Path) // otherwise, the site links to the repository
}

func isDocument(name string) bool { return strings.EqualFold(path.Ext(name), ".md") }
