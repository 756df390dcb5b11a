package export

import (
	"context"
	"io"

	"atelier/internal/feature/modeljson"
	"atelier/site/routes"
)

// modelURLs has the URLs for the objects in the model.
type modelURLs struct {
	// Documents are keyed by path, principles by name ("messaging P4"), and the rest by id.
	Documents    map[string]string `json:"documents"`
	Principles   map[string]string `json:"principles"`
	Cores        map[string]string `json:"cores"`
	AntiPatterns map[string]string `json:"antiPatterns"`
	IDs          map[string]string `json:"ids"`
}

// model writes the output of `atelier model`, plus the URLs of pages relative to the site's root.
func (s *exporter) model(w io.Writer) error {
	urls := modelURLs{
		Documents:    map[string]string{},
		Principles:   map[string]string{},
		Cores:        map[string]string{},
		AntiPatterns: map[string]string{},
		IDs:          map[string]string{},
	}
	for _, d := range s.Corpus.Documents {
		urls.Documents[d.Path] = routes.EscapePath(s.DocumentURL(d))
	}
	for _, p := range s.Principles {
		urls.Principles[s.Corpus.DomainKey(p.Domain)+" "+p.ID()] = s.PrincipleLink("", p)
	}
	for _, core := range s.Corpus.Cores {
		urls.Cores[core.ID()] = routes.EscapePath(routes.CorePage(core))
	}
	for _, a := range s.Corpus.AntiPatterns {
		urls.AntiPatterns[a.ID] = s.PatternLink("", a)
	}
	for _, r := range s.Corpus.Registers {
		for _, e := range r.Entries {
			if link := s.EntryLink("", e); link != "" {
				urls.IDs[e.ID] = link
			}
		}
	}
	return modeljson.WriteModel(context.Background(), s.Corpus, w, urls)
}
