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

// Only its site generator knows how a tree without domains is published. Pages can have
// other addresses than their files, and headings other anchors. But generators keep the
// letters of a name. So a link is certainly wrong only if nothing in the tree has the
// letters of the name that it asks for.

// withoutEnding is a name without the ending of a file, and without its language: "setup"
// for "setup.pt-BR.md".
func withoutEnding(name string) string {
	if ending := path.Ext(name); namesFile(name) || ending == ".html" {
		name = strings.TrimSuffix(name, ending)
	}
	return language.ReplaceAllString(name, "")
}

// language is a language at the end of a name.
var language = regexp.MustCompile(`\.[a-z]{2}(?:[-_][A-Za-z]{2,4})?$`)

// nameOf is the name that a path asks for: its last part without the ending, or the folder
// of an index.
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

// namesInTree are those of all files and folders, and what the front matter of documents
// says, since it can name a page.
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

// frontValues are the texts in the front matter of a document.
func frontValues(d *Document) []string {
	var out []string
	for _, value := range d.Front.Values {
		out = append(out, yamlStrings(value)...)
	}
	slices.Sort(out) // maps have no order
	return out
}

// mayPublish reports whether the site of a tree without domains may have what a link
// asks for, though the tree has no such file. A document can be in any other folder, and
// images move with their folder. A site can also have pages of which the tree shows
// nothing, so there only a typo is certain.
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

// withFolder is a file with the folder that it is in, or "".
func withFolder(name string) string {
	folder := path.Base(path.Dir(name))
	if strings.Trim(folder, "./") == "" {
		return ""
	}
	return folder + "/" + path.Base(name)
}

// elementID is the id of an element in HTML, or in a list of attributes: "{ .wide #limits }".
var elementID = regexp.MustCompile(`\b(?:id|name)=["'{]*([^"'\s{}>]+)|\{[^{}\n]*#([^\s{}]+)[^{}\n]*\}`)

// including is a line that puts other text into the page.
var including = regexp.MustCompile(`(?m)^\s*(?:import\s.*['"][^'"]+\.mdx?['"]|;?-+8<-+|\{%|\{\{[<%]?\s*#?(?:include|readfile|import)|<!--\s*@include|::: +\w|#.*\{\{)`)

// attributes are those at the end of a heading, "{ #limits .wide }".
var attributes = regexp.MustCompile(`\{[^{}]*\}\s*$`)

// marks are what a site may make anchors of in the page of a document: its headings, lines,
// titles, and ids.
type marks struct {
	letterSet
	// open says that the page also has text from elsewhere.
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

// isPart reports whether a document is a part of other pages, as the underscore in
// "_includes/options.md" and "_options.md" says.
func isPart(name string) bool {
	folder, file := path.Split(name)
	return strings.HasPrefix(path.Base(folder), "_") || strings.HasPrefix(file, "_") && file != "_index.md"
}

// numberOfEqual is what generators add to the anchor of a heading that exists twice.
var numberOfEqual = regexp.MustCompile(`[-_]\d+$`)

// anchor is the anchor here of what a fragment means on the site of the document.
func (m marks) anchor(fragment string) (anchor string, found bool) {
	if anchor, found = m.known[lettersOf(fragment)]; !found {
		anchor, found = m.known[lettersOf(numberOfEqual.ReplaceAllString(fragment, ""))]
	}
	return anchor, found
}

// mayAdd reports whether the site may give the page an anchor of which the document shows
// nothing. No heading makes an anchor with a dot.
func (m marks) mayAdd(fragment string, left *guesses) bool {
	return (m.open || strings.ContainsAny(fragment, ".:+/=")) && !m.misspelled(fragment, left)
}

// pageAt is the document whose page has an address, given as a path in the tree:
// "a/b", "a/b/", "a/b.html" and "a/b/index.html" are pages of "a/b.md".
func (c *Corpus) pageAt(address string) *Document {
	name := strings.TrimSuffix(address, ".html")
	if path.Base(name) == "index" {
		name = path.Dir(name)
	}
	return cmp.Or(c.byPath[name+".md"], c.indexOf(name))
}

// unreadSources are the sources of pages that are no documents here, each parsed once.
type unreadSources struct {
	sync.Mutex
	documents map[string]*Document
}

// sourceOf is the source of a page that isn't a document here, such as "guide.mdx", parsed for
// its anchors, or nil.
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
