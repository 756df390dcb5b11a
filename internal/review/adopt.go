package review

import (
	"path"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/source"
)

const (
	// similar is the least likeness at which a reworded item keeps its id.
	similar = 0.6
	// sameDomain is the least likeness of a principle to an accepted one, at which a domain
	// can be a renamed one.
	sameDomain = 0.9
)

// adopt gives reworded items the id under which they were accepted. Each sign-off without
// an item goes to the most similar item of its domain that has no sign-off. If the corpus
// has no such domain, the domain was renamed: then it goes to an item of another domain
// with nearly the same principles.
func (s Signoffs) adopt(c *corpus.Corpus, items []*Item) {
	taken := map[string]bool{}
	var free []*Item
	for _, i := range items {
		taken[i.ID] = true
		if s[i.ID] == nil {
			free = append(free, i)
		}
	}
	var lost []*Signoff
	for id, signoff := range s {
		if !taken[id] {
			lost = append(lost, signoff)
		}
	}
	slices.SortFunc(lost, func(a, b *Signoff) int { return strings.Compare(a.Item, b.Item) })
	slices.SortStableFunc(free, func(a, b *Item) int { return strings.Compare(a.ID, b.ID) })
	if len(lost) == 0 {
		return
	}
	renamed := renamedDomains(c, lost)
	olds := source.Bags(lost, func(s *Signoff) string { return s.Text })
	news := source.Bags(free, func(i *Item) string { return i.Text })
	for _, p := range source.MatchSimilar(len(lost), len(free), similar, func(a, b int) float64 {
		domain := domainOfID(lost[a].Item)
		if isDuty(lost[a].Item) != (free[b].Kind == Duty) || domain != free[b].Domain.Name && renamed[domain] != free[b].Domain {
			return 0
		}
		return olds[a].Likeness(news[b])
	}) {
		i := free[p.After]
		i.Alias, i.ID = i.ID, lost[p.Before].Item
	}
}

// renamedDomains finds the new domains of those that the corpus no longer has: a principle
// there is nearly the same as an accepted one.
func renamedDomains(c *corpus.Corpus, lost []*Signoff) map[string]*corpus.Domain {
	var was []AcceptedPrinciple
	for _, s := range lost {
		for _, a := range s.Principles {
			if c.DomainByName(path.Dir(a.Name)) == nil {
				was = append(was, a)
			}
		}
	}
	if len(was) == 0 {
		return nil
	}
	slices.SortStableFunc(was, func(a, b AcceptedPrinciple) int { return strings.Compare(a.Name, b.Name) })
	was = slices.CompactFunc(was, func(a, b AcceptedPrinciple) bool { return a.Name == b.Name })
	var now []*corpus.Principle
	for _, d := range c.Domains {
		now = append(now, d.Principles...)
	}
	olds, news := source.Bags(was, func(a AcceptedPrinciple) string { return a.Text }), source.Bags(now, principleText)
	out := map[string]*corpus.Domain{}
	for _, p := range source.MatchSimilar(len(was), len(now), sameDomain, func(a, b int) float64 { return olds[a].Likeness(news[b]) }) {
		if name := path.Dir(was[p.Before].Name); out[name] == nil {
			out[name] = now[p.After].Domain
		}
	}
	return out
}

// domainOfID returns the domain at the start of an id, "a/b" of "a/b/P6/words".
func domainOfID(id string) string { return path.Dir(path.Dir(id)) }

func isDuty(id string) bool { return strings.HasPrefix(path.Base(id), "duty-") }
