package changes

import (
	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/check/rules"
	"atelier/internal/corpus"
)

// matchSelected pairs the selected rules of two revisions. Their ids may come from their titles or positions, so the
// wording counts more than the id. The same id only makes up for a part of a rewording.
func matchSelected(before, after *corpus.Corpus) *match[corpus.Principle] {
	const sameIDBonus = 0.35
	text := func(p *corpus.Principle) string { return p.Title + " " + p.Document.StatementText(p.Definition) }
	var staying, suspended []*corpus.Principle
	for _, p := range selectedRules(before) {
		if after.LeavesOut(p.Document.Path) {
			suspended = append(suspended, p) // however much its successor resembles it
		} else {
			staying = append(staying, p)
		}
	}
	m := newMatch(staying, selectedRules(after)).
		by(func(p *corpus.Principle) string { return qualifiedID(p) + " " + p.Caption() + " " + text(p) }).
		by(func(p *corpus.Principle) string { return p.Document.Path + " " + p.Caption() + " " + text(p) }).
		by(func(p *corpus.Principle) string { return qualifiedID(p) + " " + text(p) }).
		by(text).
		by(func(p *corpus.Principle) string { return qualifiedID(p) + " " + p.Title }).
		by(func(p *corpus.Principle) string { return p.Document.Path + " " + p.Caption() + " " + p.Title }).
		byWords(text, alike, func(old, now *corpus.Principle, similar float64) float64 {
			if qualifiedID(old) == qualifiedID(now) {
				return similar + sameIDBonus
			}
			return similar
		})
	m.removed = append(m.removed, suspended...)
	return m
}

func selectedRules(c *corpus.Corpus) []*corpus.Principle {
	var all []*corpus.Principle
	for _, d := range c.Documents {
		all = append(all, d.Selected...)
	}
	return all
}

func qualifiedID(p *corpus.Principle) string { return p.Domain.Name + " " + p.ID() }

// changeLostID reports the ids of selected rules that disappear, or that now name another rule.
func changeLostID(p *check.Pass) {
	before := p.Base.Corpus
	after := p.Corpus
	successors := matchSelected(before, after).now
	for _, old := range selectedRules(before) {
		successor := successors[old]
		if successor != nil && qualifiedID(successor) == qualifiedID(old) {
			continue
		}
		var found *diag.Diagnostic
		switch owner := after.PrincipleNamed(before.NameOf(old)); {
		case owner != nil:
			found = diag.At(owner.Document.File, owner.TitleSpan, old.Name()).
				Say("the id “%s” meant %s, but now means %s",
					old.Name(), rules.InQuotes(old.Title), rules.InQuotes(owner.Title)).
				Help("restore the id, and give the new rule an unused one; " +
					"otherwise, update its citations and exceptions")
		case successor != nil && successor.ID() == old.ID():
			found = diag.At(successor.Document.File, successor.TitleSpan, old.Name()).
				Say("this change moves “%s” from the domain %s to %s",
					old.ID(), old.Domain.Name, successor.Domain.Name).
				Help("if you renamed its file, keep the name with “domain: %s” in the setting “principles”; "+
					"otherwise, update its exceptions, and the repositories that import it", old.Domain.Name)
		case successor != nil:
			found = diag.At(successor.Document.File, successor.TitleSpan, old.Name()).
				Say("this change replaces the id “%s” with “%s”", old.Name(), successor.Name()).
				Help("restore the id, or update its citations and exceptions, also in repositories that import it")
			if !old.HasWrittenID {
				found.Help("to keep the id, add <a id=\"%s\"></a> to the rule; otherwise, update its exceptions, "+
					"also in repositories that import it", old.ID())
			}
		default:
			found = atRemoved(after, old).
				Say("this change removes the rule “%s”: %s", old.Name(), rules.InQuotes(old.Title)).
				Help("restore it, or remove its citations and exceptions, also in repositories that import it")
		}
		p.Report(found)
	}
}

// atRemoved starts a finding at the document of a removed rule, or at the setting if the document is gone too.
func atRemoved(after *corpus.Corpus, old *corpus.Principle) *diag.Diagnostic {
	if d := after.Document(old.Document.Path); d != nil {
		return diag.At(d.File, rules.TitleSpan(d), old.Name())
	}
	return rules.AtSetting(after.Config, "principles", old.Name())
}
