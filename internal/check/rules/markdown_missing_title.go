package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var markdownMissingTitle = &check.Rule{
	Name:     "markdown/missing-title",
	Severity: diag.Warning,
	Guess:    true, // other sites also take titles from their menus
	Summary:  "a document has no title, or more than one",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		switch all := topHeadings(d); {
		case d.Title == "":
			p.Report(missingTitle(d, all))
		case len(all) > 1 && p.Corpus.HoldsDomains(): // other sites allow several titles
			p.Report(diag.At(d.File, all[1].Span, all[1].Text).Say("the document has a second title, %s", inQuotes(all[1].Text)).
				Help("start the heading with “##”").See(d.File, all[0].Span, "the first title"))
		}
	}),
}

func missingTitle(d *corpus.Document, top []*parse.Section) *diag.Diagnostic {
	if len(top) > 0 {
		return diag.At(d.File, top[0].Span, d.Path).Say("the title is empty").Help("add a title after the “#”")
	}
	if line := unspacedTitle(d); line.Len() > 0 {
		return diag.At(d.File, line, d.Path).Say("%s isn't a heading, so the document has no title", inQuotes(d.File.Slice(line))).
			Help("add a space after the “#”").Suggest("add a space", point(line.Start+1), " ")
	}
	return diag.At(d.File, titleSpan(d), d.Path).Say("the document has no title").Help("start the document with “# Title”")
}

// topHeadings are the headings of level 1. A wrapped line that starts with “#” isn't one.
func topHeadings(d *corpus.Document) []*parse.Section {
	var out []*parse.Section
	for _, s := range d.Sections {
		if s.Level == 1 && (len(out) == 0 || s.Setext || blankLine(d.File, d.File.Line(s.Span.Start)-1)) {
			out = append(out, s)
		}
	}
	return out
}

// unspacedTitle is the first line of a document if it is “#Title”, which is a paragraph.
func unspacedTitle(d *corpus.Document) source.Span {
	if len(d.Blocks) == 0 || d.Blocks[0].Kind != parse.ParagraphBlock || d.Blocks[0].Quote > 0 || d.Blocks[0].Item != nil {
		return source.Span{}
	}
	line := restOfLine(d.File, d.Blocks[0].Span.Start)
	if text := d.File.Slice(line); len(text) < 2 || text[0] != '#' || text[1] == '#' || text[1] == ' ' {
		return source.Span{}
	}
	return line
}
