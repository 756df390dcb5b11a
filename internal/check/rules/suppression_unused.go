package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

var suppressionUnused = &check.Rule{
	Name:     "suppression/unused",
	Severity: diag.Warning,
	Summary:  "an ignore comment has no effect",
	Late:     true,
	Run: eachDocument(func(p *check.Pass, d *corpus.Document) {
		for _, ig := range d.Ignores {
			// The comment may still be needed if its rule didn't run or can't see the text.
			if ig.Reason != "" && !p.Silences(ig) && p.Ran(ig.Rule) && !d.HidesText() {
				found := diag.At(d.File, ig.RuleSpan, ig.Rule).Say("this comment has no effect: %s finds nothing here", ig.Rule).
					Help("remove the comment, or move it directly before the paragraph, list, or table")
				p.Report(removeComment(found, ig.Span))
			}
		}
	}),
}

// partsBlocks reports whether a comment may separate two lists, or a list and a code block.
func partsBlocks(file *source.File, span source.Span) bool {
	below := strings.TrimLeft(file.From(span.End), "\n")
	return below != "" && strings.ContainsRune(" \t-*+0123456789", rune(below[0]))
}

// linesOf extends a span that fills its lines to include the newline. If there are blank
// lines on both sides, it includes one of them.
func linesOf(file *source.File, span source.Span) source.Span {
	first, last := file.LineSpan(file.Line(span.Start)), file.LineSpan(file.Line(span.End))
	if first.Start != span.Start || last.End != span.End {
		return span
	}
	end := min(last.End+1, file.Size())
	above := strings.TrimSuffix(file.Slice(source.Span{End: first.Start}), "\n")
	if (above == "" || strings.HasSuffix(above, "\n")) && end < file.Size() && strings.HasPrefix(file.From(end), "\n") {
		end++
	}
	return source.Span{Start: first.Start, End: end}
}
