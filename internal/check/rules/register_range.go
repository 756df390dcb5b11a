package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var registerRange = &check.Rule{
	Name:     "register/range",
	Severity: diag.Error,
	Summary:  "a range of ids is reversed, too short, or too long",
	Part: func(p *check.Pass) {
		idReferences(p.Corpus, func(ref *corpus.Reference) {
			if fault := wrongRange(ref.Mention); fault != "" {
				p.Report(badRange(ref, fault))
			}
		})
	},
}

func badRange(ref *corpus.Reference, fault string) *diag.Diagnostic {
	m := ref.Mention
	found := diag.At(ref.From.File, ref.Span, ref.Text).Say("the range “%s” %s", ref.Text, fault).Help("check the first and last numbers of the range")
	first, last, _ := strings.Cut(strings.TrimPrefix(ref.Text, m.Prefix+"-"), "..")
	switch {
	case m.RangeEnd < m.Number:
		found.DidYouMean(m.Prefix + "-" + last + ".." + first)
	case m.RangeEnd == m.Number:
		found.DidYouMean(m.Prefix + "-" + first)
	}
	return found
}
