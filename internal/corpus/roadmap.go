package corpus

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/parse"
)

// The statuses of a phase before [StatusComplete].
const (
	PhasePending = "pending"
	PhaseActive  = "active"
)

// A RoadmapPhase is a row of a phase table in the roadmap.
type RoadmapPhase struct {
	*parse.Row
	// ID has the form "v0.4 P2". Place is its parsed form, for comparisons.
	ID    string
	Place Since
	// Milestone is the heading above the table, "v0.4 Edge and Messaging".
	Milestone string
	// Status is the first word of its cell, in lowercase.
	Status       string
	Deliverables []*Deliverable
}

// Version returns the version of the phase's milestone, "v0.4".
func (p *RoadmapPhase) Version() string {
	version, _, _ := strings.Cut(p.ID, " ")
	return version
}

func (p *RoadmapPhase) isOpen() bool { return p.Status == PhasePending || p.Status == PhaseActive }

// RoadmapPhases returns the phases in the order of the roadmap. A row without a number or a milestone isn't a phase.
func (c *Corpus) RoadmapPhases() []*RoadmapPhase { return c.phases }

// deliverableHeaders are the names of the column with the deliverables of a phase, in lowercase.
var deliverableHeaders = []string{"key deliverables", "deliverables", "deliverable"}

// findPhaseTables finds the tables of the roadmap that list phases. Others may start with "Phase" too, such as a table
// of tags. A table lists phases if it has deliverables, or if it has a status and no table of its milestone has
// deliverables.
func (d *Document) findPhaseTables() {
	if d.Kind != KindRoadmap {
		return
	}
	d.phaseTables = map[*parse.Table]bool{}
	hasDeliverables := map[string]bool{} // by milestone
	for _, t := range d.Tables {
		if version, _ := MilestoneOf(t); t.Name(0) == "phase" && slices.ContainsFunc(deliverableHeaders, t.HasColumn) {
			d.phaseTables[t] = true
			hasDeliverables[version] = true
		}
	}
	for _, t := range d.Tables {
		if version, _ := MilestoneOf(t); t.Name(0) == "phase" && t.HasColumn("status") && !hasDeliverables[version] {
			d.phaseTables[t] = true
		}
	}
}

// HiddenRoadmapWithPhases returns the only one of [Corpus.HiddenRoadmaps] if it has phases, or else "".
func (c *Corpus) HiddenRoadmapWithPhases() string { return c.hiddenRoadmapWithPhases() }

func (c *Corpus) findHiddenRoadmapWithPhases() string {
	hidden := c.HiddenRoadmaps()
	if len(hidden) != 1 {
		return ""
	}
	file, _ := c.File(hidden[0])
	if file == nil {
		return ""
	}
	d := &Document{Document: parse.Bytes(file.Path, file.Content()), Kind: KindRoadmap}
	d.findPhaseTables()
	for t := range d.phaseTables {
		if version, _ := MilestoneOf(t); version != "" {
			return file.Path
		}
	}
	return ""
}

// readPhases reads the phase tables. A site has no phases from a roadmap that it hides.
func (c *Corpus) readPhases() (phases []*RoadmapPhase) {
	d := c.Document(c.Config.Roadmap)
	if d == nil || d.hidden >= Unlisted {
		return nil
	}
	room := maxDeliverables
	for _, t := range d.TablesOf("roadmap") {
		version, heading := MilestoneOf(t.Table)
		for _, row := range t.Rows {
			p := &RoadmapPhase{Row: row, ID: PhaseID(version, row), Milestone: heading}
			if p.ID == "" {
				continue
			}
			p.Place, _ = ParseSince(p.ID)
			p.Status, _, _ = strings.Cut(strings.ToLower(t.Text(row, "Status")), " ")
			if cell := t.Cell(row, "Key Deliverables"); cell != nil {
				p.Deliverables = c.deliverables(d, cell, room)
				room -= len(p.Deliverables)
			}
			phases = append(phases, p)
		}
	}
	return phases
}

// milestoneHeading matches the version in "v0.4 Edge", "v0.4: Edge", and "Milestone v0.4".
var milestoneHeading = regexp.MustCompile(`^(?i:milestone:? )?(v\d+(?:\.\d+){0,2})[.,:]?(?: |$)`)

// MilestoneOf returns the version and the heading of the innermost milestone around a table, or "" for both.
func MilestoneOf(t *parse.Table) (version, heading string) {
	for s := t.Section; s != nil; s = s.Parent {
		if parts := milestoneHeading.FindStringSubmatch(s.Title); parts != nil {
			return parts[1], s.Title
		}
	}
	return "", ""
}

// PhaseID returns "v0.4 P2" for a row that starts with "2" or "P2", or "" if the row isn't a phase.
func PhaseID(version string, row *parse.Row) string {
	place, ok := ParseSince(version + " " + strings.TrimSpace(row.Cells[0].Prose.Text))
	if version == "" || !ok || !place.HasPhase {
		return ""
	}
	return fmt.Sprintf("%s P%d", version, place.Phase)
}
