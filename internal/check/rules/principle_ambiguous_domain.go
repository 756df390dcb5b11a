package rules

import (
	"slices"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

var principleAmbiguousDomain = &check.Rule{
	Name:     "principle/ambiguous-domain",
	Severity: diag.Warning,
	Summary:  "a citation uses a name that two domains share",
	Part: func(p *check.Pass) {
		for _, ref := range p.Corpus.References {
			if ref.Mention == nil || ref.Mention.Domain == "" || ref.Kind != corpus.ToPrinciple || ref.Generated {
				continue
			}
			named := p.Corpus.DomainsNamed(ref.Mention.Domain)
			if len(named) > 1 && !slices.Contains(named, ref.From.Domain) {
				p.Report(ambiguousDomain(ref, named))
			}
		}
	},
}

func ambiguousDomain(ref *corpus.Reference, named []*corpus.Domain) *diag.Diagnostic {
	m := ref.Mention
	found := diag.At(ref.From.File, m.DomainSpan, m.Domain).Help("use the domain's full path, as in `%s/P%d`", ref.Domain.Path, m.Number)
	for _, d := range named {
		found.With(shownTitle(d.First, "a domain with that name"))
	}
	paths := source.Map(named, func(d *corpus.Domain) string { return d.Path })
	return found.Say("“%s” could mean %s; atelier assumes %s", m.Domain, source.List(paths, "or"), ref.Domain.Path)
}
