package corpus

import (
	"slices"

	"atelier/internal/parse"
)

// inverse maps targets to their references. Ids and anti-patterns are keyed by name, because they
// may be undefined.
type inverse struct {
	principles   map[*Principle][]*Reference
	cores        map[*Core][]*Reference
	documents    map[*Document][]*Reference
	antiPatterns map[string][]*Reference
	ids          map[string][]*Reference
	violations   map[*Principle][]*Violation
	sections     map[*Principle][]*AnnotatedSection
}

// An AnnotatedSection is a section whose heading names a principle.
type AnnotatedSection struct {
	Document *Document
	*parse.Section
	principle *Principle
}

// isCitation reports whether a reference is neither generated nor a definition.
func (r *Reference) isCitation() bool { return !r.Generated && r.Role != Defines && !r.definesLabel }

// index builds the inverse index. References are sorted by path and offset. Violations and
// sections are in the order of the manifest.
func (c *Corpus) index() *inverse {
	v := &inverse{
		principles: map[*Principle][]*Reference{}, cores: map[*Core][]*Reference{}, documents: map[*Document][]*Reference{},
		antiPatterns: map[string][]*Reference{}, ids: map[string][]*Reference{},
		violations: map[*Principle][]*Violation{}, sections: map[*Principle][]*AnnotatedSection{},
	}
	for _, ref := range c.References {
		if ref.isCitation() {
			v.add(ref)
		}
	}
	for _, domain := range c.Domains {
		for _, d := range domain.Documents {
			v.addStatements(d)
		}
	}
	return v
}

func (v *inverse) add(ref *Reference) {
	switch {
	case ref.Principle != nil:
		v.principles[ref.Principle] = append(v.principles[ref.Principle], ref)
	case ref.Core != nil:
		v.cores[ref.Core] = append(v.cores[ref.Core], ref)
	case ref.Kind == ToID:
		for _, id := range ref.ids() {
			v.ids[id] = append(v.ids[id], ref)
		}
	case ref.Kind == ToAntiPattern:
		if !ref.definesAntiPattern() {
			v.antiPatterns[ref.Text] = append(v.antiPatterns[ref.Text], ref)
		}
	case ref.Target != nil:
		v.documents[ref.Target] = append(v.documents[ref.Target], ref)
	}
}

// addStatements adds the violations and annotated sections of a document.
func (v *inverse) addStatements(d *Document) {
	for _, violation := range d.StatedViolations() {
		for _, p := range violation.breaches {
			v.violations[p] = append(v.violations[p], violation)
		}
	}
	for _, s := range d.annotated {
		v.sections[s.principle] = append(v.sections[s.principle], s)
	}
}

// ids returns the ids that a reference names. An invalid range is returned as written.
func (r *Reference) ids() []string {
	if ids := IDs(r.Mention); len(ids) > 0 {
		return ids
	}
	return []string{r.Text}
}

// definesAntiPattern reports whether the reference is the first cell of the
// anti-pattern's own row.
func (r *Reference) definesAntiPattern() bool {
	return r.AntiPattern != nil && r.From == r.AntiPattern.Document && r.AntiPattern.Row != nil &&
		r.Mention != nil && len(r.AntiPattern.Cells) > 0 && r.Mention.Block == r.AntiPattern.Cells[0]
}

// ReferencesTo returns the references to a document, except those to its principles, in corpus
// order.
func (c *Corpus) ReferencesTo(d *Document) []*Reference { return c.inverse().documents[d] }

// Citations returns the references to a principle.
func (c *Corpus) Citations(p *Principle) []*Reference { return c.inverse().principles[p] }

// CoreCitations returns the references to a core.
func (c *Corpus) CoreCitations(core *Core) []*Reference { return c.inverse().cores[core] }

// AntiPatternUses returns the references to an anti-pattern, except its own register row.
func (c *Corpus) AntiPatternUses(id string) []*Reference { return c.inverse().antiPatterns[id] }

// IDUses returns the references to a register id, by itself or in a range.
func (c *Corpus) IDUses(id string) []*Reference { return c.inverse().ids[id] }

// EntryUses returns the references to a register entry, which may define a range of ids.
func (c *Corpus) EntryUses(e *Entry) []*Reference {
	var out []*Reference
	seen := map[*Reference]bool{} // a range may name several of the ids
	for _, id := range IDs(e.Mention) {
		if c.Entry(id) != e {
			continue // a duplicate: the uses belong to the first definition
		}
		for _, ref := range c.IDUses(id) {
			if !seen[ref] {
				seen[ref] = true
				out = append(out, ref)
			}
		}
	}
	return out
}

// ViolationsOf returns the rows that name a principle as a primary or secondary breach.
func (c *Corpus) ViolationsOf(p *Principle) []*Violation { return c.inverse().violations[p] }

// SectionsOf returns the sections annotated with a principle.
func (c *Corpus) SectionsOf(p *Principle) []*AnnotatedSection { return c.inverse().sections[p] }

// DerivedFrom returns the principles that derive from a core principle, in domain order.
func (c *Corpus) DerivedFrom(core *Core) []*Principle {
	var out []*Principle
	for _, d := range c.Domains {
		for _, p := range d.Principles {
			if slices.Contains(p.CoreNumbers(), core.Number) {
				out = append(out, p)
			}
		}
	}
	return out
}

// A Link is a reference from one document to another. Closed documents keep their links.
type Link struct {
	From, To *Document
	// Applies is the principle of To that the derivation header names, or nil if the link
	// is to the document.
	Applies  *Principle
	InHeader bool
}

// readLinks finds the links of a document. A link can be listed more than once.
func (d *Document) readLinks() {
	for _, ref := range d.References {
		l := Link{d, ref.Target, ref.Principle, ref.Role == InHeader}
		if l.Applies != nil {
			l.To = l.Applies.Domain.First
		}
		named := ref.Core != nil || ref.Kind == ToID || ref.Kind == ToAntiPattern || l.Applies != nil && !l.InHeader
		if !named && l.To != nil && ref.isCitation() && (len(d.links) == 0 || d.links[len(d.links)-1] != l) {
			d.links = append(d.links, l)
		}
	}
}

// Links returns the links of all documents by their target, sorted by their source.
func (c *Corpus) Links() map[*Document][]Link {
	out := map[*Document][]Link{}
	for _, d := range c.Documents {
		for _, l := range d.links {
			out[l.To] = append(out[l.To], l)
		}
	}
	return out
}
