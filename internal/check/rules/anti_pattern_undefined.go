package rules

import (
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var antiPatternUndefined = &check.Rule{
	Name:     "anti-pattern/undefined",
	Severity: diag.Error,
	Summary:  "a document names an unknown anti-pattern",
	Part: func(p *check.Pass) {
		for _, ref := range p.Corpus.References {
			if ref.Kind == corpus.ToAntiPattern && ref.Status == corpus.Dangling && !ref.Generated {
				p.Report(undefinedAntiPattern(p.Corpus, ref))
			}
		}
	},
}

func undefinedAntiPattern(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	found := diag.At(ref.From.File, ref.Span, ref.Text).Say("unknown anti-pattern “%s”", ref.Text).
		Help("correct the id, or add it to the anti-pattern register")
	// Search the list, because the index doesn't contain malformed ids.
	if i := slices.IndexFunc(c.AntiPatterns, func(a *corpus.AntiPattern) bool { return a.ID == ref.Suggestion }); i >= 0 && ref.Suggestion != "" {
		a := c.AntiPatterns[i]
		typo := corpus.EditDistance(ref.Text, a.ID, 2) <= 2 && corpus.SameNumbers(ref.Text, a.ID) && strings.Count(ref.Text, "-") == strings.Count(a.ID, "-")
		return found.DidYouMean(a.ID).SafeIf(typo).See(a.Document.File, a.Span, "the registered id")
	}
	register := c.AntiPatterns[0].Document
	return found.See(register.File, register.TitleSpan, "the register")
}
