package changes

import (
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

const undatedRule = "change/undated-document"

func changeUndatedDocument(p *check.Pass) {
	if p.Base == nil {
		return
	}
	c := p.Corpus
	added := matchDocuments(p.Base.Corpus, c).added
	dates := datesToRecord(p.Base.Corpus, c, added)
	fix := recordDates(c, dates)
	for _, d := range added {
		now := c.DateOf(d.Path)
		planned, isPlanned := dates[d.Path]
		found := diag.At(d.File, d.TitleSpan, d.Path)
		switch {
		case d.Kind == corpus.KindFirstPrinciples && now.Source == corpus.Assumed:
			found.Say("the new domain “%s” has no date, so the direction of its links is unknown", d.Domain.Name).
				Help("name “%s/” in a phase of %s, or give it a “Since” in %s",
					d.Domain.Path, p.Config.Roadmap, p.Config.Manifest)
		case !isPlanned:
			continue
		case now.Source == corpus.Undated:
			found.Say("the new document “%s” has no date, so the direction of its links is unknown", d.Path)
		default:
			found.Say("the new document “%s” would count as %s, but %s plans it", d.Path, now.Text, planned.Text)
		}
		if now.File != nil && now.File != d.File {
			found.See(now.File, now.Span, "the wrong date comes from here") // this withholds its back-links
		}
		if isPlanned && fix != nil {
			found.Fix = fix
			found.Help("to record %s in %s, run %s", planned.Text, p.Config.Manifest, p.FixCommand())
		} else if found.Hint == "" {
			found.Help("record %s as its date, in a manifest that atelier reads", planned.Text)
		}
		p.Report(found)
	}
}

// datesToRecord returns, by path, the phase that plans each new document that [needsDate]. That is the first
// unfinished phase that names its path, or else the nearest folder around it.
//
// For a guide, only the current milestone counts, because a later one may plan other guides in the same folder. If the
// base has no roadmap, nobody knows which milestone that is.
func datesToRecord(before, after *corpus.Corpus, added []*corpus.Document) map[string]corpus.Date {
	unfinished := xslices.Filter(after.RoadmapPhases(), func(p *corpus.RoadmapPhase) bool {
		return !before.IsFinished(corpus.Date{Phase: p})
	})
	slices.SortStableFunc(unfinished, func(a, b *corpus.RoadmapPhase) int { return a.Place.Compare(b.Place) })
	current := xslices.Filter(unfinished, func(p *corpus.RoadmapPhase) bool {
		return before.HasRoadmap() && p.Version() == unfinished[0].Version()
	})
	forDomains, forGuides := firstPhases(unfinished), firstPhases(current)
	dates := map[string]corpus.Date{}
	for _, d := range added {
		phases := forGuides
		if d.Kind == corpus.KindFirstPrinciples {
			phases = forDomains
		}
		if phase := corpus.Nearest(phases, d.Path); phase != nil && needsDate(before, after, d) {
			dates[d.Path] = corpus.Date{Text: phase.ID}
		}
	}
	return dates
}

// firstPhases returns the first of some phases that names each file or folder.
func firstPhases(phases []*corpus.RoadmapPhase) map[string]*corpus.RoadmapPhase {
	byPath := map[string]*corpus.RoadmapPhase{}
	for _, phase := range slices.Backward(phases) {
		for _, d := range phase.Deliverables {
			byPath[d.Path] = phase
		}
	}
	return byPath
}

// needsDate reports whether a new document would have no date, or that of finished work.
func needsDate(before, after *corpus.Corpus, d *corpus.Document) bool {
	switch {
	case d.Kind != corpus.KindFirstPrinciples && d.Kind != corpus.KindDerived && d.Kind != corpus.KindGuide:
		return false
	case d.Kind == corpus.KindDerived && before.Document(d.Domain.First.Path) == nil:
		return false // it follows its new domain
	case after.Manifest.StatesDateOf(d.Path) && !replacesGuide(before, d):
		return false
	}
	date := after.DateOf(d.Path)
	return date.Source == corpus.Undated || date.Source == corpus.Assumed || before.IsFinished(date)
}

// replacesGuide reports whether a document is the principles of a folder such as languages/go/, which used to be the
// guide languages/go.md. Its date in the manifest then came along from that guide.
func replacesGuide(before *corpus.Corpus, d *corpus.Document) bool {
	return d.Kind == corpus.KindFirstPrinciples && before.Document(d.Domain.Path+".md") != nil
}
