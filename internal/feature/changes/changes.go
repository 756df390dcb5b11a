// Package changes compares the meaning of two revisions of a corpus. Line wrapping
// doesn't count as a change.
package changes

import (
	"cmp"
	"slices"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/textdiff"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// A Kind says what changed.
type Kind string

// The kinds of changes.
const (
	Document    Kind = "document"
	Core        Kind = "core"
	Principle   Kind = "principle"
	Trace       Kind = "trace"
	Violation   Kind = "violation"
	AntiPattern Kind = "antiPattern"
	Reference   Kind = "reference"
	// File is a file with a change that the other kinds don't explain.
	File Kind = "file"
)

// kinds is the order in which a diff shows the kinds.
var kinds = []Kind{Document, Core, Principle, Trace, Violation, AntiPattern, Reference, File}

// An Action says how something changed.
type Action string

// The actions.
const (
	Added    Action = "added"
	Removed  Action = "removed"
	Renamed  Action = "renamed" // a new path, number, or id
	Retitled Action = "retitled"
	Moved    Action = "moved"   // to another document
	Changed  Action = "changed" // different cores, breached principles, or headings above a rule
	Reworded Action = "reworded"
)

var actions = []Action{Added, Removed, Renamed, Retitled, Moved, Changed, Reworded}

// A Change is one difference in meaning. docs/schema/diff.schema.json describes its JSON.
type Change struct {
	Kind   Kind   `json:"kind"`
	Action Action `json:"action"`
	// Name is the latest name of the item: "messaging P6", a path, or an id. For a
	// violation or a reference, it is the path of the document.
	Name string `json:"name"`
	// Before is nil for an added item, and After is nil for a removed item.
	Before *Side `json:"before,omitempty"`
	After  *Side `json:"after,omitempty"`
	// Words is the word diff of a reworded item.
	Words []textdiff.Segment `json:"words,omitempty"`
	// Successor is the principle that replaces a removed one, as in "messaging P2 Order is Declared", or "".
	Successor string `json:"successor,omitempty"`
}

// A Side is a place in one of the two revisions and what is there.
type Side struct {
	Path string `json:"path"`
	Line int    `json:"line"` // from 1
	Text string `json:"text"`
	// explained is the part of the file that the change accounts for. It may be empty.
	explained source.Span
}

// A Diff is what changed between two revisions.
type Diff struct {
	Changes []*Change
	// Old and New are the two corpora.
	Old, New *corpus.Corpus
}

// Compare finds what changed in meaning. It matches renamed items first, so a rename is
// one change, however many texts mention the new name.
func Compare(before, after *corpus.Corpus) *Diff {
	c := &comparison{
		Diff:      &Diff{Old: before, New: after},
		documents: matchDocuments(before, after), patterns: matchAntiPatterns(before, after),
	}
	c.principles = c.matchPrinciples()
	c.rename = c.renames().Replace
	compareAll(c, c.documents, func(d *corpus.Document) target { return target{Document: d} }, c.compareDocument)
	cores := newMatch(before.Cores, after.Cores).by((*corpus.Core).ID)
	compareAll(c, cores, func(core *corpus.Core) target { return target{Core: core} }, c.compareCore)
	compareAll(c, c.principles, func(p *corpus.Principle) target { return target{Principle: p} }, c.comparePrinciple)
	patternTarget := func(a *corpus.AntiPattern) target { return target{AntiPattern: a} }
	compareAll(c, c.patterns, patternTarget, c.compareAntiPattern)
	c.compareViolations()
	c.compareRemainingText()
	slices.SortStableFunc(c.Changes, compareChanges)
	return c.Diff
}

func compareChanges(a, b *Change) int {
	sa := a.side()
	sb := b.side()
	return cmp.Or(
		cmp.Compare(slices.Index(kinds, a.Kind), slices.Index(kinds, b.Kind)),
		cmp.Compare(sa.Path, sb.Path), cmp.Compare(sa.Line, sb.Line),
		cmp.Compare(slices.Index(actions, a.Action), slices.Index(actions, b.Action)),
		cmp.Compare(sa.Text, sb.Text),
	)
}

// side returns the new side, or the old side of a removed item.
func (c *Change) side() *Side { return cmp.Or(c.After, c.Before) }

// A comparison is the state of one Compare.
type comparison struct {
	*Diff
	documents  *match[corpus.Document]
	principles *match[corpus.Principle]
	patterns   *match[corpus.AntiPattern]
	// rename turns old names in a text into the new ones.
	rename func(string) string
}

func (c *comparison) add(change *Change) { c.Changes = append(c.Changes, change) }

// compareAll reports the removed and added items of a match, and compares its pairs.
func compareAll[T any](c *comparison, m *match[T], targetOf func(*T) target, compare func(old, now target)) {
	for _, t := range xslices.Map(m.removed, targetOf) {
		d := t.definition()
		c.add(&Change{Kind: d.kind, Action: Removed, Name: d.name, Before: d.whole(), Successor: c.successor(t)})
	}
	for _, t := range xslices.Map(m.added, targetOf) {
		d := t.definition()
		c.add(&Change{Kind: d.kind, Action: Added, Name: d.name, After: d.whole()})
	}
	for old, now := range m.now {
		compare(targetOf(old), targetOf(now))
	}
}

// successor returns the full name of the principle that the table of former names has for a removed one, or "".
func (c *comparison) successor(removed target) string {
	if removed.Principle == nil {
		return ""
	}
	name, row := c.New.Successor(c.Old.NameOf(removed.Principle))
	if p := c.New.PrincipleNamed(name); p != nil && row != nil {
		return fullName(p)
	}
	return ""
}

// changed reports a change to an item that is in both revisions.
func (c *comparison) changed(action Action, old, now target, before, after string) {
	d := now.definition()
	change := &Change{Kind: d.kind, Action: action, Name: d.name}
	change.Before = old.definition().side(before)
	change.After = d.side(after)
	if action == Reworded {
		change.Words = textdiff.Words(before, after)
		change.Before.explained = old.definition().body
		change.After.explained = d.body
	}
	c.add(change)
}

func side(d *corpus.Document, span source.Span, text string) *Side {
	return &Side{Path: d.Path, Line: d.File.Line(span.Start), Text: text, explained: span}
}

// A target is a principle, a core, an anti-pattern, or a document.
// Exactly one of its fields is set.
type target corpus.LookupResult

// A definition has what all kinds of targets have in common.
type definition struct {
	kind        Kind
	name, title string
	document    *corpus.Document
	// span is the place of the title or id, and body is the place of the statement or row.
	span, body source.Span
}

func (t target) definition() definition {
	switch {
	case t.Principle != nil:
		p := t.Principle
		return definition{Principle, p.Name(), p.Title, p.Document, p.TitleSpan, p.Statement}
	case t.Core != nil:
		core := t.Core
		return definition{Core, core.ID(), core.Title, core.Document, core.TitleSpan, core.Statement}
	case t.AntiPattern != nil:
		a := t.AntiPattern
		return definition{AntiPattern, a.ID, a.Summary, a.Document, a.Span, a.Span}
	}
	d := t.Document
	return definition{Document, d.Path, d.Title, d, d.TitleSpan, source.Span{}}
}

// whole returns the side of an added or removed item.
func (d definition) whole() *Side {
	s := d.side(plaintext.OneLine(d.title))
	s.explained.End = max(d.span.End, d.body.End)
	return s
}

func (d definition) side(text string) *Side { return side(d.document, d.span, text) }
