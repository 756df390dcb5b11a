package changes

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/textdiff"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

func (c *comparison) compareDocument(old, now target) {
	before := old.Document
	after := now.Document
	switch {
	case before.Path != after.Path:
		c.changed(Renamed, old, now, before.Title, after.Title)
	case plaintext.OneLine(before.Title) != plaintext.OneLine(after.Title):
		c.changed(Retitled, old, now, before.Title, after.Title)
	}
	c.compareReferences(before, after)
}

// same reports whether two texts differ at most in names that changed.
func (c *comparison) same(before, after string) bool {
	return before == after || c.rename(before) == after
}

func (c *comparison) compareCore(old, now target) {
	c.definitions(old, now, old.Core.Definition, now.Core.Definition)
}

func (c *comparison) comparePrinciple(old, now target) {
	c.definitions(old, now, old.Principle.Definition, now.Principle.Definition)
	c.compareTrace(old.Principle, now.Principle)
}

// definitions compares the id, title, and statement of a principle or a core.
func (c *comparison) definitions(old, now target, before, after *parse.Definition) {
	if before.ID != after.ID {
		c.changed(Renamed, old, now, before.ID+" "+before.Title, after.ID+" "+after.Title)
	} else if plaintext.OneLine(before.Title) != plaintext.OneLine(after.Title) {
		c.changed(Retitled, old, now, before.Title, after.Title)
	}
	was := old.definition().document.StatementText(before)
	is := now.definition().document.StatementText(after)
	if !c.same(was, is) {
		c.changed(Reworded, old, now, was, is)
	}
}

// traceSide returns the row of a principle's trace, or else its sentence, or nil.
func traceSide(p *corpus.Principle) *Side {
	cores := strings.Join(corpus.CoreIDs(p.CoreNumbers()), ", ")
	switch {
	case p.Trace != nil:
		return side(p.Trace.Document, p.Trace.Span, cores)
	case len(p.InProse) > 0:
		at := p.Section.DerivesFrom[0].Span.Start // an empty span, because the statement is compared as a whole
		return side(p.Document, source.Span{Start: at, End: at}, cores)
	}
	return nil
}

// reasonOf returns the reason in a principle's trace row, or "". The reasons in a sentence are part of the statement.
func reasonOf(p *corpus.Principle) string {
	if p.Trace == nil {
		return ""
	}
	return plaintext.OneLine(p.Trace.Why)
}

// compareTrace compares the traces of one principle, wherever they are.
func (c *comparison) compareTrace(before, after *corpus.Principle) {
	change := &Change{Kind: Trace, Name: after.Name(), Before: traceSide(before), After: traceSide(after)}
	switch {
	case change.Before == nil && change.After == nil:
		return
	case change.Before == nil:
		change.Action = Added
	case change.After == nil:
		change.Action = Removed
	case change.Before.Text != change.After.Text:
		change.Action = Changed
	default:
		old := reasonOf(before)
		now := reasonOf(after)
		if c.same(old, now) {
			return
		}
		change.Action = Reworded
		change.Words = textdiff.Words(old, now)
		change.Before.Text = old
		change.After.Text = now
	}
	c.add(change)
}

// compareViolations matches the rows within each document: first equal rows, then similar
// rows. A row that is left may have moved to another document of its domain.
func (c *comparison) compareViolations() {
	left := newMatch[corpus.Violation](nil, nil)
	for _, d := range c.Old.Documents {
		m := newMatch(violations(d), violations(c.documents.now[d])).by(c.rowText).byWords(c.rowText, alike, nil)
		for before, after := range m.now {
			c.compareRow(before, after)
		}
		left.removed = append(left.removed, m.removed...)
		left.added = append(left.added, m.added...)
	}
	added := map[*corpus.Document]bool{}
	for _, d := range c.documents.added {
		left.added = append(left.added, violations(d)...)
		added[d] = true
	}
	left.by(func(v *corpus.Violation) string {
		return c.current(v.Document, folderOf(v.Document)) + "\x00" + c.rowText(v)
	})
	for before, after := range left.now {
		name := after.Document.Path
		c.add(&Change{Kind: Violation, Action: Moved, Name: name, Before: rowSide(before), After: rowSide(after)})
	}
	// The rows of a removed or added document aren't separate changes.
	for _, v := range left.removed {
		if c.documents.now[v.Document] != nil {
			c.add(&Change{Kind: Violation, Action: Removed, Name: v.Document.Path, Before: rowSide(v)})
		}
	}
	for _, v := range left.added {
		if !added[v.Document] {
			c.add(&Change{Kind: Violation, Action: Added, Name: v.Document.Path, After: rowSide(v)})
		}
	}
}

// folderOf returns the folder of a document's domain, or else its own folder.
func folderOf(d *corpus.Document) string {
	if d.Domain != nil {
		return d.Domain.Path
	}
	return path.Dir(d.Path)
}

// violations returns the rows of a document, which may be nil.
func violations(d *corpus.Document) []*corpus.Violation {
	if d == nil {
		return nil
	}
	return d.Violations()
}

// current returns a text from a document of either revision, with the new revision's names.
func (c *comparison) current(d *corpus.Document, text string) string {
	if c.New.Document(d.Path) == d {
		return text
	}
	return c.rename(text)
}

func (c *comparison) rowText(v *corpus.Violation) string {
	return plaintext.OneLine(c.current(v.Document, v.Text))
}

func rowSide(v *corpus.Violation) *Side { return side(v.Document, v.Span, plaintext.OneLine(v.Text)) }

func (c *comparison) compareRow(before, after *corpus.Violation) {
	name := after.Document.Path
	old := rowSide(before)
	now := rowSide(after)
	if !c.same(old.Text, now.Text) {
		words := textdiff.Words(old.Text, now.Text)
		c.add(&Change{Kind: Violation, Action: Reworded, Name: name, Before: old, After: now, Words: words})
	}
	oldPrimary, oldSecondary := before.Breaches()
	primary, secondary := after.Breaches()
	if !sameSet(oldPrimary, primary, c.identity) || !sameSet(oldSecondary, secondary, c.identity) {
		was := withBreaches(before)
		is := withBreaches(after)
		c.add(&Change{Kind: Violation, Action: Changed, Name: name, Before: was, After: is})
	}
}

// sameSet reports whether two lists have the same keys, in any order.
func sameSet[T any](a, b []T, key func(T) string) bool {
	keys := func(list []T) []string { return slices.Sorted(slices.Values(xslices.Map(list, key))) }
	return slices.Equal(keys(a), keys(b))
}

// identity returns a key for a principle that is the same in both revisions. A removed
// principle has its own key, even if another principle now has its number.
func (c *comparison) identity(p *corpus.Principle) string {
	p = cmp.Or(c.principles.now[p], p)
	if c.New.Document(p.Document.Path) != p.Document {
		return "former " + p.Domain.Path + " " + p.ID()
	}
	return p.Domain.Path + " " + p.ID()
}

// withBreaches returns a row followed by the principles that it breaches.
func withBreaches(v *corpus.Violation) *Side {
	s := rowSide(v)
	primary, secondary := v.Breaches()
	s.Text += " — " + strings.Join(xslices.Map(primary, fullName), ", ")
	if len(secondary) > 0 {
		s.Text += " (" + strings.Join(xslices.Map(secondary, fullName), ", ") + ")"
	}
	return s
}

func fullName(p *corpus.Principle) string { return p.Name() + " " + p.Title }

func (c *comparison) compareAntiPattern(old, now target) {
	a := old.AntiPattern
	b := now.AntiPattern
	if a.ID != b.ID {
		c.changed(Renamed, old, now, a.ID, b.ID)
	}
	before := plaintext.OneLine(a.Summary)
	after := plaintext.OneLine(b.Summary)
	if !c.same(before, after) {
		c.changed(Reworded, old, now, before, after)
	}
	if !sameSet(a.Breaches, b.Breaches, c.target) || !sameSet(a.Compounds, b.Compounds, c.target) {
		c.changed(Changed, old, now, breachList(a), breachList(b))
	}
}

// breachList describes what an anti-pattern breaches.
func breachList(a *corpus.AntiPattern) string {
	name := func(ref *corpus.Reference) string {
		if ref.Principle != nil {
			return ref.Principle.Name()
		}
		return ref.Text
	}
	text := "breaches " + strings.Join(xslices.Map(a.Breaches, name), ", ")
	if len(a.Compounds) > 0 {
		text += "; compounds " + strings.Join(xslices.Map(a.Compounds, name), ", ")
	}
	return text
}

// compareReferences compares what a document refers to, regardless of how often or in which words.
func (c *comparison) compareReferences(before, after *corpus.Document) {
	old := c.firstReferences(before)
	now := c.firstReferences(after)
	for key, ref := range old {
		if now[key] == nil {
			removed := side(before, ref.Span, describeTarget(ref))
			c.add(&Change{Kind: Reference, Action: Removed, Name: before.Path, Before: removed})
		}
	}
	for key, ref := range now {
		if old[key] == nil {
			added := side(after, ref.Span, describeTarget(ref))
			c.add(&Change{Kind: Reference, Action: Added, Name: after.Path, After: added})
		}
	}
}

// firstReferences returns a document's first reference to each target. It skips the table cells
// that are compared elsewhere.
func (c *comparison) firstReferences(d *corpus.Document) map[string]*corpus.Reference {
	out := map[string]*corpus.Reference{}
	for _, ref := range d.References {
		if ref.Generated || ref.InLink {
			continue
		}
		switch ref.Role {
		case corpus.Defines, corpus.InTrace, corpus.InRegister:
			continue
		case corpus.InViolation:
			if ref.Principle != nil {
				continue
			}
		}
		if key := c.target(ref); out[key] == nil {
			out[key] = ref
		}
	}
	return out
}

// target returns a key for the target of a reference that is the same in both revisions.
func (c *comparison) target(ref *corpus.Reference) string {
	switch {
	case ref.Principle != nil:
		return "principle " + c.identity(ref.Principle)
	case ref.Core != nil:
		return "core " + ref.Core.ID()
	case ref.Target != nil && ref.Kind != corpus.ToID:
		return "document " + cmp.Or(c.documents.now[ref.Target], ref.Target).Path + qualifier(ref)
	}
	return ref.Kind.String() + " " + c.current(ref.From, ref.Text)
}

// describeTarget describes the target of a reference.
func describeTarget(ref *corpus.Reference) string {
	switch {
	case ref.Principle != nil:
		return fullName(ref.Principle)
	case ref.Core != nil:
		return ref.Core.ID() + " " + ref.Core.Title
	case ref.Target != nil && ref.Kind != corpus.ToID:
		return ref.Target.Path + qualifier(ref)
	}
	return plaintext.OneLine(ref.Text)
}

// qualifier returns the numbered part that a reference points to: " §4" or " Pattern 5".
func qualifier(ref *corpus.Reference) string {
	switch m := ref.Mention; {
	case m == nil:
		return ""
	case m.Pattern != nil:
		return fmt.Sprintf(" Pattern %d", m.Pattern.Number)
	case m.Section != nil:
		return fmt.Sprintf(" §%d", m.Section.Number)
	}
	return ""
}
