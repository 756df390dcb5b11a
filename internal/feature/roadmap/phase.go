package roadmap

import (
	"fmt"
	"iter"
	"regexp"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A Phase is a row of a phase table.
type Phase struct {
	*parse.Row
	// ID has the form "v0.4 P2". Place is its parsed form, for comparisons.
	ID    string
	Place corpus.Since
	// Milestone is the heading above the table, "v0.4 Edge and Messaging".
	Milestone  string
	Name, Type string
	// Status is one of [Statuses], or another first word of the cell.
	Status string
	// Tag is the tag after the word "shipped", such as "v0.3.1", or "".
	Tag          string
	Deliverables []*Deliverable
	// Requirements are the requirements that the row names.
	Requirements []*Requirement

	// NumberSpan, StatusSpan, and TagSpan are the places of those parts.
	NumberSpan, StatusSpan, TagSpan source.Span
}

// Done reports whether the roadmap says that the phase is complete.
func (p *Phase) Done() bool { return p.Status == Complete }

// Missing returns the deliverables that don't exist.
func (p *Phase) Missing() []*Deliverable {
	return xslices.Filter(p.Deliverables, func(d *Deliverable) bool { return !d.Exists })
}

// Version returns the version of the phase's milestone, "v0.4".
func (p *Phase) Version() string {
	version, _, _ := strings.Cut(p.ID, " ")
	return version
}

// tagText is the text that gives a phase its tag.
var tagText = regexp.MustCompile(`(?i)\bshipped (v[0-9]+(?:\.[0-9]+)*)`)

// Rows yields the roadmap's phases, such as "v0.4 P2", with their rows. A row without a number or a
// milestone isn't a phase.
func Rows(c *corpus.Corpus) iter.Seq2[string, *parse.Row] {
	return func(yield func(string, *parse.Row) bool) {
		d := c.Document(c.Config.Roadmap)
		if d == nil {
			return
		}
		for _, t := range d.TablesOf("roadmap") {
			version, _ := milestoneOf(t.Table)
			for _, row := range t.Rows {
				id := phaseID(version, row)
				if id != "" && !yield(id, row) {
					return
				}
			}
		}
	}
}

// milestoneHeading matches the version in "v0.4 Edge", "v0.4: Edge", and "Milestone v0.4".
var milestoneHeading = regexp.MustCompile(`^(?i:milestone:? )?(v\d+(?:\.\d+){0,2})[.,:]?(?: |$)`)

// milestoneOf returns the version and the heading of the innermost milestone around a table, or "" for both.
func milestoneOf(t *parse.Table) (version, heading string) {
	for s := t.Section; s != nil; s = s.Parent {
		if parts := milestoneHeading.FindStringSubmatch(s.Title); parts != nil {
			return parts[1], s.Title
		}
	}
	return "", ""
}

// phaseID returns "v0.4 P2" for a row that starts with "2" or "P2", or "" if the row isn't a phase.
func phaseID(version string, row *parse.Row) string {
	place, ok := corpus.ParseSince(version + " " + strings.TrimSpace(row.Cells[0].Prose.Text))
	if version == "" || !ok || !place.HasPhase {
		return ""
	}
	return fmt.Sprintf("%s P%d", version, place.Phase)
}

// readPhases reads the phase tables.
func (l *Plan) readPhases() {
	paths := maxPaths
	for name, row := range Rows(l.Corpus) {
		place, _ := corpus.ParseSince(name)
		_, milestone := milestoneOf(row.Table)
		p := &Phase{
			Row: row, ID: name, Place: place, Milestone: milestone,
			Name: cellText(row, "name"), Type: cellText(row, "type"), NumberSpan: textSpan(row.Cells[0]),
		}
		p.Status, _, _ = strings.Cut(strings.ToLower(cellText(row, "status")), " ")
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
		if cell := row.Cell("key deliverables"); cell != nil {
			p.Deliverables = l.deliverables(cell, paths)
			paths -= len(p.Deliverables)
		}
		l.Phases = append(l.Phases, p)
		if l.byPlace[place] == nil {
			l.byPlace[place] = p
		}
	}
}

func cellText(row *parse.Row, name string) string {
	if cell := row.Cell(name); cell != nil {
		return strings.TrimSpace(cell.Prose.Text)
	}
	return ""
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
