package rules

import (
	"strings"
	"unicode/utf8"

	"atelier/internal/check"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var principleMalformedHeading = &check.Rule{
	Name:     "principle/malformed-heading",
	Severity: diag.Error,
	Summary:  "the heading of a principle doesn't have the form “### P4. Title”",
	Part: eachBook(func(p *check.Pass, b *rulebook) {
		for _, def := range b.defs {
			if def.Malformed != "" {
				p.Report(b.malformed(def))
			}
		}
	}),
}

func (b *rulebook) malformed(def *parse.Definition) *diag.Diagnostic {
	line, id := lineAt(b.file, def.Section.Body.Start), b.id(def.Number)
	written := strings.TrimSpace(b.file.Slice(line))
	d := diag.At(b.file, def.NumberSpan, id).About(b.file.Path)
	if def.Title == "" {
		return d.Say("the heading “%s” has no title", written).Help("add the principle's title after its number")
	}
	d.Fix = b.rightForm(def, line)
	return d.Say("“%s” should read “### %s. %s”: %s", written, id, def.Title, def.Malformed).Help("use “###”, the number, a period, and the title")
}

// separates reports whether the text between a number and a title is only a separator.
// Several punctuation marks, or a mark attached to the title, may be part of the title.
func separates(text string) bool {
	mark := strings.TrimSpace(text)
	atTitle := strings.TrimRight(text, " \u00a0") == text && strings.TrimLeft(text, " \u00a0") != text
	return mark == "" || utf8.RuneCountInString(mark) == 1 && !atTitle
}

// rightForm rewrites the text before the title, and keeps the title's own markup.
func (b *rulebook) rightForm(def *parse.Definition, line source.Span) *diag.Fix {
	before := strings.TrimLeft(b.file.Slice(source.Span{Start: line.Start, End: def.NumberSpan.Start}), " \t")
	if strings.TrimSpace(strings.TrimLeft(before, "#")) != "" {
		return nil // emphasis around the number
	}
	rest := b.file.Slice(source.Span{Start: def.NumberSpan.End, End: line.End})
	title := strings.TrimLeft(rest, " .:—–-)\u00a0")
	span, right := source.Span{Start: def.NumberSpan.Start - len(before), End: line.End - len(title)}, "### "+b.id(def.Number)+"."
	fix := &diag.Fix{
		Title: "start the heading with “" + right + "”", Safe: separates(rest[:len(rest)-len(title)]),
		Edits: []diag.Edit{{File: b.file, Span: span, Text: right + " "}},
	}
	if def.Section.Setext {
		if b.file.Line(def.Section.Span.End) != b.file.Line(line.Start) {
			return nil // a title over several lines
		}
		underline := b.file.LineSpan(b.file.Line(line.Start) + 1)
		fix.Edits = append(fix.Edits, diag.Edit{File: b.file, Span: source.Span{Start: line.End, End: underline.End}})
	}
	return fix
}
