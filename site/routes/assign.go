package routes

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A Table records where everything is published. Built-in pages choose first, followed by
// documents, files, and aliases. On a clash, a document or file is renamed and an alias is dropped.
type Table struct {
	Indexes IndexPages

	documents     map[*corpus.Document]string
	files         map[string]string
	aliases       []Alias
	pages         []string // the claimed HTML files
	formerPages   []FormerPage
	formerAnchors map[corpus.Name][]string
	clashes       []Clash
	taken         map[string]string // folded path -> description of its owner
	folders       map[string]bool   // folded
}

// An Alias is a redirect from an old path of a document.
type Alias struct {
	Document *corpus.Document
	Path     string
}

// A Clash is a document, file, or alias whose URL is already taken.
type Clash struct {
	// Document is set for a document and for its Alias. File is set for a linked file.
	Document    *corpus.Document
	File, Alias string
	Wanted      string
	// By describes the owner of the URL. Got is the URL used instead, or "".
	By, Got string
}

// Assign assigns a URL to everything in the corpus.
func Assign(c *corpus.Corpus) *Table {
	c = c.Published()
	t := &Table{
		Indexes:   indexPages(c),
		documents: map[*corpus.Document]string{},
		files:     map[string]string{},
		taken:     map[string]string{},
		folders:   map[string]bool{},
	}
	t.reserve(c)
	t.assignDocuments(c)
	t.assignSiteFiles(c)
	for _, name := range c.LinkedFiles() {
		if t.files[name] != "" {
			continue
		}
		got, by := t.claimFree(name, "-file", "", name)
		t.files[name] = got
		if got != name {
			t.clashes = append(t.clashes, Clash{File: name, Wanted: name, By: by, Got: got})
		}
	}
	for _, d := range c.WithUnlisted() {
		for _, alias := range d.Front.Aliases {
			page, ok := parse.AliasPage(alias.Text)
			if !ok {
				continue // a rule reports this, or it is a URL of another site
			}
			if by := t.takenBy(page); by != "" {
				t.clashes = append(t.clashes, Clash{Document: d, Alias: alias.Text, Wanted: page, By: by})
				continue
			}
			t.claim(page, "an alias of "+d.Path)
			t.aliases = append(t.aliases, Alias{d, page})
		}
	}
	t.assignFormerPages(c)
	return t
}

// Document returns the page of a document.
func (t *Table) Document(d *corpus.Document) string { return t.documents[d] }

// File returns the URL of a linked file, or "" if the file isn't published.
func (t *Table) File(name string) string { return t.files[name] }

// Files returns the sorted paths of the linked files that are published.
func (t *Table) Files() []string { return slices.Sorted(maps.Keys(t.files)) }

// Aliases returns the redirects from old paths.
func (t *Table) Aliases() []Alias { return t.aliases }

// Clashes returns the URL clashes in the order in which they occurred.
func (t *Table) Clashes() []Clash { return t.clashes }

// Claimed returns all URLs in use, folded and sorted, except those of the search index.
func (t *Table) Claimed() []string { return slices.Sorted(maps.Keys(t.taken)) }

// reserve claims the URLs of the built-in pages and files.
func (t *Table) reserve(c *corpus.Corpus) {
	for page, what := range map[string]string{
		HomePage:     "the home page",
		NotFoundPage: "the 404 page",
		SearchPage:   "the search page",
		LLMsFile:     "a file for language models",
		LLMsFullFile: "a file for language models",
		ModelFile:    "the JSON model",
		SiteMapFile:  "the sitemap",
		".nojekyll":  "a file for web hosts",
		SiteMarker:   "its marker file",
	} {
		t.claim(page, what)
	}
	for _, name := range siteAssets {
		t.claim(name, "a built-in file")
	}
	if c.Config.Site.Accent != "" {
		t.claim(AccentStylesheet, "a built-in file")
	}
	if page := t.Indexes.Domains; page != "" {
		t.claim(page, "an index of all documents")
	}
	if page := t.Indexes.Checklists; page != "" {
		t.claim(page, "an index of all documents")
		t.claim(MarkdownURL(page), "an index of all documents, as Markdown")
		for _, d := range c.Domains {
			t.claim(IndexPageFor(c, page, d), "an index of all documents")
		}
	}
	if len(c.Domains) > 0 {
		for _, page := range []string{MatrixPage(c), CoveragePage(c)} {
			if !HasDocumentAt(c, page) {
				t.claim(page, "an index of all documents")
			}
		}
	}
	withMarkdown := func(page, what string) {
		t.claim(page, what)
		t.claim(MarkdownURL(page), what+", as Markdown")
	}
	for _, d := range c.Domains {
		t.claim(PrintPage(d), "the domain's print page")
		for _, p := range d.Principles {
			withMarkdown(PrinciplePage(p), "the page for "+p.Name())
		}
	}
	for _, core := range c.Cores {
		withMarkdown(CorePage(core), "the page for "+core.ID())
	}
}

func (t *Table) assignDocuments(c *corpus.Corpus) {
	var late []*corpus.Document
	for _, d := range c.Documents {
		page := wantedPage(c, d)
		if page == HomePage && t.taken[FoldPath(MarkdownURL(page))] == "" {
			t.documents[d] = page // shown at the top of the home page
			t.claim(MarkdownURL(page), d.Path)
			continue
		}
		if t.takenBy(page) != "" || t.takenBy(MarkdownURL(page)) != "" {
			late = append(late, d)
			continue
		}
		t.documents[d] = page
		t.claim(page, d.Path)
		t.claim(MarkdownURL(page), d.Path)
	}
	for _, d := range late {
		page := wantedPage(c, d)
		got, by := t.claimFree(page, "-document", MarkdownURL(page), d.Path)
		t.documents[d] = got
		t.clashes = append(t.clashes, Clash{Document: d, Wanted: page, By: by, Got: got})
	}
	for _, d := range c.Unlisted {
		t.documents[d], _ = t.claimFree(wantedPage(c, d), "-document", "", d.Path)
	}
}

// claimFree claims the wanted path or the first free variant, along with its Markdown copy. It also
// returns the previous owner of the wanted path.
func (t *Table) claimFree(wanted, suffix, markdown, what string) (got, by string) {
	free := func(name string) bool {
		return t.takenBy(name) == "" && (markdown == "" || t.takenBy(MarkdownURL(name)) == "")
	}
	extension := path.Ext(wanted)
	got = wanted
	by = cmp.Or(t.takenBy(wanted), t.takenBy(markdown))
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
	if markdown != "" {
		t.claim(MarkdownURL(got), what)
	}
	return got, by
}

func (t *Table) claim(name, what string) {
	if path.Ext(name) == ".html" {
		t.pages = append(t.pages, name)
	}
	name = FoldPath(name)
	t.taken[name] = what
	for dir := path.Dir(name); dir != "." && !t.folders[dir]; dir = path.Dir(dir) {
		t.folders[dir] = true
	}
}

// takenBy returns the owner of a file path, or "" if the path is free.
func (t *Table) takenBy(name string) string {
	switch name = FoldPath(name); {
	case name == "":
		return ""
	case t.folders[name]:
		return "a folder"
	}
	return t.blockedBy(name)
}

// blockedBy returns the owner of a folded path or of one of its parents, or "".
func (t *Table) blockedBy(folder string) string {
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

// assignSiteFiles gives URLs to the files from the settings. Two files work only in the root of a site.
func (t *Table) assignSiteFiles(c *corpus.Corpus) {
	for _, name := range c.SiteFiles() {
		wanted := name
		if base := path.Base(name); base == corpus.CNAMEFile || base == "robots.txt" {
			wanted = base
		}
		if t.files[name] == "" {
			t.files[name], _ = t.claimFree(wanted, "-file", "", name)
		}
	}
}

// Markdown returns the URL of a document's Markdown copy.
func (t *Table) Markdown(d *corpus.Document) string { return MarkdownURL(t.documents[d]) }
