package roadmap

import (
	"path"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

// contradictions compares the roadmap with the phases in the manifest and in the registers.
func contradictions(p *check.Pass) {
	l := sharedPlan.Get(p)
	compareRequirementPhases(p, l)
	compareEntryPhases(p, l)
	if m := p.Corpus.Manifest; m != nil {
		compareDocumentPhases(p, m, l)
		undeliveredDocuments(p, m, l)
	}
}

// compareDocumentPhases reports a Since that is later than the first phase that delivers the document. An earlier Since
// means that the phase revises the document.
func compareDocumentPhases(p *check.Pass, m *corpus.Manifest, l *Plan) {
	type delivery struct {
		phase *Phase
		path  string
	}
	first := map[string]*Phase{}
	spans := map[delivery]source.Span{}
	for _, phase := range l.Phases {
		for _, d := range phase.Deliverables {
			spans[delivery{phase, d.Path}] = d.Span
			if old := first[d.Path]; old == nil || phase.Place.Compare(old.Place) < 0 {
				first[d.Path] = phase
			}
		}
	}
	for _, row := range m.Rows {
		delivered := first[row.Path]
		date := p.Corpus.DateOf(row.Path)
		if delivered == nil || date.Source != corpus.FromManifest || !delivered.Place.Before(date.Since) {
			continue
		}
		if date.Since.HasPhase && l.Phase(date.Since) == nil {
			continue // roadmapUnknownPhase reports a phase that the roadmap lacks
		}
		found := diag.At(m.Document.File, row.SinceCell.CellSpan(), row.Path).
			Say("the phase of %s is “%s” in the manifest, but “%s” in the roadmap",
				row.Path, row.SinceText, delivered.ID).
			Help("correct the manifest or the roadmap").
			See(l.Roadmap.File, spans[delivery{delivered, row.Path}], "the deliverable")
		found.Tier = diag.TierLinks // it explains other findings about the order
		if row.Unphased() && row.InPathColumn() {
			found.Suggest("use the phase from the roadmap", found.Span, delivered.ID)
		}
		p.Report(found)
	}
}

// undeliveredDocuments reports documents that the roadmap leaves out, although their completed phase
// lists the other files of their domain.
func undeliveredDocuments(p *check.Pass, m *corpus.Manifest, l *Plan) {
	listed := map[string]bool{}
	folders := map[[2]string]bool{}
	for _, phase := range l.Phases {
		checkable := phase.Done() && len(phase.Missing()) == 0
		for _, d := range phase.Deliverables {
			listed[d.Path] = true
			folders[[2]string{phase.ID, path.Dir(d.Path)}] = checkable
		}
	}
	for _, row := range m.Rows {
		phase := l.Phase(row.Since)
		dir := path.Dir(row.Path)
		omitted := row.Exists && p.Corpus.InCollection(row.Path) && !listed[row.Path] && !listed[dir]
		isBySince := p.Corpus.DateOf(row.Path).Source == corpus.FromManifest
		if omitted && isBySince && phase != nil && folders[[2]string{phase.ID, dir}] {
			found := diag.At(m.Document.File, row.SinceCell.CellSpan(), row.Path).
				See(l.Roadmap.File, phase.NumberSpan, "the phase")
			found.Severity = diag.Warning
			p.Report(found.Say("%s dates from %s, but isn't among the deliverables of that phase", row.Path, phase.ID).
				Help("add it to the roadmap, or correct the phase"))
		}
	}
}

// compareRequirementPhases reports requirements that the roadmap lists only in other phases than their own.
func compareRequirementPhases(p *check.Pass, l *Plan) {
	listedIn := map[*corpus.Entry]*Phase{}
	for _, phase := range l.Phases {
		for _, r := range phase.Requirements {
			if listedIn[r.Entry] == nil || phase == r.Phase {
				listedIn[r.Entry] = phase
			}
		}
	}
	for _, r := range l.Requirements {
		if listed := listedIn[r.Entry]; listed != nil && r.Phase != nil && listed != r.Phase {
			delete(listedIn, r.Entry) // one finding for a range of ids
			p.Report(diag.At(r.Register.Document.File, r.Cell("phase", "since"), r.ID).
				Say("%s is assigned to %s, but the roadmap lists it in %s", r.ID, r.Phase.ID, listed.ID).
				Help("correct the register or the roadmap").
				See(l.Roadmap.File, listed.NumberSpan, "the phase that lists it"))
		}
	}
}

// compareEntryPhases reports decisions and ideas from a phase that the roadmap doesn't have. The
// roadmap may leave out the phases before its first one.
func compareEntryPhases(p *check.Pass, l *Plan) {
	if len(l.Phases) == 0 {
		return
	}
	first := slices.MinFunc(l.Phases, func(a, b *Phase) int { return a.Place.Compare(b.Place) })
	for _, r := range p.Corpus.Registers {
		for _, e := range r.Entries {
			since, valid := corpus.ParseSince(e.Since)
			mistyped := !valid && strings.HasPrefix(e.Since, "v")
			unknown := since.HasPhase && since.Compare(first.Place) > 0 && l.Phase(since) == nil
			if (unknown || mistyped) && r.Kind != corpus.Requirements { // see roadmapUncoveredRequirement
				found := diag.At(r.Document.File, r.Table.Cell(e.Row, "Since").CellSpan(), e.ID).
					See(l.Roadmap.File, first.Table.Header[0].Span, "the roadmap")
				found.Severity = diag.Warning
				p.Report(found.Say("%s dates from %s, which isn't in the roadmap", e.ID, e.Since).
					Help("correct the phase, or add it to the roadmap"))
			}
		}
	}
}
