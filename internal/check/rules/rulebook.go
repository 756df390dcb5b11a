package rules

import (
	"cmp"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// A rulebook is a document that defines numbered principles: a domain's first principles,
// or the core document. The same rules apply to the headings of both.
type rulebook struct {
	file *source.File
	// domain is nil for the core document.
	domain *corpus.Domain
	defs   []*parse.Definition
}

// eachBook checks the core document and the first principles of each domain.
func eachBook(rule func(*check.Pass, *rulebook)) func(*check.Pass) {
	return func(p *check.Pass) {
		if c := p.Corpus; c.Core != nil && c.Has(c.Core) {
			rule(p, coreBook(c))
		}
		for _, d := range p.Corpus.Domains {
			rule(p, domainBook(d))
		}
	}
}

func coreBook(c *corpus.Corpus) *rulebook {
	return &rulebook{c.Core.File, nil, source.Map(c.Cores, func(core *corpus.Core) *parse.Definition { return core.Definition })}
}

func domainBook(d *corpus.Domain) *rulebook {
	return &rulebook{d.First.File, d, source.Map(d.Principles, func(p *corpus.Principle) *parse.Definition { return p.Definition })}
}

// citedBooks are the domains whose principles a corpus or part cites.
func citedBooks(c *corpus.Corpus) map[*corpus.Domain]*rulebook {
	books := map[*corpus.Domain]*rulebook{}
	for _, ref := range c.References {
		if ref.Kind == corpus.ToPrinciple && ref.Domain != nil && books[ref.Domain] == nil {
			books[ref.Domain] = domainBook(ref.Domain)
		}
	}
	return books
}

// id is the id of a principle with a number.
func (b *rulebook) id(number int) string { return b.defs[0].IDOf(number) }

// extentOf describes a list of definitions: "none", "P1", "P1 and P2", or "P1 to P9".
func extentOf(defs []*parse.Definition) string {
	if len(defs) > 2 {
		return defs[0].ID + " to " + defs[len(defs)-1].ID
	}
	return cmp.Or(source.List(source.Map(defs, func(def *parse.Definition) string { return def.ID }), "and"), "none")
}
