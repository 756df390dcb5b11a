// Package nav arranges documents in one navigation tree, in their authors' order.
package nav

import (
	"cmp"
	"path"
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/site/routes"
)

// A Node is a page, a section, a section with its own page, or a link to another site.
type Node struct {
	// Label is the text of the entry. If it is empty, use the title of the Document.
	Label    string
	Document *corpus.Document
	// URL is set only for a link to another site.
	URL      string
	Parent   *Node
	Children []*Node
	// Previous and Next are the neighboring nodes with a document, in reading order, or nil.
	Previous, Next *Node
}

// First returns the node, or its first descendant if it is a section without a page.
func (n *Node) First() *Node {
	for n.Document == nil && len(n.Children) > 0 {
		isLocal := func(child *Node) bool { return child.URL == "" }
		n = n.Children[max(0, slices.IndexFunc(n.Children, isLocal))]
	}
	return n
}

// Pages returns the node and its descendants in reading order, except those without a document.
func (n *Node) Pages() (pages []*Node) {
	if n.Document != nil {
		pages = append(pages, n)
	}
	for _, child := range n.Children {
		pages = append(pages, child.Pages()...)
	}
	return pages
}

// A Tree has one node for each published document outside of domains, and for each other document that
// site.nav names. It is immutable.
type Tree struct {
	// Root has the document of the home page, unless site.nav places it.
	Root  *Node
	nodes map[*corpus.Document]*Node
}

// Node returns the node of a document, or nil.
func (t *Tree) Node(d *corpus.Document) *Node { return t.nodes[d] }

type builder struct {
	corpus   *corpus.Corpus
	routes   *routes.Table
	nodes    map[*corpus.Document]*Node
	contents map[string][]string // of the folders that aren't placed yet
	listed   map[string]bool     // the paths that site.nav names, which their folders leave out
}

// Build returns the tree of a corpus. Its top level is the setting site.nav, or else the content of the root.
// The documents that the setting leaves out follow in one section.
func Build(c *corpus.Corpus, urls *routes.Table) *Tree {
	documents := xslices.Filter(c.Documents, func(d *corpus.Document) bool {
		return d.Domain == nil && d.Published()
	})
	b := &builder{
		corpus: c, routes: urls, contents: folderContents(documents),
		nodes: map[*corpus.Document]*Node{}, listed: map[string]bool{},
	}
	for _, e := range config.NavLinks(c.Config.Site.Nav) {
		b.listed[Path(e)] = true
	}
	var home *corpus.Document
	isHome := func(d *corpus.Document) bool { return urls.Document(d) == routes.HomePage }
	if i := slices.IndexFunc(documents, isHome); i >= 0 {
		home = documents[i]
	}
	root := &Node{Children: b.placeEntries(c.Config.Site.Nav)}
	b.attach(root, home)
	if len(root.Children) == 0 {
		root.Children = b.placeRest(".")
	}
	linkNeighbors(root)
	if rest := b.placeRest("."); len(rest) > 0 {
		other := &Node{Label: "Other pages", Children: rest}
		linkNeighbors(other)
		root.Children = append(root.Children, other)
	}
	linkParents(root)
	return &Tree{Root: root, nodes: b.nodes}
}

func linkNeighbors(section *Node) {
	pages := section.Pages()
	for i := 1; i < len(pages); i++ {
		pages[i-1].Next = pages[i]
		pages[i].Previous = pages[i-1]
	}
}

func linkParents(n *Node) {
	for _, child := range n.Children {
		child.Parent = n
		linkParents(child)
	}
}

// attach gives a document to a node, unless the document is nil or already has a node.
func (b *builder) attach(n *Node, d *corpus.Document) {
	if d != nil && b.nodes[d] == nil {
		n.Document = d
		b.nodes[d] = n
	}
}

// appendNode skips a node that leads nowhere.
func appendNode(nodes []*Node, n *Node) []*Node {
	if n.Document == nil && n.URL == "" && len(n.Children) == 0 {
		return nodes
	}
	return append(nodes, n)
}

func (b *builder) placeEntries(entries []config.NavEntry) (nodes []*Node) {
	for _, e := range entries {
		n := &Node{Label: e.Title}
		name := Path(e)
		switch {
		case isWebURL(e.Target):
			n.Label = cmp.Or(e.Title, e.Target)
			n.URL = e.Target
		case isWildcard(e) && e.Title == "":
			nodes = append(nodes, b.placeRest(name)...)
		case b.contents[name] != nil:
			n = b.placeFolder(name)
			n.Label = cmp.Or(e.Title, n.Label)
		case name == "" && b.startsWithIndex(e):
			b.attach(n, b.corpus.Document(Path(e.Children[0])))
		default:
			b.attach(n, publishedDocument(b.corpus, name))
		}
		n.Children = append(n.Children, b.placeEntries(e.Children)...)
		if n.Document == nil {
			n.Label = cmp.Or(n.Label, "Untitled")
		}
		nodes = appendNode(nodes, n)
	}
	return nodes
}

// startsWithIndex reports whether the first entry of a section is the index of a folder and has no title.
func (b *builder) startsWithIndex(section config.NavEntry) bool {
	return len(section.Children) > 0 && section.Children[0].Title == "" && b.isIndex(Path(section.Children[0]))
}

func (b *builder) isIndex(name string) bool {
	return path.Base(b.routes.Document(b.corpus.Document(name))) == routes.HomePage
}

// indexOf returns the page of a folder: its index or README, or else the document next to it with the same name.
// A language without principles of its own opens at its first-principles.md, like a domain.
func (b *builder) indexOf(folder string) *corpus.Document {
	if d := publishedDocument(b.corpus, config.PrinciplesOf(folder)); d != nil && d.Kind == corpus.KindGuide {
		return d
	}
	if i := slices.IndexFunc(b.contents[folder], b.isIndex); i >= 0 {
		return b.corpus.Document(b.contents[folder][i])
	}
	return publishedDocument(b.corpus, folder+".md")
}

func (b *builder) placeFolder(folder string) *Node {
	n := &Node{}
	if index := b.indexOf(folder); index != nil && !b.listed[index.Path] {
		b.attach(n, index)
	}
	listed := b.indexOrder(folder)
	n.Children = groupByHeading(b.placeRest(folder), listed)
	namesake := publishedDocument(b.corpus, folder+".md")
	if namesake != nil && namesake.Kind == corpus.KindGuide && !b.listed[namesake.Path] {
		child := &Node{Label: namesake.Title} // otherwise, languages/go.md would be a second "Go" next to the folder
		b.attach(child, namesake)
		n.Children = appendNode(n.Children, child)
	}
	name := NameTitle(path.Base(folder))
	if n.Document == nil || (len(n.Children) > 0 && !namesSection(n.Document.Title, name)) {
		n.Label = name
	}
	return n
}

// placeRest returns the nodes for everything in a folder that site.nav doesn't name. A second call returns nothing.
func (b *builder) placeRest(folder string) (nodes []*Node) {
	names := b.sortedContents(folder)
	delete(b.contents, folder)
	placed := map[string]*Node{}
	for _, name := range names { // folders first, because they may take a document as their page
		if b.corpus.Document(name) == nil {
			placed[name] = b.placeFolder(name)
		}
	}
	for _, name := range names {
		n := cmp.Or(placed[name], &Node{})
		b.attach(n, b.corpus.Document(name))
		nodes = appendNode(nodes, n)
	}
	return b.nestGuides(folder, nodes)
}

// nestGuides puts the guides that are next to their language below it, as languages/go-types.md below languages/go.md.
// If the language's own page isn't among the nodes, a section takes its place.
func (b *builder) nestGuides(folder string, nodes []*Node) (top []*Node) {
	parents := map[*corpus.Language]*Node{}
	languageOf := func(n *Node) *corpus.Language {
		if d := n.First().Document; d != nil && b.corpus.CollectionOf(d) == folder {
			return b.corpus.LanguageOf(d)
		}
		return nil
	}
	for _, n := range nodes {
		if l := languageOf(n); l != nil && parents[l] == nil && b.corpus.GuideName(n.First().Document) == l.Name {
			parents[l] = n
		}
	}
	for _, n := range nodes {
		l := languageOf(n)
		if l == nil || parents[l] == n {
			top = append(top, n)
			continue
		}
		if parents[l] == nil {
			parents[l] = &Node{Label: l.Title}
			top = append(top, parents[l])
		}
		parents[l].Children = append(parents[l].Children, n)
	}
	return top
}
