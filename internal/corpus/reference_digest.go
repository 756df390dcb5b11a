package corpus

import (
	"slices"
	"strings"

	"atelier/internal/base/parallel"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// A digest is what a summary keeps of a document's resolved references, for backlinks and other
// indexes. Nothing in it may point to a block, a row, a mention, or a reference.
type digest struct {
	violations   []*Violation
	hasBlankRows bool
	applied      []*Principle
	requirements []*Entry
	annotated    []*AnnotatedSection
	links        []Link
	targets      []*Summary // the documents that it refers to
	crossed      []*Summary
	uses         []*Use
	files        []string // linked files that the site copies
	unchecked    []string // destinations that the configuration excludes from checking
}

// An AnnotatedSection is a section whose heading names a principle.
type AnnotatedSection struct {
	Document *Summary
	*parse.Heading
	principle *Principle
}

// A Link is a reference from one document to another.
type Link struct {
	From, To *Summary
	// Applies is the principle of To that the derivation header names, or nil if the link
	// is to the document.
	Applies  *Principle
	InHeader bool
}

// A Use is a place that names a register id, an anti-pattern, or a phase.
type Use struct {
	From *Summary
	Span source.Span
	// Heading is the closest heading above the place, or nil.
	Heading *parse.Heading
	InTable bool

	isRange, unregistered bool
	text                  string        // as written, or the full name of a phase
	kind                  ReferenceKind // 0 for a phase
}

// Violations returns the rows of the document's violation tables, except blank ones.
func (s *Summary) Violations() []*Violation { return s.digested().violations }

// HasBlankViolations reports whether a row of a violation table is still to be written.
func (s *Summary) HasBlankViolations() bool { return s.digested().hasBlankRows }

// Applied returns the primary principles of the document's derivation header.
func (s *Summary) Applied() []*Principle { return s.digested().applied }

// MetRequirements returns the registered requirements that the front matter lists.
func (s *Summary) MetRequirements() []*Entry { return s.digested().requirements }

// Targets returns the documents that the document refers to, each once.
func (s *Summary) Targets() []*Summary { return s.digested().targets }

// CrossingTargets returns the target of each reference to an existing document in another domain.
func (s *Summary) CrossingTargets() []*Summary { return s.digested().crossed }

func (s *Summary) digested() *digest {
	if s.digest.Load() == nil {
		s.Load()
	}
	return s.digest.Load()
}

// digestAll computes the missing digests in parallel.
func (c *Corpus) digestAll() {
	parallel.ForEach(c.ReadingOrder(), func(_ int, d *Summary) { d.digested() })
}

// ReadingOrder returns the documents of each domain in manifest order, and then all others. It is
// the fastest order to load them in, because most links lead to older documents.
func (c *Corpus) ReadingOrder() []*Summary {
	var out []*Summary
	// The rules for the principles of a domain use its other documents. The principles come one
	// domain later, so that they don't wait while another processor loads these.
	var previous []*Summary
	for _, d := range c.Domains {
		out, previous = append(append(out, d.Documents[1:]...), previous...), d.Documents[:1]
	}
	return slices.Concat(out, previous, xslices.Filter(c.Documents, func(d *Summary) bool { return d.Domain == nil }))
}

// collect concatenates one list of every digest, in path order.
func collect[T any](c *Corpus, list func(*digest) []T) []T {
	c.digestAll()
	return slices.Concat(xslices.Map(c.Documents, func(d *Summary) []T { return list(d.digested()) })...)
}

func newDigest(d *Document) *digest {
	out := &digest{}
	out.addStatements(d)
	seen := map[*Summary]bool{}
	for _, ref := range d.References {
		out.addReference(ref)
		for _, target := range []*Summary{ref.Target, ref.definingDocument()} {
			if target != nil && !seen[target] {
				out.targets, seen[target] = append(out.targets, target), true
			}
		}
	}
	for _, x := range d.Crossings() {
		if x.Target != nil {
			out.crossed = append(out.crossed, x.Target)
		}
	}
	for _, m := range d.Phases {
		out.uses = append(out.uses, newUse(d, m, d.phaseName(m)))
	}
	for _, l := range slices.Concat(d.Links, d.LinkDefs, d.HTMLLinks) {
		if d.corpus.Config.Unchecked(l.Destination) {
			out.unchecked = append(out.unchecked, l.Destination)
		}
	}
	out.links, out.crossed = slices.Clone(out.links), slices.Clone(out.crossed) // without the room that append added
	return out
}

// addStatements adds what a document says about principles and requirements.
func (g *digest) addStatements(d *Document) {
	for _, row := range d.ViolationRows {
		if row.Text != "" {
			g.violations = append(g.violations, row.Violation)
		}
	}
	g.hasBlankRows = len(g.violations) < len(d.ViolationRows)
	if d.Header != nil && d.Kind == KindDerived {
		g.applied = d.principlesOf(d.Header.Primary)
	}
	for _, s := range d.Sections {
		for _, p := range d.principlesOf(s.Principles) {
			g.annotated = append(g.annotated, &AnnotatedSection{d.Summary, s.Heading, p})
		}
	}
	for _, ref := range d.Requirements {
		g.requirements = append(g.requirements, ref.Entries...)
	}
}

// recentLinks limits the search for a duplicate link, which only saves memory.
const recentLinks = 32

func (g *digest) addReference(ref *Reference) {
	link := Link{ref.From.Summary, ref.definingDocument(), ref.Principle, ref.Role == InHeader}
	switch {
	case ref.Asset && ref.Link != nil && ref.Status == Resolved:
		g.files = append(g.files, ref.Path)
	case !ref.IsCitation(), ref.Core != nil:
	case ref.Kind == ToID, ref.Kind == ToAntiPattern:
		use := newUse(ref.From, ref.Mention, strings.Clone(ref.Text)) // a substring would keep its whole paragraph
		use.isRange = ref.Mention.RangeEnd > 0 && len(IDs(ref.Mention)) > 0
		use.kind, use.unregistered = ref.Kind, ref.unregistered()
		g.uses = append(g.uses, use)
	case link.To == nil, link.Applies != nil && !link.InHeader:
	case !slices.Contains(g.links[max(0, len(g.links)-recentLinks):], link):
		g.links = append(g.links, link)
	}
}

func newUse(d *Document, m *parse.Mention, text string) *Use {
	return &Use{From: d.Summary, Span: m.Span, Heading: parse.HeadingOf(m.Block.Section), InTable: m.Block.Table != nil, text: text}
}

// names returns what a use names. It expands a valid range of ids.
func (u *Use) names() []string {
	if m := parse.ID(u.text); u.isRange && m != nil {
		return IDs(m)
	}
	return []string{u.text}
}
