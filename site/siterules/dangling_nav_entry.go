package siterules

import (
	"path"

	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/site/nav"
)

func siteDanglingNavEntry(p *check.Pass) {
	const maxSuggestions = 20 // each one compares all paths
	file, _ := p.Config.Location("site.nav")
	for i, e := range nav.DeadEntries(p.Corpus) {
		found := diag.At(file, e.Span, e.Target)
		if exists, _, _ := p.Corpus.Find(nav.Path(e)); exists {
			p.Report(found.Say("the navigation lists “%s”, which has no page on the site", e.Target).
				Help("list a document that the settings include, or remove the entry"))
			continue
		}
		found = found.Say("the navigation lists “%s”, which doesn't exist", e.Target).
			Help("correct or remove the entry")
		if i < maxSuggestions {
			if nearest := nearestNavTarget(p.Corpus, e.Target); nearest != "" {
				found = found.Help("did you mean “%s”?", nearest)
			}
		}
		p.Report(found)
	}
}

// nearestNavTarget returns the only document with the same file name, or else one with a similar path, or "".
func nearestNavTarget(c *corpus.Corpus, target string) string {
	all := xslices.Map(c.Documents, func(d *corpus.Document) string { return d.Path })
	sameName := xslices.Filter(all, func(name string) bool { return path.Base(name) == path.Base(target) })
	if len(sameName) == 1 {
		return sameName[0]
	}
	return fuzzy.Nearest(target, all)
}
