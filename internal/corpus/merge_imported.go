package corpus

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"atelier/internal/base/config"
	"atelier/internal/base/lockfile"
	"atelier/internal/parse"
)

// A corpus with an import is the union of two corpora that share one tree. Each document resolves its
// references in one of the three, which is its namespace:
//
//   - Imported documents see only each other, so they mean the same in every repository.
//   - Local rules see the union.
//   - Other Markdown files see only local names, so an import doesn't change their findings.

// Imported reports whether the document is a read-only copy from another corpus.
func (d *Document) Imported() bool { return lockfile.Contains(d.Path) }

// Namespace returns the part of the corpus whose names the document can cite.
func (d *Document) Namespace() *Corpus { return d.corpus }

// Local returns the corpus without its imported documents.
func (c *Corpus) Local() *Corpus { return cmp.Or(c.local, c) }

// ImportedPart returns the corpus of only the imported documents, or nil.
func (c *Corpus) ImportedPart() *Corpus { return c.imported }

// withImport returns the union of c and the imported files. No document may be resolved yet.
func (c *Corpus) withImport(lock *lockfile.Lock, documents []*parse.Document) *Corpus {
	cfg := config.Default()
	cfg.NotCitations = lock.NotCitations
	cfg.Pages = nil
	cfg.Manifest = ""
	cfg.Roadmap = ""
	imported := newCorpus(c.tree, cfg, documents)
	imported.Import = lock
	imported.imported = imported
	imported.mountDomains()
	imported.defineNames()
	if c.Core != nil && imported.Core != nil { // a rule checks that they agree
		imported.Core.Kind = KindPage
		imported.Core = c.Core
		imported.Cores = c.Cores
	}
	maps.Copy(c.byPath, imported.byPath) // any document can link to the real path of a file
	union := c.union(imported)
	for _, d := range c.Documents {
		citesRules := d.Kind != KindPage || c.HasCores
		if d.Domain != nil || (citesRules && !c.Config.Plain) {
			d.corpus = union
		}
	}
	return union
}

// mountDomains is like [Corpus.findDomains], but takes the domains from the lock.
func (c *Corpus) mountDomains() {
	c.Core = c.byPath[lockfile.LocalPath(c.Import.Core)]
	if c.Core != nil {
		c.Core.Kind = KindCore
	}
	if d := c.byPath[lockfile.LocalPath(c.Import.FormerNames)]; d != nil {
		d.Kind = KindManifest
		c.Config.Manifest = d.Path
	}
	s := newSelection(c)
	for _, locked := range c.Import.Domains {
		if len(locked.Selectors) > 0 {
			s.mount(locked)
		} else {
			c.mountDomain(locked)
		}
	}
	s.finish()
	for _, d := range c.Domains {
		c.domainName[d.Short] = cmp.Or(c.domainName[d.Short], d)
	}
	for _, d := range c.Import.OmittedDomains {
		c.named[d.Name] = d.Path
		c.named[path.Base(d.Name)] = d.Path
	}
	c.folders = map[string]bool{}
	for name := range merged(c.Import.Files, c.Import.Omitted) {
		if root, _, below := strings.Cut(name, "/"); below {
			c.folders[root] = true
		}
	}
}

func (c *Corpus) mountDomain(locked lockfile.Domain) {
	domain := &Domain{
		Name:       locked.Name,
		Short:      path.Base(locked.Name),
		Path:       lockfile.LocalPath(locked.Path),
		Collection: locked.Collection,
		First:      c.byPath[lockfile.LocalPath(locked.Documents[0])],
		byNumber:   map[int]*Principle{},
	}
	if domain.First == nil {
		return // a rule reports the missing file
	}
	c.Domains = append(c.Domains, domain)
	c.domainPath[domain.Path] = domain
	c.domainName[domain.Name] = domain
	for _, name := range locked.Documents {
		if d := c.byPath[lockfile.LocalPath(name)]; d != nil {
			domain.add(d)
		}
	}
}

// union returns a corpus with the documents and names of both. A local name takes precedence.
// It names each field that it takes from c, so that a new field is never shared by accident.
func (c *Corpus) union(imported *Corpus) *Corpus {
	u := &Corpus{
		Config:       c.Config,
		Documents:    slices.Concat(imported.Documents, c.Documents),
		Domains:      slices.Concat(imported.Domains, c.Domains),
		Core:         c.Core,
		Cores:        c.Cores,
		HasCores:     imported.HasCores || c.HasCores,
		Matrix:       c.Matrix,
		Manifest:     c.Manifest,
		Import:       imported.Import,
		Registers:    slices.Concat(imported.Registers, c.Registers),
		AntiPatterns: slices.Concat(imported.AntiPatterns, c.AntiPatterns),
		local:        c,
		imported:     imported,
		nameIndex:    mergedNames(imported.nameIndex, c.nameIndex),
		fileIndex:    c.fileIndex,
	}
	u.inverse = sync.OnceValue(u.index)
	slices.SortFunc(u.Documents, func(a, b *Document) int { return strings.Compare(a.Path, b.Path) })
	if c.Core == nil {
		u.Core = imported.Core
		u.Cores = imported.Cores
	}
	u.indexDomainNames()
	u.indexSelected()
	for _, manifest := range []*Document{c.ManifestDocument(), imported.ManifestDocument()} {
		if manifest != nil {
			u.readFormerNames(manifest)
		}
	}
	return u
}

// mergedNames returns the names of a union, without the indexes that need the whole corpus.
func mergedNames(imported, local nameIndex) nameIndex {
	names := nameIndex{
		domainName:   merged(imported.domainName, local.domainName),
		domainPath:   merged(imported.domainPath, local.domainPath),
		named:        merged(imported.named, local.named),
		sameName:     merged(imported.sameName, local.sameName),
		folders:      merged(imported.folders, local.folders),
		antiByID:     merged(imported.antiByID, local.antiByID),
		antiPrefixes: merged(imported.antiPrefixes, local.antiPrefixes),
		antiByName:   merged(imported.antiByName, local.antiByName),
		idByName:     merged(imported.idByName, local.idByName),

		// These stay local.
		byPrefix: local.byPrefix,
		paddedID: local.paddedID,
		prefixes: local.prefixes,
		defining: local.defining,
		roots:    local.roots,
	}
	maps.DeleteFunc(names.named, func(name, _ string) bool { return names.domainName[name] != nil })
	return names
}

// merged returns a new map with the entries of both. Those of the second one win.
func merged[V any](first, second map[string]V) map[string]V {
	out := make(map[string]V, len(first)+len(second))
	maps.Copy(out, first)
	maps.Copy(out, second)
	return out
}
