package corpus

import (
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
)

// A DateSource says how atelier knows the date of a document.
type DateSource uint8

// The sources of dates.
const (
	// Undated means that the document has no date.
	Undated DateSource = iota
	// FromManifest is a cell of the column Since.
	FromManifest
	// FromRoadmap is a deliverable of a phase.
	FromRoadmap
	// Assumed is the earliest milestone of the roadmap, for a domain that no phase names.
	Assumed
)

// A Date is the milestone and phase in which a document was written. It decides the direction of links.
type Date struct {
	Since  Since
	Source DateSource
	// Text is the date for a message: "v0.4 P2", "v0.1", or "no milestone" for [NoPhase].
	Text string
	// File and Span are the name in the row that the date comes from. An assumed date has no row, so they are the
	// title of the domain. File is nil if there is no such place.
	File *source.File
	Span source.Span
	// Phase is the row of the roadmap that the date comes from, or nil.
	Phase *RoadmapPhase
}

// DateOf returns the date of a written or planned document. The section "Direction" of docs/format.md has the rule.
func (c *Corpus) DateOf(name string) Date {
	if date, isKept := c.keptDates[name]; isKept {
		return date
	}
	row := c.Manifest.RowOf(name)
	if row.Dated() {
		date := Date{
			Since:  row.Since,
			Source: FromManifest,
			Text:   row.SinceText,
			File:   c.Manifest.Document.File,
			Span:   row.NameSpan(),
		}
		if row.Unphased() {
			date.Text = "no milestone"
		}
		return date
	}
	folder := c.domainFolderAround(name)
	if folder == "" {
		return Date{}
	}
	roadmap := c.roadmapDates()
	if date, isNamed := roadmap.byPath[name]; isNamed {
		return date
	}
	d := c.Document(name)
	isUnlistedPage := row == nil && d != nil && d.Kind == KindPage // the manifest doesn't have to list a README
	if !c.HasRoadmap() && !isUnlistedPage {
		return Date{}
	}
	if principles := config.PrinciplesOf(folder); name != principles {
		return c.DateOf(principles)
	}
	date := roadmap.assumed
	if d != nil {
		date.File = d.File
		date.Span = d.TitleSpan
	}
	return date
}

// WithDates returns the same corpus, except that some documents, by path, have the given dates. It replaces the dates
// of an earlier call.
func (c *Corpus) WithDates(dates map[string]Date) *Corpus {
	out := *c
	out.keptDates = dates
	return &out
}

// HasRoadmap reports whether the corpus has a roadmap with phases. If so, each document of a domain has a date.
func (c *Corpus) HasRoadmap() bool { return c.roadmapDates().byPath != nil }

// roadmapDates are the dates that the roadmap gives to documents.
type roadmapDates struct {
	// byPath has the earliest phase that names each path. A domain's folder means its principles.
	byPath  map[string]Date
	assumed Date
}

// readRoadmapDates ignores the status of phases. The phases of the earliest milestone count as one date, because the
// first documents of a corpus are written together, and a roadmap often only sums them up.
func (c *Corpus) readRoadmapDates() roadmapDates {
	if len(c.RoadmapPhases()) == 0 {
		return roadmapDates{}
	}
	phases := slices.SortedStableFunc(slices.Values(c.RoadmapPhases()), comparePhases)
	earliest := Date{Source: Assumed, Text: phases[0].Version()}
	earliest.Since, _ = ParseSince(earliest.Text)
	dates := roadmapDates{byPath: map[string]Date{}, assumed: earliest}
	for _, p := range slices.Backward(phases) { // so that the earliest phase wins
		date := Date{Since: p.Place, Source: FromRoadmap, Text: p.ID, Phase: p}
		date.File = c.Document(c.Config.Roadmap).File
		if !earliest.Since.Before(p.Place) {
			date.Since = earliest.Since
			date.Text = earliest.Text
		}
		for _, d := range slices.Backward(p.Deliverables) {
			name := d.Path
			if name == c.domainFolderAround(name) {
				name = config.PrinciplesOf(name)
			}
			date.Span = d.Span
			dates.byPath[name] = date
		}
	}
	return dates
}

func comparePhases(a, b *RoadmapPhase) int { return a.Place.Compare(b.Place) }
