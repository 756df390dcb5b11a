package rules

import (
	"slices"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/ledger"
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

// unknownPhases compares each Since with the roadmap. The roadmap may leave out phases before
// its first one, and the milestones of planned documents.
func unknownPhases(p *check.Pass) {
	l, m := check.Shared(p, ledger.Read), p.Corpus.Manifest
	if m == nil || len(l.Phases) == 0 {
		return
	}
	first := slices.MinFunc(l.Phases, func(a, b *ledger.Phase) int { return a.Place.Compare(b.Place) })
	for _, row := range m.Rows {
		since, ok := corpus.ParseSince(row.SinceText)
		if ok && !row.Planned && since.Phase > 0 && since.Compare(first.Place) > 0 && l.Phase(since) == nil {
			found := diag.At(m.Document.File, cellSpan(row.SinceCell), row.SinceText).About(l.Roadmap.Path)
			found.Severity, found.Tier, found.Group = diag.Warning, diag.Summaries, row.SinceText
			p.Report(found.Say("the roadmap has no phase “%s”", row.SinceText).Help("correct the phase, or add it to %s", l.Roadmap.Path).
				See(l.Roadmap.File, first.Table.Header[0].Span, "the roadmap"))
		}
	}
}

var manifestMalformedSince = &check.Rule{
	Name:     "manifest/malformed-since",
	Severity: diag.Error,
	Summary:  "a row in the manifest has an invalid milestone or phase",
	Part:     fromSchema,
	Run:      unknownPhases,
}
