package corpus

import (
	"slices"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// mentionsOf returns the mentions of a kind in a cell, which can be nil.
func mentionsOf(cell *parse.Block, kind parse.MentionKind) []*parse.Mention {
	if cell == nil {
		return nil
	}
	return xslices.Filter(cell.Mentions, func(m *parse.Mention) bool { return m.Kind == kind })
}

// readViolations reads a document's violation tables. Its references must be resolved first.
func (d *Document) readViolations() {
	for _, t := range d.TablesOf("violation") {
		d.ViolationTables = append(d.ViolationTables, t.Table)
		for _, row := range t.Rows {
			d.ViolationRows = append(d.ViolationRows, d.violation(t, row))
		}
	}
	// The parser lists a table in a footnote last.
	slices.SortFunc(d.ViolationRows, func(a, b *ViolationRow) int { return a.Span.Start - b.Span.Start })
}

func (d *Document) violation(t *Table, row *parse.Row) *ViolationRow {
	v := &ViolationRow{Row: row, Breach: t.Cell(row, "Principle")}
	v.Violation = &Violation{Document: d.Summary, Span: row.Span, Text: t.Text(row, "Violation")}
	if t.Section != nil {
		v.Anchor = t.Section.Anchor
	}
	prose := row.Cells[0].Prose
	trimmed := strings.Index(prose.Text, v.Text)
	for _, code := range prose.Code() {
		if start, end := max(0, code.Start-trimmed), min(len(v.Text), code.End-trimmed); start < end {
			v.Code = append(v.Code, parse.Range{Start: start, End: end})
		}
	}
	v.ID, v.IDSpan = violationID(t, row)
	v.addAntiPatterns(d, t.Cell(row, "Violation"))
	cell := v.Breach
	if cell == nil {
		return v
	}
	v.BreachSpan = cell.Span
	v.addAntiPatterns(d, cell)
	for _, m := range cell.Mentions {
		ref := d.Reference(m)
		if m.Kind == parse.PathMention && ref != nil {
			v.Documents = append(v.Documents, m)
		}
		isPrinciplePath := m.Kind == parse.PathMention && m.Principle > 0 && ref != nil // `domains/a/P1`
		isPrinciple := m.Kind == parse.PrincipleMention || isPrinciplePath
		switch {
		case m.Phase == parse.CertainPhase:
		case isPrinciple && m.InParentheses:
			v.Secondary = append(v.Secondary, m)
		case isPrinciple:
			v.Principles = append(v.Principles, m)
		case m.Kind == parse.CoreMention:
			v.Cores = append(v.Cores, m)
		case m.Kind == parse.IDMention && ref != nil:
			v.IDs = append(v.IDs, m)
		}
	}
	if len(v.Principles) == 0 {
		v.Principles, v.Secondary = v.Secondary, nil
	}
	primary := d.principlesOf(v.Principles)
	all := append(primary, d.principlesOf(v.Secondary)...)
	v.breaches, v.primary = all[:min(len(all), MaxBreaches)], min(len(primary), MaxBreaches)
	return v
}

// MaxBreaches limits the principles that count for a violation, because the page of each one repeats it.
const MaxBreaches = 16

func (v *ViolationRow) addAntiPatterns(d *Document, cell *parse.Block) {
	for _, m := range mentionsOf(cell, parse.SlugMention) {
		if ref := d.Reference(m); ref != nil && ref.Kind == ToAntiPattern {
			v.AntiPatterns, v.Slugs = append(v.AntiPatterns, ref.Text), append(v.Slugs, m)
		}
	}
}

// Breaches returns the principles that the violation breaks, which may be in other domains. Don't change the lists.
func (v *Violation) Breaches() (primary, secondary []*Principle) {
	return slices.Clip(v.breaches[:v.primary]), slices.Clip(v.breaches[v.primary:])
}

// principlesOf returns the principles that mentions refer to, each once.
func (d *Document) principlesOf(mentions []*parse.Mention) []*Principle {
	var out []*Principle
	for _, m := range mentions {
		if ref := d.Reference(m); ref != nil && ref.Principle != nil && !slices.Contains(out, ref.Principle) {
			out = append(out, ref.Principle)
		}
	}
	return out
}
