package rules

import (
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// A rulebook is a document that defines numbered principles: the
// first-principles of a domain, or the core document. What its headings must
// look like is the same for both.
type rulebook struct {
	file *source.File
	// domain is nil for the core document.
	domain *corpus.Domain
	defs   []*parse.Definition
	// extent is what there is to cite: "P1 to P10".
	extent string
}

// rulebooks are the core document, if the corpus or part has it, and the domains.
func rulebooks(c *corpus.Corpus) []*rulebook {
	var out []*rulebook
	if c.Core != nil && c.Has(c.Core) {
		out = append(out, coreBook(c))
	}
	for _, d := range c.Domains {
		out = append(out, domainBook(d))
	}
	return out
}

func coreBook(c *corpus.Corpus) *rulebook {
	book := &rulebook{file: c.Core.File}
	for _, core := range c.Cores {
		book.defs = append(book.defs, core.Definition)
	}
	book.measure()
	return book
}

func domainBook(d *corpus.Domain) *rulebook {
	book := &rulebook{file: d.First.File, domain: d}
	for _, p := range d.Principles {
		book.defs = append(book.defs, p.Definition)
	}
	book.measure()
	return book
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

// paths has the document.
func (b *rulebook) paths() []string { return []string{b.file.Path} }

// id is the id of a principle with a number.
func (b *rulebook) id(number int) string { return b.defs[0].IDOf(number) }

// owner is who the numbers belong to: "messaging", "the core document".
func (b *rulebook) owner() string {
	if b.domain == nil {
		return "the core document"
	}
	return b.domain.Name
}

// span is "P3", "P3 and P4" or "P3 to P9".
func (b *rulebook) span(first, last int) string {
	switch last - first {
	case 0:
		return b.id(first)
	case 1:
		return b.id(first) + " and " + b.id(last)
	}
	return b.id(first) + " to " + b.id(last)
}

// measure sets the extent.
func (b *rulebook) measure() {
	b.extent = "none"
	if len(b.defs) == 0 {
		return
	}
	first, last := b.defs[0].Number, b.defs[0].Number
	for _, def := range b.defs {
		first, last = min(first, def.Number), max(last, def.Number)
	}
	b.extent = b.span(first, last)
}

// titleKey is what two titles that differ in case or spacing have in common.
func titleKey(title string) string {
	return strings.ToLower(source.OneLine(title))
}
