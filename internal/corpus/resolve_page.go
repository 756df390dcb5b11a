package corpus

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
)

// This file resolves links as pages: it finds the source of a URL on another generator's site. A
// page is identified by its route, which is its URL path appended to the content folder.

// pageTarget resolves a path that isn't a file in the repository, and reports whether it succeeded.
func (r *resolver) pageTarget(ref *Reference, name string) bool {
	if r.generator.readmeAsIndex && path.Base(name) == "index.md" {
		name = path.Join(path.Dir(name), "index.html")
	}
	for _, route := range r.candidateRoutes(name) {
		if d := r.c.routes()[r.generator.routeKey(route)]; d != nil && !source.IsMarkdown(name) {
			*ref = Reference{Status: Resolved, Target: d, Path: d.Path, Domain: d.Domain, Page: true}
			return true
		}
		if !r.folderExists(path.Dir(route)) {
			continue // most routes, and each would need a lookup per extension
		}
		for _, extension := range []string{"", ".html", ".rst", ".adoc", ".ipynb", ".qmd"} {
			found := Reference{Kind: ToLink}
			file := route
			if extension != "" {
				file = strings.TrimSuffix(route, ".html") + extension
			}
			r.findTarget(&found, file)
			if found.Status == Resolved {
				*ref = found
				return true
			}
		}
	}
	return false
}

// folderExists reports whether a path is a folder, after following symbolic links.
func (r *resolver) folderExists(name string) bool {
	real, problem := r.followSymlinks(name)
	if problem != NoProblem {
		return false
	}
	exists, isDir, _ := r.c.tree.Find(real)
	return exists && isDir
}

// candidateRoutes returns what a path may mean on the site, the most likely route first.
// For example, "../b" in docs/guide/a.md is relative to the file (docs/b) or to its page (docs/guide/b).
// If docs is the content folder, "/b" is docs/b first.
func (r *resolver) candidateRoutes(name string) []string {
	g := r.generator
	var bases []string
	switch first, rest, _ := strings.Cut(name, "/"); {
	case first == "":
		bases = r.siteRoots()
	case first == "@site": // Docusaurus
		bases = []string{g.project}
		name = rest
	case first == "@": // Zola
		bases = []string{g.Content}
		name = rest
	case !source.IsMarkdown(name):
		page := g.routesOf(r.d)[0]
		bases = []string{path.Dir(r.d.Path), page}
		if page != path.Dir(r.d.Path) {
			bases = append(bases, path.Dir(page)) // the URL may lack a trailing slash
		}
	case g.filesFromRoot && first != "." && first != "..":
		bases = []string{g.Content, r.edition()}
	}
	routes := xslices.Map(bases, func(base string) string { return path.Join(base, name) })
	if source.IsMarkdown(name) {
		return routes
	}
	return append(routes, g.staticFiles(routes)...)
}

// staticFiles returns the paths from which the generator would copy a file to one of the routes.
func (g *Generator) staticFiles(routes []string) []string {
	var files []string
	for _, route := range routes {
		if url, found := strings.CutPrefix(route, g.Content+"/"); found || g.Content == "." {
			files = append(files, path.Join(g.project, "static", url), path.Join(g.project, "public", url))
		}
	}
	return files
}

// siteRoots returns the folders that a path with a leading slash may start from.
func (r *resolver) siteRoots() []string {
	g := r.generator
	return []string{
		g.Content,
		r.edition(),
		path.Dir(g.Content),
		path.Join(g.project, "static"),
		path.Join(g.project, "public"),
	}
}

// edition returns the document's top folder in the content folder, which may be a language or version.
func (r *resolver) edition() string {
	first, _, found := strings.Cut(strings.TrimPrefix(r.d.Path, r.generator.Content+"/"), "/")
	if !found {
		return r.generator.Content
	}
	return path.Join(r.generator.Content, first)
}

// beyondContent reports whether a missing path is a URL that the content folder doesn't determine.
// The web server or a plugin may provide it.
func (r *resolver) beyondContent(name string) bool {
	full := r.fullPath(name)
	switch {
	case source.IsMarkdown(name):
		return false
	case inList(r.generator.pages, path.Base(name)):
		return true
	case !path.IsAbs(name):
		inContent := r.generator.Content == "." || filetree.InFolder(full, r.generator.Content)
		return leavesRoot(full) || (!inContent && isPageURL(name))
	case isPageURL(name):
		return true
	}
	return !slices.ContainsFunc(r.siteRoots(), func(root string) bool {
		exists, _, _ := r.c.tree.Find(path.Join(root, path.Dir(name)))
		return exists && path.Dir(name) != "/"
	})
}

// isPageURL reports whether a path has the form of a page's URL, and not of a file name.
func isPageURL(name string) bool {
	extension := path.Ext(name)
	return extension == ".html" || !strings.ContainsFunc(extension, unicode.IsLetter)
}

// indexRoutes maps the routes of all pages to their documents. It reads only paths and front matter.
func (c *Corpus) indexRoutes() map[string]*Document {
	routes := map[string]*Document{}
	for _, d := range c.Documents {
		g := c.LinkGenerator(d.Path)
		if g == nil {
			continue
		}
		for _, route := range g.routesOf(d) {
			key := g.routeKey(route)
			routes[key] = cmp.Or(routes[key], d)
		}
	}
	return routes
}

// routesOf returns the routes of a document. The first is its main route.
// For example, docs/guide/a.md has the route docs/guide/a, and docs/guide/index.md has docs/guide. With
// "slug: b" in its front matter, the first file has the main route docs/guide/b, and keeps its own route too.
func (g *Generator) routesOf(d *Document) []string {
	own := source.TrimMarkdownExt(d.Path)
	folder := path.Dir(d.Path)
	if g.languageNames {
		own = languageSuffix.ReplaceAllString(own, "")
	}
	if slices.Contains(source.IndexNames, strings.ToLower(path.Base(own))) {
		own = folder
	}
	declared := func(keys ...string) (routes []string) {
		for _, key := range keys {
			for _, value := range yamlStrings(d.Front.Values[key]) {
				if path.IsAbs(value) || key == "permalink" || key == "url" {
					routes = append(routes, path.Join(g.Content, value))
				} else {
					routes = append(routes, path.Join(path.Dir(own), value))
				}
			}
		}
		return routes
	}
	chosen := declared(urlKeys...)
	byPath := []string{own, source.TrimMarkdownExt(d.Path)}
	former := declared("aliases", "redirect_from")
	return slices.Concat(chosen, byPath, former)
}

var (
	// languageSuffix matches the end of a translation's name in Hugo, as in "setup.pt-br".
	languageSuffix = regexp.MustCompile(`\.[a-z]{2}(?:-[A-Za-z]{2,4})?$`)
	// numberPrefix matches what Docusaurus removes from a name such as "01-setup".
	numberPrefix = regexp.MustCompile(`(^|/)\d+[-_. ]+(\D)`)
)

// routeKey returns the same text for all spellings of a route, such as "a", "a.html", and "a/index.html".
func (g *Generator) routeKey(route string) string {
	route = strings.TrimSuffix(route, ".html")
	if path.Base(route) == "index" {
		route = path.Dir(route)
	}
	switch {
	case g.numberPrefixes:
		return numberPrefix.ReplaceAllString(route, "$1$2")
	case g.lowercaseURLs:
		return strings.ReplaceAll(strings.ToLower(route), " ", "-")
	}
	return route
}
