package corpus

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// page tries to resolve a link as a page URL. The URL may be relative to the document's folder or
// to its page ("a/b/" for "a/b.md").
func (r *resolver) page(ref *Reference, name string) bool {
	if !isDocument(name) && r.toPage(ref, r.fullPath(name)) {
		return true
	}
	if r.c.HoldsDomains() || strings.HasPrefix(name, "/") {
		return false
	}
	full, found := path.Join(strings.TrimSuffix(r.d.Path, ".md"), name), *ref
	if r.linkTarget(&found, full); found.Status == Resolved {
		*ref = found
		return true
	}
	return !isDocument(name) && r.toPage(ref, full)
}

func (r *resolver) toPage(ref *Reference, address string) bool {
	d := r.c.pageAt(address)
	if d != nil {
		*ref = Reference{Status: Resolved, Target: d, Path: d.Path, Domain: d.Domain, Page: true}
	}
	return d != nil
}

// isOtherPage reports whether another site generator may serve a different page at "/guide" or
// "./".
func isOtherPage(name string) bool {
	return strings.HasPrefix(name, "/") && !isDocument(name) || name != "" && strings.Trim(name, "./") == ""
}

// endings lists known file extensions. Other dots can be part of a name: "/api/system.decimal".
var endings = []string{
	".md", ".mdx", ".markdown", ".png", ".jpg", ".jpeg", ".gif", ".svg", ".webp", ".ico", ".pdf", ".txt",
	".json", ".yaml", ".yml", ".csv", ".js", ".css", ".mp4",
}

// namesFile reports whether a path has a known file extension.
func namesFile(name string) bool { return slices.Contains(endings, strings.ToLower(path.Ext(name))) }

// unchecked reports whether a link to a missing file is allowed. The configuration may list it, or
// it may be a root-relative URL in a tree without domains.
func (r *resolver) unchecked(destination, name string) bool {
	return r.c.Config.Unchecked(destination) || !r.c.HoldsDomains() && strings.HasPrefix(name, "/") && !r.fromTop(name)
}

// fromTop reports whether a root-relative path names a document under an existing top-level folder.
func (r *resolver) fromTop(name string) bool {
	first, _, below := strings.Cut(strings.TrimPrefix(name, "/"), "/")
	_, folder, _ := r.c.tree.find(first)
	return below && folder && isDocument(name)
}

// placeholder reports whether a destination has a placeholder, such as "{{ site.url }}" or
// "${base}".
func placeholder(destination string) bool {
	for _, mark := range []string{"{{", "{%", "${", "<%", "%s"} {
		if strings.Contains(destination, mark) {
			return true
		}
	}
	return strings.HasPrefix(destination, "$") || strings.HasPrefix(destination, "{") ||
		strings.ContainsAny(destination, "NXL") && nameToCome.MatchString(destination)
}

// nameToCome matches placeholders such as "NNNN-title.md" and "IMAGE_URL/a.png".
var nameToCome = regexp.MustCompile(`(?:^|[/_-])(?:N{3,}|X{3,})(?:[/_.-]|$)|^(?:[A-Z]+_)+(?:URL|LINK)\b`)

// ownFile converts a URL on the configured repository's default branch to a path in the tree.
func (c *Corpus) ownFile(address string) (name string, ok bool) {
	repository := strings.TrimSuffix(strings.TrimSuffix(c.Config.Site.Repository, "/"), ".git")
	rest, below := strings.CutPrefix(address, repository+"/")
	if repository == "" || !below {
		return "", false
	}
	parts := strings.SplitN(strings.TrimPrefix(rest, "-/"), "/", 3)
	if len(parts) < 3 || parts[0] != "blob" && parts[0] != "tree" || !slices.Contains([]string{"main", "master", "HEAD"}, parts[1]) {
		return "", false
	}
	name, inside := strings.CutPrefix(pathOf(parts[2]), c.Config.Site.Folder)
	return path.Clean(name), inside && name != ""
}
