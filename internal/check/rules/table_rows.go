package rules

import (
	"strings"

	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// ragged reports whether cells of a row are lost or missing. Its cells may then
// stand in the wrong columns, which is a fault of its own.
func ragged(row *parse.Row) bool { return row.Missing > 0 || row.Lost.Len() > 0 }

// sameRow reports whether two rows of a file differ only in spaces.
func sameRow(file *source.File, a, b *parse.Row) bool {
	letters := func(row *parse.Row) string { return strings.Join(strings.Fields(file.Slice(row.Text)), "") }
	return letters(a) == letters(b)
}

// folded is text with single spaces and in lower case.
func folded(text string) string { return strings.ToLower(source.OneLine(text)) }

// removeRow is the edit that takes the line of a row out.
func removeRow(file *source.File, row *parse.Row) diag.Edit {
	span := row.Span
	if span.End < file.Size() {
		span.End++
	} else if span.Start > 0 {
		span.Start--
	}
	return diag.Edit{File: file, Span: span}
}

// rowLead is what stands before the first bar of a row: the marks of a quote, or
// the indent of a list.
func rowLead(file *source.File, line source.Span) string {
	text := file.Slice(line)
	return text[:len(text)-len(strings.TrimLeft(text, " \t>"))]
}
