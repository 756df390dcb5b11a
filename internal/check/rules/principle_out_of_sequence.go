package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var principleOutOfSequence = &check.Rule{
	Name:     "principle/out-of-sequence",
	Severity: diag.Error,
	Summary:  "a principle number is skipped, repeated, or out of order",
	Part: eachBook(func(p *check.Pass, book *rulebook) {
		traced, before := tracedTitles(book), map[int]*parse.Definition{}
		expected := 1
		for i, def := range book.defs {
			if book.domain != nil && len(p.Config.IDs) > 0 {
				expected = max(expected, def.Number) // teams leave gaps between their own ids
			}
			if def.Number != expected {
				p.Report(book.outOfSequence(def, before[def.Number], expected, traced[expected]))
			}
			before[def.Number] = def
			expected = nextNumber(book.defs[i:], expected)
		}
	}),
}

// nextNumber returns the number that is expected after defs[0]. After a wrong number, the
// next heading decides where the sequence continues.
func nextNumber(defs []*parse.Definition, expected int) int {
	if number := defs[0].Number; number != expected && len(defs) > 1 {
		if next := defs[1].Number; next == number+1 || next == expected {
			return next
		}
	}
	return expected + 1
}

// tracedTitles are the titles in the trace table, by number.
func tracedTitles(b *rulebook) map[int]string {
	titles := map[int]string{}
	if b.domain == nil || b.domain.Trace == nil {
		return titles
	}
	for _, row := range b.domain.Trace.Rows {
		if row.Mention != nil {
			titles[row.Mention.Number] = folded(row.Mention.After())
		}
	}
	return titles
}

// outOfSequence returns the finding for an unexpected number. same is an earlier heading
// with that number, or nil. traced is the trace table's title for the expected number.
func (b *rulebook) outOfSequence(def, same *parse.Definition, expected int, traced string) *diag.Diagnostic {
	d := diag.At(b.file, def.NumberSpan, b.id(def.Number)).About(b.file.Path).
		Say("this principle is numbered %s, but %s is expected here", b.id(def.Number), b.id(expected)).
		Help("number the principles in order, starting with %s", b.id(1))
	d.Group = b.file.Path // one move may put several headings out of order
	if same != nil {
		d.See(b.file, same.NumberSpan, "this principle is also "+d.Target)
	}
	if title := folded(def.Title); title != "" && strings.HasPrefix(traced, title) {
		d.Suggest("use "+b.id(expected)+", as the trace table does", def.NumberSpan, b.id(expected))
	}
	return d
}
