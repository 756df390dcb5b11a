package corpus

import (
	"context"
	"slices"
	"strings"
	"sync"

	"atelier/internal/base/lru"
	"atelier/internal/base/parallel"
	"atelier/internal/config"
	"atelier/internal/filetree"
	"atelier/internal/parse"
)

// newCorpus returns the corpus of a tree before any document is parsed.
func newCorpus(t *filetree.Tree, cfg *config.Config, files []versionedFile, syntaxLimit int64) *Corpus {
	c := &Corpus{
		Config: cfg, tree: t, generators: findGenerators(t, cfg), loaded: lru.New[*Summary](syntaxLimit, (*Document).Footprint),
		byPath:     map[string]*Summary{},
		domainName: map[string]*Domain{}, domainPath: map[string]*Domain{}, named: map[string]string{}, sameName: map[string][]*Domain{},
		antiByName: map[string]string{}, paddedID: map[string]int{},
		antiByID: map[string]*AntiPattern{}, idByName: map[string]*Entry{}, prefixes: map[string]RegisterKind{},
		defining: map[*parse.Mention]*Entry{},
	}
	c.paths, c.inverse = sync.OnceValue(c.indexPaths), sync.OnceValue(c.index)
	c.repository, c.skippedAnchors = sync.OnceValue(c.listRepository), new(sync.Map)
	c.indexes, c.routes, c.anchorKeys = sync.OnceValue(c.findIndexes), sync.OnceValue(c.indexRoutes), new(sync.Map)
	for _, file := range files {
		name := file.text.Path
		d := &Summary{Path: name, File: file.text, Kind: KindPage, corpus: c, source: file.sourceFile}
		c.Documents = append(c.Documents, d)
		c.byPath[name] = d
	}
	return c
}

// readDefinitions reads everything that documents can refer to. It doesn't parse the derived
// documents of domains, which are most of a corpus.
func (c *Corpus) readDefinitions(ctx context.Context) error {
	// The manifest isn't needed yet. But it is long, and would keep the other processors waiting later.
	if err := c.parseWhere(ctx, func(d *Summary) bool { return c.Config.DomainOf(d.Path) != "" || d.Path == c.Config.Manifest }); err != nil {
		return err
	}
	c.findDomains()
	return c.readNames(ctx)
}

// readNames reads the definitions of a corpus whose domains are known.
func (c *Corpus) readNames(ctx context.Context) error {
	if err := c.parseWhere(ctx, func(d *Summary) bool { return d.Domain == nil }); err != nil {
		return err
	}
	var pinned []*Document
	for _, d := range c.Documents {
		if d.Kind == KindManifest || (d.Domain == nil && d.source.declarations().hasSchemaTable) {
			d.pinned = newDocument(d)
			pinned = append(pinned, d.pinned)
		}
	}
	c.defineNames(pinned)
	return nil
}

// resolvePinned resolves the documents that the corpus points to.
func (c *Corpus) resolvePinned() {
	pinned := c.pinnedDocuments()
	parallel.ForEach(pinned, func(_ int, d *Document) { d.resolve() })
	c.linkAntiPatterns(pinned)
}

// parseWhere reads the declarations of some documents in parallel.
func (c *Corpus) parseWhere(ctx context.Context, wanted func(*Summary) bool) error {
	parallel.ForEach(c.Documents, func(_ int, d *Summary) {
		if ctx.Err() == nil && wanted(d) {
			d.source.declarations()
		}
	})
	return ctx.Err()
}

// defineNames reads the manifest, the registers, the principles, and the names of domains.
func (c *Corpus) defineNames(pinned []*Document) {
	for _, glob := range c.Config.Documents() {
		root, _, _ := strings.Cut(filetree.CollectionRoot(glob), "/")
		if root != "." && !strings.HasSuffix(root, ".md") && !slices.Contains(c.roots, root) {
			c.roots = append(c.roots, root)
		}
	}
	if slices.Contains(c.Config.Collections, "**/*.md") {
		c.everythingIsRoot()
	}
	if c.Core != nil {
		for _, def := range c.Core.Outline().Cores {
			c.Cores = append(c.Cores, &Core{Definition: def, Document: c.Core})
			c.Core.titles = addTitle(c.Core.titles, def)
		}
	}
	c.readManifest()
	c.orderDomains()
	c.readRegisters(pinned)
	c.sortEntries()
	for _, d := range c.Domains {
		d.readPrinciples()
	}
	c.HasCores = c.usesCores()
	c.findOwners()
	if c.Manifest != nil {
		c.readFormerNames(c.Manifest.Document)
	}
	c.nameDomains()
	c.indexNames()
}

// everythingIsRoot lets any top-level folder with documents start a path reference. A path such as
// "pkg/kubelet" may belong to another project, so outside domains it only counts if it resolves.
func (c *Corpus) everythingIsRoot() {
	if !c.HasDomains() {
		c.roots = nil // review/ and matrix/ can be folders of another project
	}
	certain := func(first *Summary) {
		if root, _, below := strings.Cut(first.Path, "/"); below && !slices.Contains(c.roots, root) {
			c.roots = append(c.roots, root)
		}
	}
	for _, d := range c.Domains {
		certain(d.First)
	}
	if c.Core != nil {
		certain(c.Core)
	}
	c.folders = map[string]bool{}
	for _, d := range c.Documents {
		if root, _, below := strings.Cut(d.Path, "/"); below {
			c.folders[root] = true
		}
	}
}
