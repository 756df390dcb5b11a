package corpus

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"atelier/internal/parse"
)

// A ShortAddress is a stable short address, such as r/messaging-p4.html, of one of the
// things that it names.
type ShortAddress struct {
	Path        string
	Principle   *Principle
	Core        *Core
	AntiPattern *AntiPattern
	Entry       *Entry
}

// ShortAddresses are the short addresses below r/. Of two things with one name the first
// has it: a principle, then a core, an anti-pattern, an id.
func (c *Corpus) ShortAddresses() []ShortAddress {
	var out []ShortAddress
	taken := map[string]bool{}
	add := func(name string, s ShortAddress) {
		s.Path = "r/" + name + ".html"
		if !taken[FoldPath(s.Path)] {
			taken[FoldPath(s.Path)] = true
			out = append(out, s)
		}
	}
	for _, d := range c.Domains {
		for _, p := range d.Principles {
			if d.Principle(p.Number) == p {
				add(c.ShortKey(d)+"-"+p.Anchor(), ShortAddress{Principle: p})
			}
		}
	}
	for _, core := range c.Cores {
		if c.CoreByNumber(core.Number) == core {
			add(core.Anchor(), ShortAddress{Core: core})
		}
	}
	for _, a := range c.AntiPatterns {
		if c.AntiPattern(a.ID) == a {
			add(a.ID, ShortAddress{AntiPattern: a})
		}
	}
	for _, r := range c.Registers {
		for _, e := range r.Entries {
			if c.Entry(e.ID) == e {
				add(strings.ToLower(e.ID), ShortAddress{Entry: e})
			}
		}
	}
	return out
}

// Addresses are what is published where. Built-in pages get their addresses first, then
// documents, files, and aliases. If an address is taken, a document or file gets a similar one,
// and an alias is dropped.
type Addresses struct {
	// Indexes are the pages that gather something from all documents.
	Indexes IndexPages

	documents map[*Document]string
	files     map[string]string
	aliases   []Alias
	clashes   []AddressClash
	taken     map[string]string // what stands at a path, folded
	folders   map[string]bool   // folded
}

// An Alias is a page that leads from an old path of a document.
type Alias struct {
	Document *Document
	Path     string
}

// An AddressClash is something that does not get the address that it wants.
type AddressClash struct {
	// One of the three: a document, a file that documents show or link, an alias
	// of Document as it is written.
	Document    *Document
	File, Alias string
	Wanted      string
	// By says what has the address, and Got where the thing is published
	// instead, "" where it is not.
	By, Got string
}

// Addresses gives everything in the corpus its address.
func (c *Corpus) Addresses() *Addresses {
	t := &Addresses{Indexes: c.indexPages(), documents: map[*Document]string{}, files: map[string]string{}, taken: map[string]string{}, folders: map[string]bool{}}
	t.reserve(c)
	t.assignDocuments(c)
	for _, name := range c.linkedFiles() {
		got, by := t.place(name, "-file", "", name)
		t.files[name] = got
		if got != name {
			t.clashes = append(t.clashes, AddressClash{File: name, Wanted: name, By: by, Got: got})
		}
	}
	for _, d := range c.Documents {
		for _, text := range d.Aliases() {
			page, ok := parse.AliasPage(text)
			if !ok {
				continue // the check says so
			}
			if by := t.takenBy(page); by != "" {
				t.clashes = append(t.clashes, AddressClash{Document: d, Alias: text, Wanted: page, By: by})
				continue
			}
			t.claim(page, "an alias of "+d.Path)
			t.aliases = append(t.aliases, Alias{d, page})
		}
	}
	return t
}

// Document is the page of a document.
func (t *Addresses) Document(d *Document) string { return t.documents[d] }

// File is where a file of the corpus that documents show or link is put, "" for any
// other file.
func (t *Addresses) File(name string) string { return t.files[name] }

// Files are the files of the corpus that are put on the site, sorted.
func (t *Addresses) Files() []string { return slices.Sorted(maps.Keys(t.files)) }

// Aliases are the pages that lead from old paths.
func (t *Addresses) Aliases() []Alias { return t.aliases }

// Clashes are what does not get the address that it wants, in the order in which
// addresses are given.
func (t *Addresses) Clashes() []AddressClash { return t.clashes }

// Claimed returns all addresses in use, folded and sorted, except those of the search index.
func (t *Addresses) Claimed() []string { return slices.Sorted(maps.Keys(t.taken)) }

// reserve claims the addresses of the site's own.
func (t *Addresses) reserve(c *Corpus) {
	for page, what := range map[string]string{
		HomePage: "the home page", NotFoundPage: "the 404 page", SearchPage: "the search page", AlphabetPage: "the A–Z index", ChangesPage: "the changes page",
		LLMsFile: "a file for language models", LLMsFullFile: "a file for language models", ModelFile: "the JSON model", SiteMapFile: "the sitemap", FeedFile: "the feed",
		".nojekyll": "a file for web hosts", SiteMarker: "its marker file",
	} {
		t.claim(page, what)
	}
	for _, name := range siteAssets {
		t.claim(name, "a built-in file")
	}
	indexes := t.Indexes
	for _, page := range indexes.all {
		t.claim(page, "an index of all documents")
	}
	for _, page := range []string{indexes.Violations, indexes.Examples, indexes.Comparisons} {
		for _, d := range c.Domains {
			if page != "" {
				t.claim(c.PartPage(page, d), "a domain index")
			}
		}
	}
	for _, page := range []string{indexes.Checklists, indexes.AntiPatterns} {
		for _, d := range c.Domains {
			if page != "" {
				t.claim(c.GatheredPage(page, d), "an index of all documents")
			}
		}
	}
	if indexes.Checklists != "" {
		t.claim(MarkdownTwin(indexes.Checklists), "an index of all documents, as Markdown")
	}
	if len(c.Domains) > 0 {
		for _, page := range []string{c.MatrixPage(), c.CoveragePage()} {
			if !c.HasDocumentAt(page) {
				t.claim(page, "an index of all documents")
			}
		}
	}
	withTwin := func(page, what string) {
		t.claim(page, what)
		t.claim(MarkdownTwin(page), what+", as Markdown")
	}
	for _, d := range c.Domains {
		t.claim(d.PrintPage(), "the domain's print page")
		for _, p := range d.Principles {
			withTwin(p.Page(), "the page for "+p.Name())
		}
	}
	for _, core := range c.Cores {
		withTwin(core.Page(), "the page for "+core.ID())
	}
	for _, s := range c.ShortAddresses() {
		t.claim(s.Path, "a short link")
	}
}

func (t *Addresses) assignDocuments(c *Corpus) {
	var late []*Document
	for _, d := range c.Documents {
		page := c.wantedPage(d)
		if page == HomePage && t.taken[FoldPath(MarkdownTwin(page))] == "" {
			t.documents[d] = page // what the home page says first
			t.claim(MarkdownTwin(page), d.Path)
			continue
		}
		if t.takenBy(page) != "" || t.takenBy(MarkdownTwin(page)) != "" {
			late = append(late, d)
			continue
		}
		t.documents[d] = page
		t.claim(page, d.Path)
		t.claim(MarkdownTwin(page), d.Path)
	}
	for _, d := range late {
		page := c.wantedPage(d)
		got, by := t.place(page, "-document", MarkdownTwin(page), d.Path)
		t.documents[d] = got
		t.clashes = append(t.clashes, AddressClash{Document: d, Wanted: page, By: by, Got: got})
	}
}

// place claims a path for something, or the first free one beside it, and its twin
// where it has one. It says what has the path that was wanted.
func (t *Addresses) place(wanted, suffix, twin, what string) (got, by string) {
	free := func(name string) bool {
		return t.takenBy(name) == "" && (twin == "" || t.takenBy(MarkdownTwin(name)) == "")
	}
	extension := path.Ext(wanted)
	got, by = wanted, cmp.Or(t.takenBy(wanted), t.takenBy(twin))
	if t.blockedBy(FoldPath(path.Dir(wanted))) != "" { // no other name in this folder is free
		wanted = strings.ReplaceAll(wanted, "/", "-")
	}
	for n := 1; !free(got); n++ {
		got = strings.TrimSuffix(wanted, extension) + suffix + extension
		if n > 1 {
			got = fmt.Sprintf("%s%s-%d%s", strings.TrimSuffix(wanted, extension), suffix, n, extension)
		}
	}
	t.claim(got, what)
	if twin != "" {
		t.claim(MarkdownTwin(got), what)
	}
	return got, by
}

// claim records the owner of a path.
func (t *Addresses) claim(name, what string) {
	name = FoldPath(name)
	t.taken[name] = what
	for dir := path.Dir(name); dir != "." && !t.folders[dir]; dir = path.Dir(dir) {
		t.folders[dir] = true
	}
}

// takenBy says what keeps a file from having a path, or returns "".
func (t *Addresses) takenBy(name string) string {
	switch name = FoldPath(name); {
	case name == "":
		return ""
	case t.folders[name]:
		return "a folder"
	}
	return t.blockedBy(name)
}

// blockedBy says what keeps a folder from having a folded path, or returns "".
func (t *Addresses) blockedBy(folder string) string {
	for at := folder; at != "."; at = path.Dir(at) {
		if at+"/" == SearchShards {
			return "the search index"
		}
		if what := t.taken[at]; what != "" {
			return what
		}
	}
	return ""
}
