package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var markdownFenceLanguage = &check.Rule{
	Name:     "markdown/fence-language",
	Severity: diag.Info,
	Summary:  "a code block has no language",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		for _, f := range d.Fences {
			if f.Indented || f.Open() || f.Language != "" || inGenerated(d, f.Span.Start) {
				continue
			}
			line, _, _ := strings.Cut(strings.TrimLeft(f.Text, "\n"), "\n")
			p.Report(diag.At(d.File, restOfLine(d.File, f.Span.Start), line).Say("the code block has no language").
				Help("add a language to the first line, such as “%[1]sgo”, or “%[1]stext” for plain text", f.Marks))
		}
	}),
}
