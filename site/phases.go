package site

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A phase is a roadmap phase with everything that refers to it.
type phase struct {
	name  string // "v0.4 P2"
	title string
	row   *parse.Row // in the roadmap, or nil
	from  *corpus.Document
	// documents were written in this phase, according to the manifest.
	documents []*corpus.Document
	entries   []*corpus.Entry
	mentions  []*corpus.PhaseMention
}

// phaseID returns the anchor of a phase, such as "v0.4-p2".
func phaseID(name string) string {
	return strings.ToLower(strings.ReplaceAll(strings.TrimSpace(name), " ", "-"))
}

// phases returns the phases that the roadmap, the manifest, and the registers name, in order.
func (s *builder) phases() []*phase {
	byName := map[string]*phase{}
	get := func(name string) *phase {
		if !corpus.IsPhase(name) {
			return &phase{} // not a phase, so it is discarded
		}
		if byName[name] == nil {
			byName[name] = &phase{name: name}
		}
		return byName[name]
	}
	for _, d := range s.corpus.Documents {
		for name, row := range d.RoadmapPhases() {
			p := get(name)
			p.row, p.from = row, d
			if cell := row.Cell("name"); cell != nil {
				p.title = cell.Prose.Text
			}
		}
		if d.Row != nil {
			p := get(d.Row.SinceText)
			p.documents = append(p.documents, d)
		}
	}
	for _, r := range s.corpus.Registers {
		for _, e := range r.Entries {
			p := get(strings.TrimSpace(e.Since))
			p.entries = append(p.entries, e)
		}
	}
	for _, m := range s.corpus.Phases {
		if m.Block.Table == nil { // table rows were handled above
			p := get(phaseName(m))
			p.mentions = append(p.mentions, m)
		}
	}
	out := slices.Collect(maps.Values(byName))
	for _, p := range out {
		slices.SortFunc(p.documents, func(a, b *corpus.Document) int { return a.Row.Place - b.Row.Place })
	}
	slices.SortFunc(out, func(a, b *phase) int {
		x, _ := corpus.ParseSince(a.name)
		y, _ := corpus.ParseSince(b.name)
		return cmp.Or(x.Compare(y), strings.Compare(a.name, b.name))
	})
	return out
}

// phaseName returns the full name of a phase. It uses the milestone next to the mention, or else the
// document's.
func phaseName(m *corpus.PhaseMention) string {
	number := fmt.Sprintf("P%d", m.Number)
	before := strings.Fields(m.Before())
	if len(before) > 0 {
		if _, ok := corpus.ParseSince(before[len(before)-1]); ok {
			return before[len(before)-1] + " " + number
		}
	}
	if rest, ok := strings.CutPrefix(m.After(), " of the "); ok {
		version, _, _ := strings.Cut(rest, " ")
		if _, ok := corpus.ParseSince(strings.TrimRight(version, ".,;:")); ok {
			return strings.TrimRight(version, ".,;:") + " " + number
		}
	}
	if m.From.Row != nil {
		milestone, _, _ := strings.Cut(m.From.Row.SinceText, " ")
		return milestone + " " + number
	}
	return ""
}
