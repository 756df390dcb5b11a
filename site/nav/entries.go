package nav

import (
	"path"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// isWildcard reports whether an entry stands for the rest of a folder, as "guides/*" does.
func isWildcard(e config.NavEntry) bool { return path.Base(e.Target) == "*" }

func isWebURL(target string) bool {
	return strings.HasPrefix(target, "https://") || strings.HasPrefix(target, "http://")
}

// DeadEntries returns the entries of site.nav that lead to no page.
func DeadEntries(c *corpus.Corpus) []config.NavEntry {
	folders := folderContents(c.Published().Documents)
	return xslices.Filter(config.NavLinks(c.Config.Site.Nav), func(e config.NavEntry) bool {
		name := Path(e)
		return name != "" && publishedDocument(c, name) == nil && folders[name] == nil
	})
}

func publishedDocument(c *corpus.Corpus, name string) *corpus.Document {
	if d := c.Document(name); d != nil && d.Published() {
		return d
	}
	return nil
}

// folderContents maps each folder to the paths of its documents and of its subfolders with documents.
func folderContents(documents []*corpus.Document) map[string][]string {
	contents := map[string][]string{}
	for _, d := range documents {
		for name := d.Path; name != "."; name = path.Dir(name) {
			folder := path.Dir(name)
			contents[folder] = append(contents[folder], name)
			if len(contents[folder]) > 1 {
				break // the folders above are already listed
			}
		}
	}
	return contents
}

// Path returns the file or folder that an entry of site.nav names, relative to the corpus root. It may not exist.
// Path returns "" for a URL and for an entry without a target.
func Path(e config.NavEntry) string {
	target, _, _ := strings.Cut(e.Target, "#")
	switch {
	case target == "" || isWebURL(target):
		return ""
	case isWildcard(e):
		target = path.Dir(target)
	}
	return path.Join(".", target)
}

// Retarget returns the target of an entry whose file or folder moves.
func Retarget(e config.NavEntry, newPath string) string {
	switch _, fragment, hasFragment := strings.Cut(e.Target, "#"); {
	case hasFragment:
		return newPath + "#" + fragment
	case isWildcard(e):
		return newPath + "/*"
	case strings.HasSuffix(e.Target, "/"):
		return newPath + "/"
	}
	return newPath
}
