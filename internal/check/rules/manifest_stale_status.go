package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

const statusComplete = "complete"

var manifestStaleStatus = &check.Rule{
	Name:     "manifest/stale-status",
	Severity: diag.Warning,
	Summary:  "a document exists, but its status isn't “complete”",
	Run: func(p *check.Pass) {
		m := p.Corpus.Manifest
		if m == nil {
			return
		}
		for _, row := range m.Rows {
			if row.Exists && row.StatusCell != nil && row.Status != statusComplete {
				p.Report(staleStatus(m, row))
			}
		}
	},
}

func staleStatus(m *corpus.Manifest, row *corpus.ManifestRow) *diag.Diagnostic {
	found := diag.At(m.Document.File, cellSpan(row.StatusCell), row.Path).
		Say("%s exists, but its status is “%s”", row.Path, row.Status).Help("change the status to “complete”")
	if row.Status == "" {
		found.Say("%s exists, but has no status", row.Path)
	}
	return fillCell(found, row.StatusCell, statusComplete).SafeIf((row.Status == "" || row.Status == "planned") && !holdsRemark(found.File, row.StatusCell))
}
