package corpus

import (
	"cmp"
	"path"
	"slices"
	"sort"
	"strings"

	"atelier/internal/base/lockfile"
	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// MatrixFile is the name of the principles matrix in its folder.
const MatrixFile = "principles-matrix.md"

// A Trace is a hand-written row that maps one principle to core principles.
type Trace struct {
	// Document is the domain's principles document, or the matrix.
	Document *Document
	Row      *parse.Row
	// Span is the line of the row.
	Span source.Span
	// Mention is the principle. In the trace table of a domain, it is nil if the row names none.
	Mention *parse.Mention
	// CoreCell and WhyCell are nil if the row is too short.
	CoreCell, WhyCell *parse.Block
	// Cores are the mentions in CoreCell.
	Cores []*parse.Mention
	// Numbers are the numbers of the core principles, the primary one first.
	Numbers []int
	Why     string
}

// Principle returns the principle that the row names, or nil.
func (t *Trace) Principle() *Principle {
	if ref := t.Document.Reference(t.Mention); ref != nil {
		return ref.Principle
	}
	return nil
}

// A TraceTable is the table that traces principles to core principles. If a
// document has several, Table is the first one, and Rows has the rows of all.
type TraceTable struct {
	Table    *parse.Table
	Rows     []*Trace
	byNumber map[int]*Trace // not for the matrix
}

// RowAt returns the row that contains an offset, or nil. The table may be nil.
func (t *TraceTable) RowAt(offset int) *Trace {
	if t == nil {
		return nil
	}
	i := sort.Search(len(t.Rows), func(i int) bool { return t.Rows[i].Span.End >= offset })
	if i == len(t.Rows) || offset < t.Rows[i].Span.Start {
		return nil
	}
	return t.Rows[i]
}

// findMatrix sets Matrix. An import has its rows in a file that the lock names.
func (c *Corpus) findMatrix() {
	name := path.Join(c.Config.Matrix, MatrixFile)
	if c.Import != nil {
		name = lockfile.LocalPath(c.Import.Traces)
	}
	if d := c.byPath[name]; d != nil && d.Domain == nil && d.Published() && d.hidden != Unlisted {
		c.Matrix = d
	}
}

// readTraces reads the trace tables of a principles document or of the matrix.
func (d *Document) readTraces() {
	for _, t := range d.Tables {
		table := d.asTraceTable(t)
		if table == nil {
			continue
		}
		if d.TraceTable == nil {
			d.TraceTable = &TraceTable{Table: t, byNumber: map[int]*Trace{}}
			d.traceTables = map[*parse.Table]*Table{}
		}
		d.traceTables[t] = table
		d.TraceTable.addRows(table)
	}
	if d.TraceTable != nil { // the parser lists a table in a footnote last
		slices.SortFunc(d.TraceTable.Rows, func(a, b *Trace) int { return a.Span.Start - b.Span.Start })
	}
}

// asTraceTable returns a table with the columns of a trace, or nil if it is another kind of table. The first trace
// row shows which columns those are. The usual headers count too, because all rows may still be blank or wrong.
func (d *Document) asTraceTable(t *parse.Table) *Table {
	named := schemaOf(t, placesOf(d))
	if t.Generated || (named != nil && named != traceSchema()) {
		return nil
	}
	table := newTable(d, t, traceSchema())
	principle := table.Column("P-rule")
	core := table.Column("Core")
	hasHeaders := principle >= 0 && core >= 0
	if !hasHeaders {
		if at := d.principleColumn(t); at >= 0 {
			principle = at
			core = at + 1
		} else if named == nil {
			return nil
		}
	}
	why := table.Column("Why")
	if why < 0 && principle < core && core+1 < len(t.Header) {
		why = core + 1
	}
	table.columns = []int{principle, core, why}
	return table
}

func traceSchema() *Schema {
	return Schemas[slices.IndexFunc(Schemas, func(s *Schema) bool { return s.Role == InTrace })]
}

// principleColumn returns the column of the first cell that starts with a principle, and is directly followed by one
// that starts with a core principle. It returns -1 if the table has no such row.
func (d *Document) principleColumn(t *parse.Table) int {
	for _, row := range t.Rows {
		for i := 0; i+1 < len(row.Cells); i++ {
			if d.startsTrace(row, i) {
				return i
			}
		}
	}
	return -1
}

func (d *Document) startsTrace(row *parse.Row, column int) bool {
	return startsWithCore(row.Cells[column+1]) && d.leadingPrinciple(row.Cells[column]) != nil
}

// TraceCellsIn returns the cell with the principle of each trace row in a generated block.
func (d *Document) TraceCellsIn(g *parse.Generated) []*parse.Block {
	var cells []*parse.Block
	for _, t := range d.Tables {
		if !g.Span.Contains(t.Span.Start) {
			continue
		}
		for _, row := range t.Rows {
			for i := 0; i+1 < len(row.Cells); i++ {
				if d.startsTrace(row, i) {
					cells = append(cells, row.Cells[i])
					break
				}
			}
		}
	}
	return cells
}

func startsWithCore(cell *parse.Block) bool {
	return len(cell.Mentions) > 0 && cell.Mentions[0].Start == 0 && cell.Mentions[0].Kind == parse.CoreMention
}

// leadingPrinciple returns the principle that a cell starts with, with or without its domain, or nil. A list such as
// "P1–P10" doesn't count. In a domain's own document, neither does a principle of another domain.
func (d *Document) leadingPrinciple(cell *parse.Block) *parse.Mention {
	if cell == nil {
		return nil
	}
	i := slices.IndexFunc(cell.Mentions, isPrincipleMention)
	if i < 0 {
		return nil
	}
	m := cell.Mentions[i]
	startsList := i+1 < len(cell.Mentions) && cell.Mentions[i+1].Previous == m
	if startsList || m.Phase == parse.CertainPhase {
		return nil
	}
	name := cmp.Or(strings.TrimSpace(m.Before()), m.Path)
	named := d.corpus.DomainCalled(name)
	if name == "" || (named != nil && (d.Domain == nil || d.Domain == named)) {
		return m
	}
	return nil
}

func (t *TraceTable) addRows(from *Table) {
	d := from.Document
	for _, row := range from.Rows {
		r := &Trace{
			Document: d,
			Row:      row,
			Span:     row.Span,
			CoreCell: from.Cell(row, "Core"),
			WhyCell:  from.Cell(row, "Why"),
			Why:      from.Text(row, "Why"),
		}
		if r.CoreCell != nil {
			r.Cores = r.CoreCell.ListedCores(0, len(r.CoreCell.Prose.Text))
			r.Numbers = CoreNumbers(r.Cores)
		}
		cell := from.Cell(row, "P-rule")
		if d.Domain == nil {
			r.Mention = d.leadingPrinciple(cell)
		} else if principles := mentionsOf(cell, parse.PrincipleMention); len(principles) > 0 {
			r.Mention = principles[0]
			t.byNumber[r.Mention.Number] = cmp.Or(t.byNumber[r.Mention.Number], r)
		}
		if d.Domain != nil || r.Mention != nil { // the matrix may have captions and totals
			t.Rows = append(t.Rows, r)
		}
	}
}

// linkMatrix gives the hand-written rows of a matrix, which may be nil, to their principles. Its references must be
// resolved.
func linkMatrix(matrix *Document) {
	if matrix == nil || matrix.TraceTable == nil {
		return
	}
	for _, row := range matrix.TraceTable.Rows {
		p := row.Principle()
		if p == nil || p.Domain.Selected() {
			continue
		}
		p.Trace = cmp.Or(p.Trace, row)
		if !matrix.Imported() {
			p.MatrixRows = append(p.MatrixRows, row)
		}
	}
}

// HasMatrixRows reports whether the matrix has a hand-written row for a principle of the domain.
func (d *Domain) HasMatrixRows() bool {
	return slices.ContainsFunc(d.Principles, func(p *Principle) bool { return len(p.MatrixRows) > 0 })
}

// HasTraces reports whether a sentence or a row names a core principle for any principle of the domain.
func (d *Domain) HasTraces() bool {
	return slices.ContainsFunc(d.Principles, func(p *Principle) bool { return len(p.CoreNumbers()) > 0 })
}

// listsTrace reports whether a cell has the principle or the core principles of a trace.
func (d *Document) listsTrace(cell *parse.Block) bool {
	t := d.traceTables[cell.Table]
	return t != nil && (cell.Column == t.Column("P-rule") || cell.Column == t.Column("Core"))
}
