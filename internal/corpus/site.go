package corpus

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"atelier/internal/parse"
)

// Another site generator may change the URLs and anchors of a tree without domains, but it keeps
// the letters of each name. So a link is only certain to be broken if nothing has those letters.

// withoutEnding removes the extension and language code: "setup.pt-BR.md" becomes "setup".
func withoutEnding(name string) string {
	if ending := path.Ext(name); namesFile(name) || ending == ".html" {
		name = strings.TrimSuffix(name, ending)
	}
	return language.ReplaceAllString(name, "")
}

var language = regexp.MustCompile(`\.[a-z]{2}(?:[-_][A-Za-z]{2,4})?$`)

// nameOf returns the base name of a path without its extension, or the folder name for an index.
func nameOf(name string) string {
	name = strings.TrimRight(name, "/")
	base := withoutEnding(path.Base(name))
	switch strings.ToLower(base) {
	case "index", "_index", "readme":
		if dir := path.Dir(name); path.Base(dir) != "." && path.Base(dir) != ".." {
			return path.Base(dir)
		}
	}
	return base
}

// namesInTree collects file names, folder names, and front matter values, which can all name pages.
func (c *Corpus) namesInTree() letterSet {
	names := newLetterSet()
	add := func(name string) { names.add(name, "") }
	folders := map[string]bool{".": true}
	files := slices.Concat(slices.Collect(maps.Values(c.tree.byName()))...)
	slices.Sort(files)
	for _, file := range slices.Concat(c.Config.Files, files) {
		add(withoutEnding(path.Base(file)))
		add(withFolder(file))
		for dir := path.Dir(file); !folders[dir]; dir = path.Dir(dir) {
			folders[dir] = true
			add(path.Base(dir))
		}
	}
	for _, d := range c.Documents {
		for _, value := range frontValues(d) {
			add(nameOf(value))
		}
	}
	return names
}

// frontValues returns the strings in a document's front matter.
func frontValues(d *Document) []string {
	var out []string
	for _, value := range d.Front.Values {
		out = append(out, yamlStrings(value)...)
	}
	slices.Sort(out) // maps have no order
	return out
}

// mayPublish reports whether another site generator might publish the missing target of a link.
// Documents can move anywhere, and images move with their folder. Pages may also be generated, so
// for a page URL, only a typo is certain.
func (r *resolver) mayPublish(destination string) bool {
	name := pathOf(destination)
	if r.c.HoldsDomains() || strings.Contains(destination, "://") {
		return false
	}
	if namesFile(name) && !isDocument(name) {
		return r.c.names().has(withFolder(name))
	}
	names, name := r.c.names(), nameOf(name)
	return names.has(name) || !isDocument(pathOf(destination)) && !names.misspelled(name, &r.guesses)
}

// withFolder returns the last folder and the base name of a path, or "".
func withFolder(name string) string {
	folder := path.Base(path.Dir(name))
	if strings.Trim(folder, "./") == "" {
		return ""
	}
	return folder + "/" + path.Base(name)
}

// elementID matches an id in HTML or in an attribute list, such as "{ .wide #limits }".
var elementID = regexp.MustCompile(`\b(?:id|name)=["'{]*([^"'\s{}>]+)|\{[^{}\n]*#([^\s{}]+)[^{}\n]*\}`)

// including matches an include directive.
var including = regexp.MustCompile(`(?m)^\s*(?:import\s.*['"][^'"]+\.mdx?['"]|;?-+8<-+|\{%|\{\{[<%]?\s*#?(?:include|readfile|import)|<!--\s*@include|::: +\w|#.*\{\{)`)

// attributes matches an attribute list at the end of a heading, such as "{ #limits .wide }".
var attributes = regexp.MustCompile(`\{[^{}]*\}\s*$`)

// marks contains the headings, lines, titles, and ids that a generator might turn into anchors.
type marks struct {
	letterSet
	// open is set if the page includes text from other files.
	open bool
}

func marksOf(d *Document) marks {
	m := marks{newLetterSet(), len(d.Sections) == 0 || isPart(d.Path) || including.MatchString(d.File.Text)}
	for _, s := range d.Sections {
		m.add(attributes.ReplaceAllString(s.Text, ""), s.Anchor)
		m.add(s.Attribute(), s.Anchor)
	}
	for _, found := range elementID.FindAllStringSubmatch(d.File.Text, -1) {
		m.add(found[1]+found[2], "")
	}
	for _, value := range frontValues(d) {
		m.add(value, "")
	}
	for line := range strings.Lines(d.File.Text) {
		m.add(line, "")
	}
	return m
}

// isPart reports whether a document is a partial, such as "_includes/options.md" or "_options.md".
func isPart(name string) bool {
	folder, file := path.Split(name)
	return strings.HasPrefix(path.Base(folder), "_") || strings.HasPrefix(file, "_") && file != "_index.md"
}

// numberOfEqual matches the suffix that generators add to the anchor of a duplicate heading.
var numberOfEqual = regexp.MustCompile(`[-_]\d+$`)

// anchor translates another generator's fragment into atelier's anchor.
func (m marks) anchor(fragment string) (anchor string, found bool) {
	if anchor, found = m.known[lettersOf(fragment)]; !found {
		anchor, found = m.known[lettersOf(numberOfEqual.ReplaceAllString(fragment, ""))]
	}
	return anchor, found
}

// mayAdd reports whether a generator might add this anchor. Anchors with a dot can't come from
// headings.
func (m marks) mayAdd(fragment string, left *guesses) bool {
	return (m.open || strings.ContainsAny(fragment, ".:+/=")) && !m.misspelled(fragment, left)
}

// pageAt returns the document for a page URL: "a/b", "a/b.html", and "a/b/index.html" mean
// "a/b.md".
func (c *Corpus) pageAt(address string) *Document {
	name := strings.TrimSuffix(address, ".html")
	if path.Base(name) == "index" {
		name = path.Dir(name)
	}
	return cmp.Or(c.byPath[name+".md"], c.indexOf(name))
}

// unreadSources caches parsed MDX files.
type unreadSources struct {
	sync.Mutex
	documents map[string]*Document
}

// sourceOf parses an MDX file for its anchors. It returns nil for other files.
func (c *Corpus) sourceOf(name string) *Document {
	if path.Ext(name) != ".mdx" || c.HoldsDomains() {
		return nil
	}
	c.sources.Lock()
	defer c.sources.Unlock()
	d, known := c.sources.documents[name]
	if !known {
		if text, fault := content(c.tree.fsys, name); fault == nil {
			d = newDocument(parse.Bytes(name, text), name)
		}
		c.sources.documents[name] = d
	}
	return d
}
