package pages

import (
	"fmt"
	"html/template"

	"atelier/internal/base/plaintext"
	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/routes"
)

// printedPage has all documents of a domain for printing.
type printedPage struct {
	*frame
	Documents []printed
}

type printed struct {
	ID, Title string
	Text      template.HTML
}

// printDomain returns the print version of a domain.
func (s *builder) printDomain(d *corpus.Domain) view {
	url := routes.PrintPage(d)
	title := catalog.DomainTitle(d)
	v := &printedPage{frame: s.frame(url, "print", title, inDomains)}
	v.Side = s.domainSide(d, url, false)
	v.Lead = plaintext.Count(len(d.Documents), "document") + " on one page."
	v.Title = title + " (print version)"
	v.Description = title + " on one page for printing."
	for i, doc := range d.Documents {
		placed := s.place(doc, url)
		placed.forPrint = true
		text := placed.Chapter(placed, s.DocumentTitle(doc))
		v.allowDiagramsIn(doc, allOf(doc))
		v.Documents = append(v.Documents, printed{fmt.Sprintf("A-%d", i+1), s.DocumentTitle(doc), text})
	}
	return v
}
