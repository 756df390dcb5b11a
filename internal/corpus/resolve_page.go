package corpus

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// page resolves a link that names no file as the address of a page. The address is relative to
// the folder of the document, or to the address of its own page: "a/b/" for "a/b.md".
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

// isOtherPage reports whether the site of a tree may have another page at an address than
// that of the folder in the tree: "/guide", "./".
func isOtherPage(name string) bool {
	return strings.HasPrefix(name, "/") && !isDocument(name) || name != "" && strings.Trim(name, "./") == ""
}

// endings are those of file names. In an address from the root any other dot is
// part of a name, as in "/api/system.decimal".
var endings = []string{
	".md", ".mdx", ".markdown", ".png", ".jpg", ".jpeg", ".gif", ".svg", ".webp", ".ico", ".pdf", ".txt",
	".json", ".yaml", ".yml", ".csv", ".js", ".css", ".mp4",
}

// namesFile reports whether a path ends like that of a file.
func namesFile(name string) bool { return slices.Contains(endings, strings.ToLower(path.Ext(name))) }

// unchecked reports whether a link that leads to nothing in the tree is right all the same. It
// must be listed in the configuration, or an address of the site of a tree without domains.
func (r *resolver) unchecked(destination, name string) bool {
	return r.c.Config.Unchecked(destination) || !r.c.HoldsDomains() && strings.HasPrefix(name, "/") && !r.fromTop(name)
}

// fromTop reports whether a path from the root is that of a document in a folder of the tree.
func (r *resolver) fromTop(name string) bool {
	first, _, below := strings.Cut(strings.TrimPrefix(name, "/"), "/")
	_, folder, _ := r.c.tree.find(first)
	return below && folder && isDocument(name)
}

// placeholder reports whether a destination holds a part that a program fills in
// before the page is made: "{{ site.url }}/a", "${base}/a", "%s".
func placeholder(destination string) bool {
	for _, mark := range []string{"{{", "{%", "${", "<%", "%s"} {
		if strings.Contains(destination, mark) {
			return true
		}
	}
	return strings.HasPrefix(destination, "$") || strings.HasPrefix(destination, "{") ||
		strings.ContainsAny(destination, "NXL") && nameToCome.MatchString(destination)
}

// nameToCome is what people or programs replace: "NNNN-title.md" and "IMAGE_URL/a.png".
var nameToCome = regexp.MustCompile(`(?:^|[/_-])(?:N{3,}|X{3,})(?:[/_.-]|$)|^(?:[A-Z]+_)+(?:URL|LINK)\b`)

// ownFile is the path of the file of the tree that an address on the web names: one
// of the default branch below the repository that the configuration gives.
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
