package rules

import (
	"fmt"
	"slices"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var markdownDuplicateHeading = &check.Rule{
	Name:     "markdown/duplicate-heading",
	Severity: diag.Warning,
	Summary:  "two headings have the same text or number, and a link leads to one of them",
	Part: func(p *check.Pass) {
		for d, citations := range headingCitations(p.Corpus) {
			reported := map[*parse.Section]bool{}
			for _, equal := range append(equalHeadings(d, slugOf), equalHeadings(d, numberOf)...) {
				ref := citationOf(equal, citations)
				if ref == nil || reported[equal[1]] {
					continue
				}
				reported[equal[1]] = true
				found := duplicateHeading(d, equal, ref)
				if !p.Corpus.HoldsDomains() {
					found.Severity = diag.Info // such anchors are common where a program lists the headings
				}
				p.Keep(ref.From, found)
			}
		}
	},
	Run: func(p *check.Pass) {
		reported := map[diag.Related]bool{} // several parts can link to the same heading
		for _, found := range check.Kept[*diag.Diagnostic](p) {
			if at := (diag.Related{File: found.File, Span: found.Span}); !reported[at] {
				reported[at] = true
				p.Report(found)
			}
		}
	},
}

// headingCitations returns the references to headings that may exist twice, by the document
// that has the heading.
func headingCitations(c *corpus.Corpus) map[*corpus.Document][]*corpus.Reference {
	out := map[*corpus.Document][]*corpus.Reference{}
	for _, ref := range c.References {
		if d := ref.Target; d != nil && out[d] == nil && (ref.Kind == corpus.ToSection || d.Anchors.Repeats) {
			out[d] = c.ReferencesTo(d)
		}
	}
	return out
}

// headingKey is what makes two headings equal, "" for one that is like no other.
type headingKey func(*parse.Section) string

func slugOf(s *parse.Section) string { return parse.Slug(s.Text) }

// numberOf is the number and level of a heading such as "## 4. Title".
func numberOf(s *parse.Section) string {
	if s.Number == 0 {
		return ""
	}
	return fmt.Sprintf("%d %d", s.Level, s.Number)
}

// equalHeadings are the groups of headings of a document that have the same key,
// each with its headings in order.
func equalHeadings(d *corpus.Document, key headingKey) [][]*parse.Section {
	groups := map[string][]*parse.Section{}
	var order []string
	for _, s := range d.Sections {
		k := key(s)
		if k == "" || s.Block.Generated {
			continue
		}
		if groups[k] == nil {
			order = append(order, k)
		}
		groups[k] = append(groups[k], s)
	}
	var out [][]*parse.Section
	for _, k := range order {
		if len(groups[k]) > 1 {
			out = append(out, groups[k])
		}
	}
	return out
}

// citationOf is a reference that is meant for one of some equal headings, or
// nil. Two headings that share no more than a number are told apart by their
// text, but for a "§" reference.
func citationOf(equal []*parse.Section, citations []*corpus.Reference) *corpus.Reference {
	sameText := slugOf(equal[0]) == slugOf(equal[1])
	contents := contentsOf(equal, citations)
	for _, ref := range citations {
		if !slices.Contains(contents, ref) && (sameText || ref.Kind == corpus.ToSection) && slices.ContainsFunc(equal, func(s *parse.Section) bool { return s.Anchor == ref.Anchor }) {
			return ref
		}
	}
	return nil
}

// contentsOf are the entries of a table of contents that lists all of some equal
// headings, in their order: it follows that order, and is wrong for none of them.
// Where it lists others than all it gives nil.
func contentsOf(equal []*parse.Section, citations []*corpus.Reference) []*corpus.Reference {
	var entries []*corpus.Reference
	for _, ref := range citations {
		within := ref.Link != nil && ref.Link.Block != nil && ref.Link.Block.Item != nil && ref.From == ref.Target
		if within && slices.ContainsFunc(equal, func(s *parse.Section) bool { return s.Anchor == ref.Anchor }) {
			entries = append(entries, ref)
		}
	}
	same := slices.EqualFunc(equal, entries, func(s *parse.Section, ref *corpus.Reference) bool { return s.Anchor == ref.Anchor })
	if !same {
		return nil
	}
	return entries
}

func duplicateHeading(d *corpus.Document, equal []*parse.Section, ref *corpus.Reference) *diag.Diagnostic {
	first, s := equal[0], equal[1]
	found := &diag.Diagnostic{
		File: d.File, Span: s.Span, Target: s.Text,
		Message: fmt.Sprintf("the heading %s exists twice, and a link in %s leads to one of them", inQuotes(s.Text), ref.From.Path),
		Hint:    "give each heading a different text, so that the link stays right if their order changes",
		Related: []diag.Related{
			{File: d.File, Span: first.Span, Message: "the first of them"},
			{File: ref.From.File, Span: ref.Span, Message: "it is cited here"},
		},
	}
	if len(equal) > 2 {
		found.Message = fmt.Sprintf("the heading %s exists %d times, and a link in %s leads to one of them", inQuotes(s.Text), len(equal), ref.From.Path)
	}
	if first.Text != s.Text {
		found.Message = fmt.Sprintf("the headings %s and %s have nearly the same anchor, and a link in %s leads to one of them", inQuotes(first.Text), inQuotes(s.Text), ref.From.Path)
	}
	if slugOf(first) != slugOf(s) {
		found.Message = fmt.Sprintf("%s and %s have the same number, and %s cites §%d", inQuotes(first.Text), inQuotes(s.Text), ref.From.Path, s.Number)
		found.Hint = "give each heading a number of its own"
	}
	for _, other := range equal[2:] {
		found.Related = append(found.Related, diag.Related{File: d.File, Span: other.Span, Message: "the same again"})
	}
	return found
}
