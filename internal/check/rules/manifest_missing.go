package rules

import (
	"cmp"

	"atelier/internal/check"
	"atelier/internal/diag"
)

var manifestMissing = &check.Rule{
	Name:     "manifest/missing",
	Severity: diag.Info,
	Summary:  "the corpus has no manifest",
	Run: func(p *check.Pass) {
		c := p.Corpus
		switch {
		case len(c.Domains) == 0 || c.Config.Plain:
		case c.Manifest == nil:
			first := cmp.Or(c.Core, c.Domains[0].First)
			p.Report(diag.At(first.File, titleSpan(first), c.Config.Manifest).
				Say("the corpus has no %s, so atelier doesn't know the order of the documents", c.Config.Manifest).
				Help("create the file with a “| Path | Title |” table that lists the documents from oldest to newest"))
		case len(c.Manifest.Tables) == 0:
			m := c.Manifest.Document
			p.Report(diag.At(m.File, titleSpan(m), m.Path).Say("%s has no table of documents, so atelier doesn't know their order", m.Path).
				Help("add a “| Path | Title |” table that lists the documents from oldest to newest"))
		}
	},
}
