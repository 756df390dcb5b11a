package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var markdownAccidentalList = &check.Rule{
	Name:     "markdown/accidental-list",
	Severity: diag.Warning,
	Guess:    true,
	Summary:  "a wrapped line accidentally starts a list or a heading",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		for _, a := range d.Accidental {
			if !inGenerated(d, a.Span.Start) {
				p.Report(accidentalList(d, a))
			}
		}
	}),
}

func accidentalList(d *corpus.Document, a parse.AccidentalList) *diag.Diagnostic {
	what := "a list"
	if a.Marker == "#" {
		what = "a heading"
	}
	return diag.At(d.File, a.Span, a.Marker).
		Say("this wrapped line starts with “%s”, so it becomes %s in the middle of a sentence", a.Marker, what).
		Help("break the line at a different word; if you do want %s, put a blank line before it", what).
		See(d.File, a.Before, "the sentence starts here").Suggest("escape the marker", point(a.Span.End-1), `\`)
}
