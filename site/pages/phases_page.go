package pages

import (
	"cmp"
	"html/template"
	"maps"
	"slices"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/roadmap"
	"atelier/internal/parse"
	"atelier/site/catalog"
	"atelier/site/markup"
	"atelier/site/routes"
)

// A phase is a roadmap phase with everything that refers to it.
type phase struct {
	name  string // "v0.4 P2"
	title string
	row   *parse.Row // in the roadmap, or nil
	// documents were written in this phase, according to the manifest.
	documents []*corpus.Document
	entries   []*corpus.Entry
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
	for name, row := range roadmap.Rows(s.Corpus) {
		p := get(name)
		p.row = row
		if cell := row.Cell("name"); cell != nil {
			p.title = cell.Prose.Text
		}
	}
	for _, d := range s.Corpus.Documents {
		if d.Row != nil {
			p := get(d.Row.SinceText)
			p.documents = append(p.documents, d)
		}
	}
	for _, r := range s.Corpus.Registers {
		for _, e := range r.Entries {
			p := get(strings.TrimSpace(e.Since))
			p.entries = append(p.entries, e)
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

// phaseFacts returns the phase of a register entry, if it has one. A known phase links to the page of phases.
func (s *builder) phaseFacts(e *corpus.Entry, url string) []template.HTML {
	if e.Since == "" {
		return nil
	}
	if s.index.Phases == "" || !corpus.IsPhase(e.Since) {
		return []template.HTML{markup.Text(e.Since)}
	}
	link := row{Text: e.Since, URL: routes.Relative(url, s.index.Phases, phaseID(e.Since)), Class: "link"}
	return []template.HTML{link.link()}
}

// phasesPage lists the phases of the roadmap, each with its documents and ids.
func (s *builder) phasesPage() view {
	url := s.index.Phases
	v := &registerPage{frame: s.gatheredFrame(url, "register", "Phases", ""), Filter: "Filter"}
	v.Lead = "All phases in order, each with its documents."
	for _, p := range s.phases() {
		milestone, _, _ := strings.Cut(p.name, " ")
		v.Groups.add(milestone, milestone, s.phaseEntry(p, url))
	}
	return v
}

func (s *builder) phaseEntry(p *phase, url string) registered {
	out := registered{ID: phaseID(p.name), Label: p.name, Name: cmp.Or(p.title, p.name)}
	if p.row != nil {
		if cell := p.row.Cell("status"); cell != nil && cell.Span.Len() > 0 {
			out.Facts = append(out.Facts, s.prose(s.Corpus.Document(s.Corpus.Config.Roadmap), cell, url))
		}
		if cell := p.row.Cell("key deliverables"); cell != nil {
			out.What = s.prose(s.Corpus.Document(s.Corpus.Config.Roadmap), cell, url)
		}
	}
	for _, d := range p.documents {
		out.Named = append(out.Named, row{Text: s.titleFrom(d, nil), URL: s.documentLink(url, d)})
	}
	for _, e := range p.entries {
		link := routes.Relative(url, s.EntryPage(e), strings.ToLower(e.ID))
		out.Named = append(out.Named, row{Text: e.ID + " " + catalog.Brief(e.Title), URL: link})
	}
	// Rows are listed above.
	mentions := xslices.Filter(s.Corpus.Uses(p.name), func(use *corpus.Use) bool { return use.Block.Table == nil })
	out.Named = append(out.Named, s.uses(mentions, url)...)
	return out
}
