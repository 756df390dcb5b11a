package pages

import (
	"fmt"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/site/catalog"
)

// A domainOverview lists the documents and the principles of a domain.
type domainOverview struct {
	// Heading is the heading above the principles.
	Heading               string
	Documents, Principles []row
}

func (s *builder) domainOverview(d *corpus.Domain, url string) *domainOverview {
	out := &domainOverview{Heading: "The " + numberWord(len(d.Principles)) + " principles"}
	if len(d.Principles) == 1 {
		out.Heading = "The principle"
	}
	for _, doc := range d.Documents {
		if doc != d.First {
			guide := row{Text: s.NameIn(doc), URL: s.documentLink(url, doc), Below: subjectOf(doc)}
			out.Documents = append(out.Documents, guide)
		}
	}
	for _, p := range d.Principles {
		r := principleRow(url, p, fmt.Sprint(p.Number))
		r.Below = catalog.Brief(p.Lead().Text)
		out.Principles = append(out.Principles, r)
	}
	return out
}

// subjectOf names the principles that a guide applies. For a guide without any, it returns its description.
func subjectOf(d *corpus.Document) string {
	titles := xslices.Map(d.Applied(), func(p *corpus.Principle) string { return p.Title })
	if len(titles) == 0 {
		return catalog.Summary(d)
	}
	return catalog.Brief(strings.Join(titles, " · "))
}

// onlyDomain returns the domain of a corpus that has exactly one, or else nil.
func (s *plan) onlyDomain() *corpus.Domain {
	if len(s.Corpus.Domains) != 1 {
		return nil
	}
	return s.Corpus.Domains[0]
}
