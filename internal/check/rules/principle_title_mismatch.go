package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var principleTitleMismatch = &check.Rule{
	Name:     "principle/title-mismatch",
	Severity: diag.Error,
	Summary:  "a principle is cited with the wrong title",
	Run:      judgeTypos,
	Part: func(p *check.Pass) {
		for d, book := range citedBooks(p.Corpus) {
			reportTitles(p, book, func(i int) []*corpus.Reference { return p.Corpus.Citations(d.Principles[i]) })
		}
	},
}
