package pages

import (
	"html/template"
	"slices"

	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/markup"
	"atelier/site/routes"
)

// patternsPage lists the anti-patterns with their alternatives. Domains links to the per-domain pages.
type patternsPage struct {
	*frame
	Filter  string // the placeholder of the filter field
	Domains []row
	Groups  groups[pattern]
}

// GroupedBy names the groups in the filter.
func (*patternsPage) GroupedBy() string { return "domains" }

type pattern struct {
	ID, Name string
	What     template.HTML
	Instead  *row
	Breaks   []row
	Named    []row
	domain   *corpus.Domain // or nil
}

func (s *builder) antiPatternsPage(url string) view {
	v := &patternsPage{frame: s.gatheredFrame(url, "anti-patterns", "Anti-patterns", inAntiPatterns), Filter: "Filter"}
	v.Lead = "Designs that look reasonable in a diff, but break a principle."
	var listed []pattern
	for _, a := range s.Corpus.AntiPatterns {
		if isFirst := s.Corpus.AntiPattern(a.ID) == a; isFirst && s.PatternPage(a) == url {
			listed = append(listed, s.pattern(a, url))
		}
	}
	v.Groups = groupByDomain(s.Corpus, listed, func(p pattern) *corpus.Domain { return p.domain })
	if url == s.index.AntiPatterns {
		counts := s.patternCounts()
		v.Domains = s.parts(url, func(d *corpus.Domain) int { return counts[d] })
	}
	return v
}

// patternCounts counts the anti-patterns of each domain that has its own page for them.
func (s *builder) patternCounts() map[*corpus.Domain]int {
	out := map[*corpus.Domain]int{}
	for _, a := range s.Corpus.AntiPatterns {
		if s.Corpus.AntiPattern(a.ID) == a && s.PatternPage(a) != s.index.AntiPatterns {
			out[a.Domain]++
		}
	}
	return out
}

func (s *builder) pattern(a *corpus.AntiPattern, url string) pattern {
	out := pattern{ID: a.ID, Name: catalog.PatternName(a), What: markup.Text(a.Summary), domain: a.Domain}
	if cell := a.Row.Cell("summary"); cell != nil {
		out.What = s.prose(a.Document, cell, url)
	}
	for _, ref := range slices.Concat(a.Breaches, a.Compounds) {
		if p := ref.Principle; p != nil {
			out.Breaks = append(out.Breaks, principleRow(url, p, idIn(a.Domain, p)))
		}
	}
	uses := s.Corpus.Uses(a.ID)
	out.Instead = s.alternativeLink(a, uses, url)
	out.Named = s.uses(uses, url)
	return out
}

// alternativeLink links to the alternative to an anti-pattern: the first section of its home document that names it.
func (s *builder) alternativeLink(a *corpus.AntiPattern, uses []*corpus.Use, url string) *row {
	if a.Home == nil || a.Home.Target == nil {
		return nil
	}
	home := a.Home.Target
	for _, use := range uses {
		if use.From != home || use.Block.Table != nil {
			continue
		}
		if sec := sectionOf(use); sec != nil {
			link := routes.Relative(url, s.DocumentURL(home), s.HeadingAnchor(home, sec))
			return &row{Text: catalog.Brief(sec.Title), URL: link, Below: s.nameOf(home)}
		}
	}
	return &row{Text: s.nameOf(home), URL: s.documentLink(url, home), Below: s.placeOf(home)}
}
