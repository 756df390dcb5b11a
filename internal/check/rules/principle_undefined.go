package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var principleUndefined = &check.Rule{
	Name:     "principle/undefined",
	Severity: diag.Error,
	Summary:  "the text names a principle that doesn't exist",
	Part: func(p *check.Pass) {
		books := citedBooks(p.Corpus)
		for _, ref := range p.Corpus.References {
			if m := ref.Mention; m != nil && m.Kind == parse.PrincipleMention && !ref.Generated {
				if name := p.Corpus.MisspelledDomain(m.Domain); name != "" {
					p.Report(diag.At(ref.From.File, m.DomainSpan, m.Domain).Say("unknown domain “%s”", m.Domain).Help("correct the domain's name").DidYouMean(name))
				}
			}
			book := books[ref.Domain]
			if !citesUndefined(ref, corpus.ToPrinciple) || ref.Domain == nil || book == nil || skipHeader(ref) {
				continue
			}
			d := book.undefined(ref)
			if claim := ref.Claim; claim != nil && claim.Of > 0 {
				// The title shows which number was meant, unless it is the start of a longer title.
				id := ref.Domain.Principle(claim.Of).ID()
				d.Suggest("cite "+id+", which has this title", ref.Mention.Span, id).SafeIf(!goesOn(ref.Mention.Block.Prose, claim))
			}
			p.Report(d)
		}
	},
}

// goesOn reports whether more words follow a title in the same clause or code span.
func goesOn(p *parse.Prose, claim *corpus.Claim) bool {
	end := claim.Start + len(claim.Text)
	if code, ok := p.InCode(claim.Start); ok && code.End == end {
		return false
	}
	rest := p.Text[end:]
	return rest != "" && !strings.ContainsRune(".,;:)", rune(rest[0])) && !strings.HasPrefix(rest, " (") && !strings.HasPrefix(rest, " —")
}
