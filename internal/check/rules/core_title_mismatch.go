package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var coreTitleMismatch = &check.Rule{
	Name:     "core/title-mismatch",
	Severity: diag.Error,
	Summary:  "a core principle is cited with the wrong title",
	Run:      judgeTypos,
	Part: func(p *check.Pass) {
		if p.Corpus.Core == nil {
			return // the titles are then learned from the citations
		}
		reportTitles(p, coreBook(p.Corpus), func(i int) []*corpus.Reference { return p.Corpus.CoreCitations(p.Corpus.Cores[i]) })
	},
}
