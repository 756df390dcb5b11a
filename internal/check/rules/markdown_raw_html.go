package rules

import (
	"cmp"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var markdownRawHTML = &check.Rule{
	Name:     "markdown/raw-html",
	Severity: diag.Warning,
	Summary:  "a document has HTML that the site doesn't show",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		covered := 0 // the end of the last reported element
		for _, tag := range d.RawHTML {
			if tag.Closing || tag.Fate < parse.Unclosed || tag.Span.Start < covered || inGenerated(d, tag.Span.Start) {
				continue
			}
			if tag.End != nil {
				covered = tag.End.Span.End
			}
			p.Report(rawHTML(d.File, tag))
		}
		for _, b := range d.BehindComments {
			if !inGenerated(d, b.Text.Start) {
				p.Report(behindComment(d, b))
			}
		}
	}),
}

func rawHTML(file *source.File, tag *parse.RawHTML) *diag.Diagnostic {
	text := file.Slice(tag.Span)
	found := diag.At(file, tag.Span, text)
	switch tag.Fate {
	case parse.Unclosed:
		return found.Say("%s has no closing tag", inQuotes(text)).Help("add “</%s>” in the same paragraph, list item, or quote", tag.Tag)
	case parse.Unknown:
		return found.Say("%s looks like an HTML tag, so GitHub hides it", inQuotes(text)).
			Help("put it in backticks, or escape the bracket as “\\<”").Suggest("escape it", point(tag.Span.Start), `\`)
	}
	found.Severity = diag.Info // another site generator may show it
	return found.Say("%s is removed from the published page", inQuotes(text)).Help("%s", cmp.Or(insteadOf[tag.Tag], "use Markdown instead, or remove it"))
}

const useLink = "use a link instead: “[text](URL)”"

// insteadOf has the help for tags that the site removes.
var insteadOf = map[string]string{
	"audio": useLink, "embed": useLink, "iframe": useLink, "object": useLink, "video": useLink,
	"script": "remove it", "style": "remove it", "svg": "save the image as a file, and embed it with “![description](path)”",
	"textarea": "use a fenced code block instead",
}

// behindComment returns the finding for text that follows a comment on the same line.
func behindComment(d *corpus.Document, b parse.BehindComment) *diag.Diagnostic {
	text := d.File.Slice(b.Text)
	return diag.At(d.File, b.Text, text).Say("%s isn't read as Markdown, because its line starts with a comment", inQuotes(text)).
		Help("put the comment on its own line, or after the text").See(d.File, b.Comment, "the comment").
		Suggest("break the line after the comment", source.Span{Start: b.Comment.End, End: b.Text.Start}, "\n"+leadOf(d.File, b.Comment.Start))
}

// leadOf returns the prefix that keeps a new line in the same quote or list item as an offset.
func leadOf(file *source.File, at int) string {
	lead := file.Slice(source.Span{Start: file.LineSpan(file.Line(at)).Start, End: at})
	return strings.Map(func(r rune) rune {
		if r == '>' || r == '\t' {
			return r
		}
		return ' '
	}, lead)
}
