package corpus

import (
	"path"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/corpus/filetree"
)

// InCollection reports whether a path belongs to a collection.
func (c *Corpus) InCollection(name string) bool { return c.inCollection(name) }

// DomainFolder returns the folder of the existing or planned domain that contains a path, or else
// the top folder within its collection. It returns "" for core and outside collections.
// For example, domains/api/v2/rest.md is in domains/api. Without a domain, both domains/new/a.md and
// domains/new.md are in domains/new.
func (c *Corpus) DomainFolder(name string) string {
	parent := name[:max(0, strings.LastIndexByte(name, '/'))]
	if d := c.byPath[name]; d != nil && d.Domain != nil && d.Domain.Path == parent {
		return d.Domain.Path
	}
	if c.Core != nil && (name == c.Core.Path || filetree.InFolder(name, c.CoreFolder())) {
		return ""
	}
	for dir := name; dir != "." && dir != "/"; dir = path.Dir(dir) {
		if c.domainPath[dir] != nil || c.plannedDomain(dir) {
			return dir
		}
	}
	for _, glob := range c.Config.Collections {
		root := filetree.CollectionRoot(glob)
		if root == "." {
			if strings.HasSuffix(name, ".md") && config.Match([]string{glob}, name) {
				return path.Dir(name)
			}
			continue
		}
		if rest, ok := strings.CutPrefix(name, root+"/"); ok {
			first, _, _ := strings.Cut(rest, "/")
			return root + "/" + strings.TrimSuffix(first, ".md")
		}
	}
	return ""
}

// SlugDomain returns the longest existing or listed domain name that starts an anti-pattern id, or
// "".
func (c *Corpus) SlugDomain(id string) string {
	return slugPrefix(id, func(name string) bool { return c.domainName[name] != nil || c.Manifest.listsDomain(name) })
}

// slugPrefix returns the longest known name that comes before a hyphen in id, or "".
func slugPrefix(id string, known func(name string) bool) string {
	for end := strings.LastIndexByte(id, '-'); end > 0; end = strings.LastIndexByte(id[:end], '-') {
		if known(id[:end]) {
			return id[:end]
		}
	}
	return ""
}
