package roadmap

import (
	"regexp"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A Phase is a row of a phase table, with its requirements.
type Phase struct {
	*corpus.RoadmapPhase
	Name, Type string
	// Tag is the tag after the word "shipped", such as "v0.3.1", or "".
	Tag string
	// Requirements are the requirements that the row names.
	Requirements []*Requirement

	// NumberSpan, StatusSpan, and TagSpan are the places of those parts.
	NumberSpan, StatusSpan, TagSpan source.Span
}

// Done reports whether the roadmap says that the phase is complete.
func (p *Phase) Done() bool { return p.Status == corpus.StatusComplete }

// Missing returns the deliverables that don't exist.
func (p *Phase) Missing() []*corpus.Deliverable {
	return xslices.Filter(p.Deliverables, func(d *corpus.Deliverable) bool { return !d.Exists })
}

// tagText is the text that gives a phase its tag.
var tagText = regexp.MustCompile(`(?i)\bshipped (v[0-9]+(?:\.[0-9]+)*)`)

// readPhases reads the phase tables.
func (l *Plan) readPhases() {
	for _, phase := range l.Corpus.RoadmapPhases() {
		row := phase.Row
		p := &Phase{
			RoadmapPhase: phase,
			Name:         row.Cell("name").PlainText(),
			Type:         row.Cell("type").PlainText(),
			NumberSpan:   textSpan(row.Cells[0]),
		}
		p.StatusSpan = p.NumberSpan
		if cell := row.Cell("status"); cell != nil && p.Status != "" {
			p.StatusSpan = textSpan(cell)
		}
		for _, cell := range row.Cells {
			if at := tagText.FindStringSubmatchIndex(cell.Prose.Text); at != nil && p.Tag == "" {
				p.Tag = cell.Prose.Text[at[2]:at[3]]
				p.TagSpan = cell.Prose.Span(at[2], at[3])
			}
		}
		l.Phases = append(l.Phases, p)
		if l.byPlace[p.Place] == nil {
			l.byPlace[p.Place] = p
		}
	}
}

// textSpan returns the place of a cell's text.
func textSpan(cell *parse.Block) source.Span {
	text := strings.TrimSpace(cell.Prose.Text)
	if text == "" {
		return source.Span{Start: cell.Span.Start, End: cell.Span.Start}
	}
	start := strings.Index(cell.Prose.Text, text)
	return cell.Prose.Span(start, start+len(text))
}

// PlainPaths returns the deliverables that aren't links, so that moving a file can update them.
func PlainPaths(c *corpus.Corpus) []corpus.PlainPath {
	var paths []corpus.PlainPath
	l := Read(c)
	for _, phase := range l.Phases {
		for _, d := range phase.Deliverables {
			if !d.Linked {
				paths = append(paths, corpus.PlainPath{File: l.Roadmap.File, Span: d.Span, Path: d.Path})
			}
		}
	}
	return paths
}
