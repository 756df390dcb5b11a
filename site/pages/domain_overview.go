package pages

import (
	"cmp"
	"fmt"
	"regexp"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/site/catalog"
)

// A domainOverview lists the guides and the principles of the only domain, on the home page.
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
	out.Documents = s.guideRows(d, url)
	for _, p := range d.Principles {
		r := s.principleRow(url, p, fmt.Sprint(p.Number))
		r.Below = catalog.BriefLead(p.Lead())
		out.Principles = append(out.Principles, r)
	}
	return out
}

// guideRows links to the guides of a domain, each with its subject.
func (s *builder) guideRows(d *corpus.Domain, url string) (out []row) {
	for _, doc := range guidesOf(d) {
		out = append(out, row{Text: s.NameIn(doc), URL: s.documentLink(url, doc), Below: subjectOf(doc)})
	}
	return out
}

// subjectOf names the main sections of a guide, without the list of violations. For a guide without sections, it
// returns its description.
func subjectOf(d *corpus.Document) string {
	const few = 6
	listsViolations := map[*parse.Section]bool{}
	for _, t := range d.ViolationTables {
		listsViolations[t.Section] = true
	}
	var titles []string
	for _, sec := range d.Sections {
		if sec.Level == 2 && !listsViolations[sec] && !sec.Block.Generated {
			titles = append(titles, sectionNumber.ReplaceAllString(catalog.SectionTitle(d, sec), ""))
		}
	}
	return cmp.Or(firstFew(titles, few), catalog.Summary(d))
}

var sectionNumber = regexp.MustCompile(`^\d+\. `)

// describeDomain returns the first sentence of a domain's introduction. Without one, it counts the principles, and
// names the guides.
func (s *plan) describeDomain(d *corpus.Domain) string {
	const few = 4
	if summary := catalog.Summary(d.First); summary != "" {
		return summary
	}
	guides := xslices.Map(guidesOf(d), s.NameIn)
	size := plaintext.Count(len(d.Principles), "principle")
	if len(guides) == 0 {
		return size
	}
	return size + ". Guides: " + firstFew(guides, few)
}

// guidesOf returns the documents of a domain that apply its principles.
func guidesOf(d *corpus.Domain) []*corpus.Document {
	return xslices.Filter(d.Documents, func(doc *corpus.Document) bool { return doc != d.First })
}

// onlyDomain returns the domain of a corpus that has exactly one, or else nil.
func (s *plan) onlyDomain() *corpus.Domain {
	if len(s.Corpus.Domains) != 1 {
		return nil
	}
	return s.Corpus.Domains[0]
}
