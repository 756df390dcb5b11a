package rules

import (
	"atelier/internal/check"
	"atelier/internal/diag"
)

var manifestUnlistedDocument = &check.Rule{
	Name:     "manifest/unlisted-document",
	Severity: diag.Error,
	Summary:  "a document has no row in the manifest",
	Run: func(p *check.Pass) {
		m := readableManifest(p.Corpus)
		if m == nil {
			return
		}
		rows := newRowWriter(m)
		for _, d := range p.Corpus.Documents {
			if d.Row != nil || !mustBeListed(p.Corpus, d) {
				continue
			}
			found := diag.At(d.File, titleSpan(d), d.Path).About(d.Path).Say("%s doesn't list %s", m.Document.Path, d.Path).
				Help("add a row for the document").With(shownTitle(m.Document, "the manifest"))
			found.Fix, _ = rows.row(d, "")
			switch domain := d.Domain; {
			case domain == nil:
			case d == domain.First:
				found.Target = domain.Path
				found.Help("add a row for each document in the domain “%s”", domain.Name)
			case domain.First.Row == nil:
				continue // one finding for the whole domain
			}
			p.Report(found)
		}
	},
}
