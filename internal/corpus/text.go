package corpus

import (
	"cmp"
	"slices"
	"strings"

	"atelier/internal/parse"
	"atelier/internal/source"
)

// TextIn is what a reader sees in a part of a document: prose, cells, and code on one line.
// It is the same however the text is wrapped. Generated blocks don't count, and neither do tables
// with one of the given roles.
func (d *Document) TextIn(within source.Span, without ...Role) string {
	text := d.Text()
	type part struct {
		at   int
		text string
	}
	var parts []part
	for _, b := range text.Blocks {
		if !b.Generated && within.Contains(b.Span.Start) && (b.Table == nil || !slices.Contains(without, d.roleOf(b.Table))) {
			parts = append(parts, part{b.Span.Start, b.Prose.Text})
		}
	}
	for _, f := range text.Fences {
		if within.Contains(f.Span.Start) {
			parts = append(parts, part{f.Span.Start, f.Text})
		}
	}
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(a.at, b.at) })
	texts := source.Map(parts, func(p part) string { return p.text })
	return source.OneLine(strings.Join(texts, " "))
}

// StatementText is the statement of a principle or core. The tables of traces and
// violations, which can follow the last principle without a heading, don't belong to it.
func (d *Document) StatementText(def *parse.Definition) string {
	return d.TextIn(def.Statement, InTrace, InViolation)
}
