package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var markdownHeadingJump = &check.Rule{
	Name:     "markdown/heading-jump",
	Severity: diag.Info,
	Summary:  "a heading skips a level",
	Part: eachDocument(func(p *check.Pass, d *corpus.Document) {
		var above *parse.Section
		for _, s := range d.Sections {
			if s.Block.Generated || s.Block.Quote > 0 {
				continue // a quotation has its own levels
			}
			// A principle always has level 3.
			if above != nil && s.Level > above.Level+1 && !definesAt(d, s.Span) {
				p.Report(diag.At(d.File, s.Span, s.Text).Say("the heading level jumps from %d to %d", above.Level, s.Level).
					Help("change the heading to level %d, or add the missing level above it", above.Level+1).
					See(d.File, above.Span, "the previous heading"))
			}
			above = s
		}
	}),
}
