package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var markdownBrokenTable = &check.Rule{
	Name:     "markdown/broken-table",
	Severity: diag.Error,
	Summary:  "a line doesn't fit its table",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		r := &tableReader{pass: p, file: d.File}
		for _, b := range d.Blocks {
			switch {
			case b.Generated:
			case b.Table != nil:
				if b.Table != r.table {
					r.read(b.Table)
				}
			case b.Kind == parse.HeadingBlock:
				r.heading(b)
			case b.Span.Start >= r.end:
				r.paragraph(b)
			}
		}
	}),
}

// A tableReader reads the blocks of a document in order, and reports the first bad line of each table.
type tableReader struct {
	pass  *check.Pass
	file  *source.File
	table *parse.Table     // the latest table
	above *parse.Block     // a block of the latest rows in this section
	end   int              // the end of those rows
	apart bool             // text follows those rows
	fault *diag.Diagnostic // the finding that their table already has
}

func (r *tableReader) at(span source.Span) *diag.Diagnostic {
	return diag.At(r.file, span, r.file.Slice(span))
}

// report reports a table that ends at an offset.
func (r *tableReader) report(f *diag.Diagnostic, end int) {
	r.fault, r.end, r.apart = f, end, false
	r.pass.Report(f)
}

// read compares the rows of a table with its header.
func (r *tableReader) read(t *parse.Table) {
	r.table, r.above, r.end, r.apart, r.fault = t, t.Header[0], t.Span.End, false, nil
	if strings.Contains(r.file.Slice(t.Span), "{%") {
		return // Jekyll generates the rows
	}
	rows := []source.Span{t.Head}
	for _, row := range t.Rows {
		rows = append(rows, row.Text)
	}
	f := r.pipeInCode(rows, len(t.Header))
	for i := 0; f == nil && i < len(t.Rows); i++ {
		f = r.wrongWidth(t.Rows[i])
	}
	if f == nil && t.Stray.Len() > 0 {
		f = r.stray(t)
	}
	if f != nil {
		r.report(f, max(t.Span.End, f.Span.End))
	}
}

// pipeInCode finds a code span that is split into cells. The fix covers all rows.
func (r *tableReader) pipeInCode(rows []source.Span, columns int) *diag.Diagnostic {
	var edits []diag.Edit
	fits := true
	for _, row := range rows {
		text := r.file.Slice(row)
		pipes := parse.PipesInCode(text)
		for _, at := range pipes {
			edits = append(edits, diag.Edit{File: r.file, Span: source.Span{Start: row.Start + at, End: row.Start + at + 1}, Text: `\|`})
		}
		fits = fits && len(parse.SplitRow(text))-len(pipes) == columns
	}
	if len(edits) == 0 {
		return nil
	}
	found := r.at(edits[0].Span).Say("this pipe splits the cell, even though it is inside a code span").Help("escape it as “\\|”")
	found.Fix = &diag.Fix{Title: "escape the pipes in code spans", Safe: fits, Edits: edits}
	return found
}

// wrongWidth compares the number of cells in a row and in the header.
func (r *tableReader) wrongWidth(row *parse.Row) *diag.Diagnostic {
	switch columns := len(row.Cells); {
	case row.Lost.Len() > 0:
		return r.at(row.Lost).Say("the row has more cells than the header, so readers don't see %s", inQuotes(r.file.Slice(row.Lost))).
			Help("add a column to the header; if the pipe is part of the text, escape it as “\\|”").See(r.file, row.Table.Head, "the header")
	case row.Missing > 0:
		return r.at(row.Text).Say("the row has %s, but the header has %d", source.Count(columns-row.Missing, "cell"), columns).
			Help("put the whole row on one line, with a cell for each column").See(r.file, row.Table.Head, "the header").
			InfoIf(!r.pass.Corpus.HoldsDomains()) // readers still see all the text
	}
	return nil
}

// stray returns the finding for text directly below a row.
func (r *tableReader) stray(t *parse.Table) *diag.Diagnostic {
	text := r.file.Slice(t.Stray)
	line := r.file.LineSpan(r.file.Line(t.Stray.Start))
	lead := rowLead(r.file, line)
	closed := strings.HasSuffix(strings.TrimRight(r.file.Slice(source.Span{End: line.Start}), " \t\n"), "|")
	safe := closed && !strings.Contains(text, "|") && t.Span.End < line.Start && len(lead) < len("    ")
	return r.at(t.Stray).Say("%s is directly below a table, so it becomes a row", inQuotes(text)).
		Help("put a blank line before the text; if it belongs to the row above, put that row on one line").
		See(r.file, t.Head, "the table").InfoIf(!r.pass.Corpus.HoldsDomains()).
		Suggest("put a blank line before the text", point(line.Start), strings.TrimRight(lead, " \t")+"\n").SafeIf(safe)
}
