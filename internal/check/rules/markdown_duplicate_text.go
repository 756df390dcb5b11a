package rules

import (
	"fmt"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var markdownDuplicateText = &check.Rule{
	Name:     "markdown/duplicate-text",
	Severity: diag.Warning,
	Guess:    true,
	Summary:  "a document has the same text twice",
	Part: func(p *check.Pass) {
		last := map[string]int{}
		for _, d := range p.Corpus.Documents {
			clear(last)
			for _, found := range duplicateText(d, last) {
				if d.Domain != nil {
					found.Severity = diag.Error // principles and rows may occur twice as well
				}
				p.Report(found)
			}
		}
	},
}

// duplicateText finds text that occurs twice: a line, a paragraph, or several sections. The
// second one directly follows the first. In a domain, longer text isn't repeated at all.
// In last, it notes the line where each text was seen last.
func duplicateText(d *corpus.Document, last map[string]int) []*diag.Diagnostic {
	const aFewWords, manyWords = 8, 25 // fewer are a label, or repeated on purpose
	file := d.File
	var found []*diag.Diagnostic
	distance, end := 0, 0 // from the same text to the line above, and where the last duplicate ends
	for _, number := range proseLines(d) {
		line := file.LineSpan(number)
		text := file.Slice(line)
		first, seen := last[text]
		last[text] = number
		compared := number-first == distance // together with the line above
		distance = number - first
		if !seen || compared || line.Start < end {
			continue
		}
		above := file.LineSpan(first)
		same := commonText(file.Slice(source.Span{Start: above.Start, End: line.Start}), file.From(line.Start))
		words := len(strings.Fields(same))
		adjacent := strings.TrimSpace(file.Slice(source.Span{Start: above.Start + len(same), End: line.Start})) == ""
		if words >= aFewWords && adjacent || words >= manyWords && d.Domain != nil {
			end = line.Start + len(same)
			found = append(found, &diag.Diagnostic{
				File: file, Span: line, Target: text,
				Message: fmt.Sprintf("the text that starts with %s occurs twice", inQuotes(text)),
				Hint:    "remove one of the two",
				Related: []diag.Related{{File: file, Span: above, Message: "the same text"}},
			})
		}
	}
	return found
}

// commonText is the lines that two texts have in common at their starts.
func commonText(a, b string) string {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	if n == len(b) && n < len(a) && a[n] == '\n' {
		return a[:n]
	}
	return a[:strings.LastIndexByte(a[:n], '\n')+1]
}

// proseLines are the lines with prose, without those of tables and generated blocks.
func proseLines(d *corpus.Document) []int {
	lines := make([]int, 0, d.File.Lines())
	for _, b := range d.Blocks {
		if b.Generated || b.Kind == parse.CellBlock || b.Span.Len() == 0 {
			continue
		}
		for line, last := d.File.Line(b.Span.Start), d.File.Line(b.Span.End); line <= last; line++ {
			lines = append(lines, line)
		}
	}
	return lines
}
