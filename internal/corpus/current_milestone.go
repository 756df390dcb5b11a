package corpus

import (
	"path"
	"slices"

	"atelier/internal/base/xslices"
)

// A milestone is the first milestone of the roadmap that has a pending or an active phase.
type milestone struct {
	// delivers has the files and folders that any of its phases names.
	delivers map[string]bool
	// due has those that an incomplete phase names, with the last such phase.
	due map[string]*RoadmapPhase
}

// readCurrentMilestone returns the zero value if all phases are complete.
func (c *Corpus) readCurrentMilestone() milestone {
	open := xslices.Filter(c.RoadmapPhases(), (*RoadmapPhase).isOpen)
	if len(open) == 0 {
		return milestone{}
	}
	first := slices.MinFunc(open, comparePhases)
	m := milestone{delivers: map[string]bool{}, due: map[string]*RoadmapPhase{}}
	for _, p := range c.RoadmapPhases() {
		if p.Version() != first.Version() {
			continue
		}
		for _, d := range p.Deliverables {
			m.delivers[d.Path] = true
			if p.isOpen() {
				m.due[d.Path] = p
			}
		}
	}
	return m
}

// IsNewWork reports whether the current milestone delivers a document, a folder above it, or its domain.
func (c *Corpus) IsNewWork(d *Document) bool {
	delivers := c.milestone().delivers
	return Nearest(delivers, d.Path) || (d.Domain != nil && delivers[d.Domain.First.Path])
}

// PhaseThatAdds returns the incomplete phase of the current milestone that will add a document to an index, which is
// the path of the manifest, the matrix, or a register. It returns nil unless the document is new work, and such a
// phase delivers the index or a folder above it.
func (c *Corpus) PhaseThatAdds(d *Document, index string) *RoadmapPhase {
	if !c.IsNewWork(d) {
		return nil
	}
	return Nearest(c.milestone().due, index)
}

// Nearest returns the value for a path, or else for the nearest folder above it that has one.
func Nearest[V any](values map[string]V, name string) (value V) {
	for ; name != "." && name != "/"; name = path.Dir(name) {
		if found, ok := values[name]; ok {
			return found
		}
	}
	return value
}
