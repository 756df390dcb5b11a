package modeljson

import (
	"atelier/internal/corpus"
)

// antiPatternModels returns the registered anti-patterns in order, then the unregistered ones.
func antiPatternModels(c *corpus.Corpus) []AntiPatternModel {
	out := []AntiPatternModel{}
	for _, a := range c.AntiPatterns {
		m := AntiPatternModel{ID: a.ID, Registered: true, Summary: a.Summary, Uses: places(c.Uses(a.ID))}
		m.Breaches = referenceTexts(a.Breaches)
		m.Compounds = referenceTexts(a.Compounds)
		if a.Home != nil {
			m.Document = a.Home.Path
		}
		out = append(out, m)
	}
	for _, id := range c.UsedNames(corpus.ToAntiPattern) {
		if c.AntiPattern(id) == nil {
			out = append(out, AntiPatternModel{ID: id, Uses: places(c.Uses(id))})
		}
	}
	return out
}

// registerModels returns the registered ids in order, then the unregistered ones.
func registerModels(c *corpus.Corpus) []RegisterModel {
	out := []RegisterModel{}
	for _, r := range c.Registers {
		for _, e := range r.Entries {
			out = append(out, RegisterModel{
				ID: e.ID, Kind: r.Kind, Registered: true, Title: e.Title, Status: e.Status, Since: e.Since,
				Requires: e.Requires, Uses: places(c.EntryUses(e)),
			})
		}
	}
	for _, id := range c.UsedNames(corpus.ToID) {
		if c.Entry(id) == nil {
			out = append(out, RegisterModel{ID: id, Uses: places(c.Uses(id))})
		}
	}
	return out
}
