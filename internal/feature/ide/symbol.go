// Package ide answers the questions of an editor: what is at a position, where it is used, and what
// can be typed there. It knows no protocol. All positions are byte offsets, as in package source.
package ide

import (
	"cmp"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A Kind says what a symbol or a completion names.
type Kind uint8

// The kinds of names. Principle includes core principles. ID covers register entries,
// anti-patterns, and violations.
const (
	File Kind = iota
	Heading
	Principle
	ID
)

// A Location is a span in a file.
type Location struct {
	File *source.File
	Span source.Span
}

// A Symbol is something that a document can refer to. Its location is the name in its definition.
type Symbol struct {
	Location
	Name string
	Kind Kind
	// Body is the whole definition, such as a section or a row.
	Body source.Span
	// Children are the subsections. Only [Outline] sets them.
	Children []*Symbol

	// named.Document has the definition. It is nil for a linked file that isn't a document.
	named     corpus.LookupResult
	violation *corpus.Violation
}

func documentSymbol(d *corpus.Document) *Symbol {
	return &Symbol{
		Location: Location{d.File, d.TitleSpan}, Name: cmp.Or(d.Title, d.Path), Kind: File,
		Body: source.Span{End: d.File.Size()}, named: corpus.LookupResult{Document: d},
	}
}

// headingSymbol returns the principle that a heading defines, or else the heading itself.
func headingSymbol(c *corpus.Corpus, d *corpus.Document, h *parse.Section) *Symbol {
	s := &Symbol{
		Location: Location{d.File, h.Span}, Name: cmp.Or(strings.TrimSpace(h.Title), "(untitled)"), Kind: Heading,
		Body: union(h.Body, h.Span), named: corpus.LookupResult{Document: d},
	}
	if d.Kind == corpus.KindFirstPrinciples {
		for _, p := range d.Domain.Principles {
			if p.Section == h {
				s.Kind = Principle
				s.Name = p.Name() + " " + p.Title
				s.named.Principle = p
			}
		}
	}
	for _, core := range c.Cores {
		if core.Section == h {
			s.Kind = Principle
			s.Name = core.ID() + " " + core.Title
			s.named.Core = core
		}
	}
	return s
}

func rowSymbol(id string, name, row source.Span, named corpus.LookupResult) *Symbol {
	return &Symbol{Location: Location{named.Document.File, name}, Name: id, Kind: ID, Body: row, named: named}
}

func entrySymbol(e *corpus.Entry) *Symbol {
	name := strings.TrimSpace(e.ID + " " + e.Title)
	return rowSymbol(name, e.Mention.Span, e.Row.Span, corpus.LookupResult{Document: e.Register.Document, Entry: e})
}

func antiPatternSymbol(a *corpus.AntiPattern) *Symbol {
	return rowSymbol(a.ID, a.Span, a.Row.Span, corpus.LookupResult{Document: a.Document, AntiPattern: a})
}

func violationSymbol(v *corpus.Violation) *Symbol {
	s := rowSymbol(v.ID, v.IDSpan, v.Span, corpus.LookupResult{Document: v.Document})
	s.violation = v
	return s
}

// Outline returns the headings of a document as a tree.
func Outline(c *corpus.Corpus, d *corpus.Document) []*Symbol {
	top := &Symbol{}
	byHeading := map[*parse.Section]*Symbol{}
	for _, h := range d.Sections {
		parent := cmp.Or(byHeading[h.Parent], top)
		byHeading[h] = headingSymbol(c, d, h)
		parent.Children = append(parent.Children, byHeading[h])
	}
	return top.Children
}

// maxResults limits the symbols of a search, and the completions. Editors ask again as you type.
const maxResults = 200

// Search returns up to 200 symbols whose names contain all words of a query, ignoring case.
// Principles and ids come before headings.
func Search(c *corpus.Corpus, query string) []*Symbol {
	var found []*Symbol
	words := strings.Fields(strings.ToLower(query))
	add := func(s *Symbol) {
		name := strings.ToLower(s.Name)
		if name != "" && !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(name, word) }) {
			found = append(found, s)
		}
	}
	for _, d := range c.Documents {
		for _, h := range d.Sections {
			if !h.Block.Generated {
				add(headingSymbol(c, d, h))
			}
		}
		for _, v := range d.Violations() {
			add(violationSymbol(v))
		}
	}
	for _, s := range registeredSymbols(c) {
		add(s)
	}
	rank := map[Kind]int{Principle: 0, ID: 1, Heading: 2}
	slices.SortStableFunc(found, func(a, b *Symbol) int { return rank[a.Kind] - rank[b.Kind] })
	return found[:min(len(found), maxResults)]
}

// registeredSymbols returns the anti-patterns and the entries of all registers.
func registeredSymbols(c *corpus.Corpus) []*Symbol {
	all := xslices.Map(c.AntiPatterns, antiPatternSymbol)
	for _, register := range c.Registers {
		all = append(all, xslices.Map(register.Entries, entrySymbol)...)
	}
	return all
}

// union returns the smallest span that covers first, and all others that aren't empty.
func union(first source.Span, others ...source.Span) source.Span {
	for _, s := range others {
		if s.Len() > 0 {
			first = source.Span{Start: min(first.Start, s.Start), End: max(first.End, s.End)}
		}
	}
	return first
}
