package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

var markdownUnclosedComment = &check.Rule{
	Name:     "markdown/unclosed-comment",
	Severity: diag.Error,
	Summary:  "a comment is never closed, so the text after it disappears",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		for _, comment := range d.OpenComments {
			if inGenerated(d, comment.Span.Start) {
				continue
			}
			opening := restOfLine(d.File, comment.Span.Start)
			found := diag.At(d.File, opening, d.File.Slice(opening)).Help("close it with “-->”")
			if comment.Inner.Len() > 0 {
				found.See(d.File, comment.Inner, "this comment is inside it")
			}
			if comment.Near.Len() > 0 {
				found.See(d.File, comment.Near, "this doesn't close the comment").Suggest(changeTo("-->"), comment.Near, "-->")
			}
			p.Report(found.Say("the comment %s isn't closed, so readers don't see the text after it", inQuotes(found.Target)))
		}
	}),
}

// blankLine reports whether a line is empty except for quote markers.
func blankLine(file *source.File, number int) bool {
	return strings.Trim(file.Slice(file.LineSpan(number)), " \t>") == ""
}
