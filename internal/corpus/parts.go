package corpus

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"atelier/internal/parse"
	"atelier/internal/source"
)

// A large corpus doesn't fit into memory. So a document of a domain is open, with all that the
// parser found, only while atelier works on it. Otherwise it is closed, and has only its
// outline. Documents outside of domains are always open.

// Whole returns the corpus that a part belongs to, or the corpus itself if it isn't a part.
//
// A part has some domains, or everything outside of domains. Its Documents, Domains,
// References, and Phases are its own. It shares everything else with the whole corpus.
func (c *Corpus) Whole() *Corpus { return c.whole }

// IsPart reports whether a corpus lacks documents of the whole one.
func (c *Corpus) IsPart() bool { return c.whole != c }

// Has reports whether a document belongs to a part.
func (c *Corpus) Has(d *Document) bool {
	_, found := slices.BinarySearchFunc(c.Documents, d, byPath)
	return found
}

func byPath(a, b *Document) int { return strings.Compare(a.Path, b.Path) }

// mayDefine reports whether a document can define a domain or the core, judging by its path.
func (c *Corpus) mayDefine(d *Document) bool {
	return c.Config.DomainOf(d.Path) != "" && c.inCollection(d.Path)
}

// partSize returns the number of bytes of text at which a part is full. Each processor gets
// a few documents.
func partSize() int64 { return int64(min(runtime.GOMAXPROCS(0), 8)) * (128 << 10) }

// inParts loads a corpus a few domains at a time, and what is outside of domains last.
func (l *Loader) inParts(ctx context.Context, c *Corpus) error {
	c.closed = &closedFacts{partSize: min(l.Limit, partSize()), forSite: l.ForSite, unregistered: map[ReferenceKind]bool{}}
	outside, err := c.defineClosed(ctx)
	if err != nil {
		return err
	}
	c.closed.violations = l.ForSite || len(c.tree.list(c.Config.Patterns())) > 0 || slices.ContainsFunc(outside, hasChecklist)
	for _, domains := range c.Parts() {
		docs := documentsOf(domains)
		err := c.open(ctx, docs, func() error {
			part := c.part(docs, domains)
			c.closed.add(part)
			l.Part(part)
			return nil
		})
		if err != nil {
			return err
		}
	}
	if err := c.recallViolations(ctx); err != nil {
		return err
	}
	c.resolve(outside)
	c.linkAntiPatterns()
	c.collect()
	l.Part(c.part(outside, nil))
	return nil
}

// hasChecklist reports whether a document has a generated block that is made from violations.
func hasChecklist(d *Document) bool {
	return slices.ContainsFunc(d.Generated, func(g *parse.Generated) bool { return strings.HasSuffix(g.Name, "checklist") })
}

// recallViolations reads the violations again if a checklist turned up inside a domain.
func (c *Corpus) recallViolations(ctx context.Context) error {
	if c.closed.violations || !slices.ContainsFunc(c.Documents, hasChecklist) {
		return nil
	}
	c.closed.violations = true
	for _, domains := range c.Parts() {
		if err := c.open(ctx, documentsOf(domains), func() error { return nil }); err != nil {
			return err
		}
	}
	return nil
}

// defineClosed finds the domains and their principles without keeping their text. It returns
// the documents outside of domains.
func (c *Corpus) defineClosed(ctx context.Context) (outside []*Document, err error) {
	paths := make([][]string, len(c.Documents))
	source.InParallel(c.Documents, func(i int, d *Document) {
		switch {
		case ctx.Err() != nil:
		case c.mayDefine(d):
			c.parse(d)
			paths[i] = d.paths()
			c.forget(d, d.Outline(false).Document)
		case c.inCollection(d.Path):
			d.Document = parse.Unseen(d.Path)
		default:
			c.parse(d)
		}
	})
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	c.findDomains()
	outside = slices.DeleteFunc(slices.Clone(c.Documents), func(d *Document) bool { return d.Domain != nil })
	source.InParallel(outside, func(_ int, d *Document) { c.parse(d) })
	if err := c.Unchanged(); err != nil {
		return nil, err
	}
	c.define(slices.Concat(paths...))
	// Rules compare the violations in a part with what anti-patterns breach.
	c.resolve(slices.DeleteFunc(slices.Clone(outside), func(d *Document) bool { return d.TablesOf(string(antiPatterns)) == nil }))
	c.linkAntiPatterns()
	return outside, nil
}

// part returns the part of a corpus that has some open documents.
func (c *Corpus) part(docs []*Document, domains []*Domain) *Corpus {
	part := *c
	part.Documents, part.Domains, part.closed = docs, domains, nil
	part.collect()
	source.InParallel(docs, func(_ int, d *Document) {
		for _, ref := range d.References {
			c.see(ref.Target)
		}
	})
	return &part
}

// Parts divides the domains into groups that can be open at the same time.
func (c *Corpus) Parts() [][]*Domain {
	return divide(c, c.Domains, func(d *Domain) []*Document { return d.Documents })
}

// divide cuts a list into pieces whose documents fill a part.
func divide[T any](c *Corpus, list []T, documents func(T) []*Document) [][]T {
	var out [][]T
	start, size := 0, int64(0)
	for i, element := range list {
		for _, d := range documents(element) {
			size += c.tree.sizes[d.Path]
		}
		if i+1 == len(list) || c.closed != nil && size >= c.closed.partSize {
			out = append(out, list[start:i+1:i+1])
			start, size = i+1, 0
		}
	}
	return out
}

func documentsOf(domains []*Domain) []*Document {
	var docs []*Document
	for _, d := range domains {
		docs = append(docs, d.Documents...)
	}
	slices.SortFunc(docs, byPath)
	return docs
}

// Closed reports whether the corpus was loaded in parts, so that its documents are closed.
func (c *Corpus) Closed() bool { return c.closed != nil }

// Open calls a function while the documents of some domains are open. If the corpus is
// [Corpus.Closed], only that function may use it in the meantime.
func (c *Corpus) Open(ctx context.Context, domains []*Domain, use func() error) error {
	return c.reopen(ctx, documentsOf(domains), use)
}

func (c *Corpus) reopen(ctx context.Context, docs []*Document, use func() error) error {
	if c.closed == nil {
		return use()
	}
	c.inverse() // made from open documents, the index would keep them in memory
	return c.open(ctx, slices.DeleteFunc(slices.Clone(docs), func(d *Document) bool { return d.Domain == nil }), use)
}

func (c *Corpus) open(ctx context.Context, docs []*Document, use func() error) error {
	source.InParallel(docs, func(_ int, d *Document) {
		c.parse(d)
		d.readTables()
		if d == d.Domain.First {
			d.Domain.readPrinciples()
		}
	})
	if err := cmp.Or(ctx.Err(), c.Unchanged()); err != nil {
		return err
	}
	c.resolve(docs)
	defer source.InParallel(docs, func(_ int, d *Document) { c.close(d) })
	return use()
}

// parse gives a document its text. If it was parsed before, the file must be the same.
func (c *Corpus) parse(d *Document) {
	d.seen.Do(func() { d.Document = c.read(d.Path) })
	if d.again != nil {
		d.File.Recall()
		d.Document, d.again = parse.File(d.File, c.Config.IDs...), nil
	}
	if d.outline == nil { // only a document that is opened again gets rendered
		d.DropTree()
	}
}

// see makes sure that a document has its outline. Most links lead to older documents, which
// have been parsed already.
func (c *Corpus) see(d *Document) {
	if c.closed == nil || d == nil {
		return
	}
	d.seen.Do(func() {
		d.Document = c.read(d.Path)
		c.forget(d, d.Outline(false).Document)
	})
}

func (c *Corpus) read(name string) *parse.Document {
	if fault := c.tree.faults[name]; fault != nil {
		return fault
	}
	data, fault := content(c.tree.fsys, name)
	if fault != nil {
		return fault
	}
	return parse.Bytes(name, data, c.Config.IDs...)
}

// A SavedError says that a document changed between two reads. Load the corpus again.
type SavedError struct{ Path string }

func (e *SavedError) Error() string {
	return fmt.Sprintf("%s changed while atelier was reading it; run the command again", e.Path)
}

// Unchanged returns a [SavedError] if a document was read again and had another text. Call it
// before you show or write anything that was made from a closed corpus.
func (c *Corpus) Unchanged() error {
	if name := c.tree.changed.Load(); name != nil {
		return &SavedError{*name}
	}
	return nil
}
