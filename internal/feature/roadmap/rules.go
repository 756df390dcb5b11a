package roadmap

import (
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

var sharedPlan = check.NewShared(Read)

func roadmapStatusMismatch(p *check.Pass) {
	for _, problem := range sharedPlan.Get(p).Conflicts() {
		p.Report(problem)
	}
}

func roadmapUncoveredRequirement(p *check.Pass) {
	l := sharedPlan.Get(p)
	if len(l.Phases) == 0 {
		return
	}
	named := map[string]bool{}
	naming := map[*Phase]bool{}
	for _, phase := range l.Phases {
		for _, r := range phase.Requirements {
			named[r.ID] = true
			naming[phase] = true
		}
	}
	reported := map[*corpus.Entry]bool{} // one entry can be a range of ids
	for _, r := range l.Requirements {
		if l.Requirement(r.ID) != r || reported[r.Entry] {
			continue // only the first row of an id counts
		}
		if found := uncovered(l, r, naming[r.Phase] && !named[r.ID]); found != nil {
			reported[r.Entry] = true
			p.Report(found)
		}
	}
}

// uncovered returns a finding if no phase covers a requirement. unnamed means that the row
// of its phase lists other requirements, but no row lists this one.
func uncovered(l *Plan, r *Requirement, unnamed bool) *diag.Diagnostic {
	found := diag.At(r.Register.Document.File, r.Mention.Span, r.ID)
	switch {
	case !r.Place.HasPhase:
		found.Say("%s isn't assigned to a phase", r.ID).Help("add its milestone and phase, such as v0.4 P2")
	case r.Phase == nil:
		found.Span = r.Cell("phase", "since")
		found.Say("%s is assigned to %s, which isn't in the roadmap", r.ID, r.Since).
			Help("assign it to a phase in the roadmap")
	case r.Phase.Done() && !r.Met():
		found.Span = r.Cell("status")
		found.Say("%s is “%s”, but its phase %s is complete", r.ID, r.Status, r.Since).
			Help("complete the requirement, move it to a later phase, or reopen the phase").
			See(l.Roadmap.File, r.Phase.StatusSpan, "the phase's status")
	case unnamed:
		found.Say("%s is assigned to %s, but the roadmap doesn't list it there", r.ID, r.Since).
			Help("add the id to the phase's row").See(l.Roadmap.File, r.Phase.NumberSpan, "the phase's row")
	default:
		return nil
	}
	if found.Span.Len() == 0 {
		found.Span = r.Mention.Span
	}
	return found
}

// roadmapUnknownPhase compares each Since with the roadmap. The roadmap may leave out phases before
// its first one, and the milestones of planned documents.
func roadmapUnknownPhase(p *check.Pass) {
	l := sharedPlan.Get(p)
	m := p.Corpus.Manifest
	if m == nil || len(l.Phases) == 0 {
		return
	}
	first := slices.MinFunc(l.Phases, func(a, b *Phase) int { return a.Place.Compare(b.Place) })
	for _, row := range m.Rows {
		since, ok := corpus.ParseSince(row.SinceText)
		isUnknown := ok && since.HasPhase && since.Compare(first.Place) > 0 && l.Phase(since) == nil
		if isUnknown && !row.Planned {
			found := diag.At(m.Document.File, row.SinceCell.CellSpan(), row.SinceText).About(l.Roadmap.Path)
			found.Group = row.SinceText
			p.Report(found.Say("the roadmap has no phase “%s”", row.SinceText).
				Help("correct the phase, or add it to %s", l.Roadmap.Path).
				See(l.Roadmap.File, first.Table.Header[0].Span, "the roadmap"))
		}
	}
}

func roadmapUnreadPhase(p *check.Pass, d *corpus.Document) {
	if d.Kind != corpus.KindRoadmap {
		return
	}
	for _, t := range d.Tables {
		schema := d.Schema(t)
		found := diag.At(d.File, t.Header[0].CellSpan(), t.Name(0))
		version, _ := corpus.MilestoneOf(t)
		switch {
		case t.Generated:
		case schema == nil && t.HasColumn("key deliverables"):
			p.Report(found.Say("this table has deliverables, but its first column isn't “Phase”, so it isn't checked").
				Help("start the table with the column “Phase”"))
		case schema == nil || schema.Name != "roadmap":
		case version == "":
			p.Report(found.Say("this table of phases has no milestone, so it isn't checked").
				Help("put it below a heading that starts with the version, such as “## v0.4 Messaging”"))
		default:
			unnumberedPhases(p, d, t, version)
		}
	}
}

func unnumberedPhases(p *check.Pass, d *corpus.Document, t *parse.Table, version string) {
	for _, row := range t.Rows {
		text := strings.Trim(row.Cells[0].Prose.Text, " -–—")
		if text != "" && corpus.PhaseID(version, row) == "" {
			p.Report(diag.At(d.File, row.Cells[0].CellSpan(), version+" "+text).
				Say("%s isn't the number of a phase, so this row isn't checked", plaintext.Quote(text)).
				Help("write a whole number, such as “2” or “P2”"))
		}
	}
}

// missingDeliverables reports the missing files of each completed phase as a group. A broken link has its own finding.
func missingDeliverables(p *check.Pass, d *corpus.Document) {
	if d.Kind != corpus.KindRoadmap {
		return
	}
	for _, phase := range sharedPlan.Get(p).Phases {
		for _, missing := range phase.Missing() {
			if missing.Linked || !phase.Done() {
				continue
			}
			found := diag.At(d.File, missing.Span, missing.Path).About(missing.Path)
			found.Group = phase.ID
			p.Report(found.Say("%s is complete, but “%s” doesn't exist", phase.ID, missing.Path).
				Help("create the file, correct or remove the path, or change the status of the phase"))
		}
	}
}

func unreadableState(p *check.Pass) {
	for _, problem := range UnreadFiles(p.Corpus) {
		found := *problem // other checks share the original
		p.Report(&found)
	}
}

func inputs(c *corpus.Corpus) []check.Input {
	var list []check.Input
	l := Read(c)
	if len(l.Phases) > 0 {
		list = append(list, check.Input{What: "the roadmap", Path: c.Config.Roadmap})
	}
	if l.State != nil {
		list = append(list, check.Input{What: "the current phase", Path: l.State.File.Path})
	}
	return list
}
