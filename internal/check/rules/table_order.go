package rules

import (
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// A numberedRow is a row about a principle.
type numberedRow struct {
	*parse.Row
	principle *parse.Mention
}

// order reports the first row of a table that is below the row of a later principle.
func (t *tableChecks) order(table *corpus.Table) {
	var rows []numberedRow
	for _, row := range table.Rows {
		for _, m := range row.Cells[0].Mentions {
			if m.Kind == parse.PrincipleMention {
				rows = append(rows, numberedRow{row, m})
				break
			}
		}
	}
	d := table.Document
	for i := 1; i < len(rows); i++ {
		row, before := rows[i].principle, rows[i-1].principle
		if row.Number >= before.Number {
			continue
		}
		span, sorted := sortRows(d.File, rows)
		t.report(table.Schema.Rule(corpus.RowOrder), diag.At(d.File, row.Span, row.Text).
			Say("the row for %s comes after the row for %s", row.Text, before.Text).Help("sort the rows by principle number").
			See(d.File, before.Span, "the row for "+before.Text).Correct("sort the rows", span, sorted))
		return
	}
}

// sortRows sorts rows by their principles. Other lines between them keep their places.
func sortRows(file *source.File, rows []numberedRow) (source.Span, string) {
	sorted := slices.Clone(rows)
	slices.SortStableFunc(sorted, func(a, b numberedRow) int { return a.principle.Number - b.principle.Number })
	span := source.Span{Start: rows[0].Span.Start, End: rows[len(rows)-1].Span.End}
	var text strings.Builder
	at := span.Start
	for i, row := range rows {
		text.WriteString(file.Slice(source.Span{Start: at, End: row.Span.Start}))
		text.WriteString(file.Slice(sorted[i].Span))
		at = row.Span.End
	}
	return span, text.String()
}
