package mutation

import (
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/genblock"
	"atelier/internal/feature/review"
	"atelier/internal/parse"
)

var generatedFaults = []Operator{
	{"generated/stale", func(s *Sound) []Mutant {
		var out []Mutant
		for _, d := range s.Documents {
			for _, t := range d.Tables {
				if !t.Generated {
					continue
				}
				for _, row := range t.Rows {
					out = append(out, at(replace(d, row.Cells[0].Span, "changed"), row.Span.Start))
				}
			}
		}
		return out
	}},
	{"generated/stale", func(s *Sound) []Mutant {
		var out []Mutant
		for _, b := range review.Blocks(s.Corpus) {
			for _, item := range itemLines(b) {
				d, text := b.Document, b.Document.File.Slice(item)
				out = append(out, replace(d, source.Span{Start: item.Start, End: item.End - 1}, "- "+strings.ToUpper(text[2:len(text)-1])),
					insert(d, item.Start, "- one-too-many: item that no table has\n", ""))
				if strings.HasPrefix(d.File.Text[item.End:], "- ") { // else the row that differs isn't an item
					out = append(out, replace(d, item, ""))
				}
			}
		}
		return out
	}},
	{"trace/matrix-mismatch", inHandWrittenMatrix(func(d *corpus.Document, t *parse.Table) []Mutant {
		return xslices.Map(t.Rows, func(row *parse.Row) Mutant {
			return replace(d, row.Cells[1].Span, "C1, C2, C3, C4, C5, C6")
		})
	})},
	{"trace/missing-row", inHandWrittenMatrix(func(d *corpus.Document, t *parse.Table) []Mutant {
		return xslices.Map(t.Rows, func(row *parse.Row) Mutant {
			return at(replace(d, line(d, row.Span.Start), ""), t.Span.Start)
		})
	})},
	{"matrix/missing-domain", inHandWrittenMatrix(func(d *corpus.Document, t *parse.Table) []Mutant {
		return []Mutant{at(replace(d, t.Span, ""), d.TitleSpan.Start)}
	})},
	{"generated/markers", eachBlock(markerFaults)},
	{"generated/markers", eachBlock(func(d *corpus.Document, g *parse.Generated) []Mutant { // a letter too many
		i := strings.Index(d.File.Slice(g.Begin.Span), g.Name)
		return []Mutant{insert(d, g.Begin.Span.Start+i, "x", ""), insert(d, g.Begin.Span.Start+i+len(g.Name), "s", "")}
	})},
}

// inHandWrittenMatrix makes faults in the tables of the matrix, and blanks its markers, so that the rows are
// hand-written.
func inHandWrittenMatrix(f func(*corpus.Document, *parse.Table) []Mutant) func(*Sound) []Mutant {
	return func(s *Sound) []Mutant {
		d := s.Matrix
		var blanks []Edit
		for _, marker := range d.Markers {
			blanks = append(blanks, Edit{d.Path, marker.Span, strings.Repeat(" ", marker.Span.Len())})
		}
		var out []Mutant
		for _, t := range d.Tables {
			for _, m := range f(d, t) {
				m.Edits = slices.Concat(blanks, m.Edits)
				out = append(out, m)
			}
		}
		return out
	}
}

// itemLines returns the lines of the items of a block, with their line ends.
func itemLines(b *genblock.Block) []source.Span {
	var out []source.Span
	at := b.Span.Start
	for line := range strings.Lines(b.Have) {
		if strings.HasPrefix(line, "- ") {
			out = append(out, source.Span{Start: at, End: at + len(line)})
		}
		at += len(line)
	}
	return out
}

func eachBlock(f func(*corpus.Document, *parse.Generated) []Mutant) func(*Sound) []Mutant {
	return func(s *Sound) []Mutant {
		var out []Mutant
		for _, d := range s.Documents {
			for _, g := range d.Document.Generated {
				out = append(out, f(d, g)...)
			}
		}
		return out
	}
}

// markerFaults returns a block within a block, a block that appears twice, and a block without an
// end.
func markerFaults(d *corpus.Document, g *parse.Generated) []Mutant {
	begin := "<!-- atelier:begin " + g.Name + " -->\n"
	out := []Mutant{insert(d, g.End.Span.Start, begin, ""), insert(d, len(d.File.Text), "\n"+begin+"<!-- atelier:end -->\n", begin)}
	if g == d.Document.Generated[len(d.Document.Generated)-1] { // else the next one begins inside of it
		out = append(out, at(replace(d, g.End.Span, ""), g.Begin.Span.Start))
	}
	return out
}
