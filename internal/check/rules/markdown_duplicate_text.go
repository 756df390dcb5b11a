package rules

import (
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
		last := map[string]int{} // the latest line with each text, reused to save memory
		for _, d := range p.Corpus.Documents {
			duplicateText(p, d, last)
		}
	},
}

// duplicateText finds lines, paragraphs, or sections that are directly followed by a copy.
// In a domain, it also finds copies of longer text anywhere in the document.
func duplicateText(p *check.Pass, d *corpus.Document, last map[string]int) {
	const aFewWords, manyWords = 8, 25 // shorter text is often repeated on purpose
	file := d.File
	clear(last)
	distance, end := 0, 0 // the previous line's distance from its copy, and the end of the last duplicate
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
			found := diag.At(file, line, text).Say("the text that starts with %s appears twice", inQuotes(text)).
				Help("remove one copy").See(file, above, "the first copy")
			if d.Domain != nil {
				found.Severity = diag.Error // this withholds findings about duplicated principles and rows
			}
			p.Report(found)
		}
	}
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

// proseLines returns the numbers of all lines with text outside tables and generated blocks.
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
