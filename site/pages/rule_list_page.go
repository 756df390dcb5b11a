package pages

import (
	"cmp"
	"fmt"

	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/routes"
)

// A ruleListPage lists the selected rules of a domain under their headings. It takes the place of an overview,
// because the documents of these rules stay as their authors wrote them.
type ruleListPage struct {
	*frame
	// Filter is the placeholder of the filter, or "" if the list is short.
	Filter, GroupedBy string
	Groups            groups[row]
	// Source links to the domain's document, if it has only one.
	Source *row
}

// domainURL returns the first page of a domain.
func (s *plan) domainURL(d *corpus.Domain) string {
	if d.Selected() {
		return routes.RuleListPage(d)
	}
	return s.DocumentURL(d.First)
}

func (s *plan) domainLink(from string, d *corpus.Domain) string {
	return routes.Relative(from, s.domainURL(d), "")
}

func (s *builder) ruleList(d *corpus.Domain) view {
	const maxUnfiltered = 15
	url := routes.RuleListPage(d)
	v := &ruleListPage{frame: s.frame(url, "rules", catalog.DomainTitle(d), inDomains), GroupedBy: "sections"}
	v.Title = "Principles: " + v.Name
	v.Lead = count(len(d.Principles), "principle") + " in " + count(len(d.Documents), "document") + "."
	if len(d.Documents) == 1 {
		v.Source = &row{Text: s.DocumentTitle(d.First), URL: s.documentLink(url, d.First)}
	}
	if len(d.Principles) > maxUnfiltered {
		v.Filter = "Filter the principles"
	}
	for _, p := range d.Principles {
		caption := catalog.Brief(p.Caption())
		introduction := p.Introduction.Text
		if n := len(v.Groups); n == 0 || v.Groups[n-1].Title != caption || v.Groups[n-1].Introduction != introduction {
			id := fmt.Sprint("A-", n+1)
			v.Groups = append(v.Groups, group[row]{ID: id, Title: caption, Introduction: introduction})
		}
		r := s.principleRow(url, p, catalog.ShownID(p))
		r.Below = catalog.Brief(p.Lead().Text)
		last := &v.Groups[len(v.Groups)-1]
		last.Entries = append(last.Entries, r)
	}
	if len(v.Groups) > 1 {
		for i := range v.Groups {
			v.Groups[i].Title = cmp.Or(v.Groups[i].Title, "Principles")
		}
	}
	return v
}

// asSelectedRule adapts the page of a principle to a rule that is part of another document.
func (s *builder) asSelectedRule(v *principlePage, p *corpus.Principle) {
	const maxHeading = 90 // characters
	link := routes.Relative(v.url, s.DocumentURL(p.Document), p.Section.Anchor)
	v.Source = &row{Text: s.DocumentTitle(p.Document), URL: link}
	v.LongTitle = len(p.Title) > maxHeading
	v.Print = ""
	v.Crumbs[1].Text = cmp.Or(catalog.ShownID(p), catalog.Brief(p.Caption()), "Principle")
}

// rulesLink returns the link from a document to the page or the list of its selected rules, or nil.
func (s *builder) rulesLink(d *corpus.Document, url string) *row {
	switch {
	case len(d.Selected) == 0:
		return nil
	case len(d.Selected) > 1:
		return &row{Text: "List its " + count(len(d.Selected), "principle"), URL: s.domainLink(url, d.Domain)}
	case routes.HasPage(d.Selected[0]):
		return &row{Text: "Open the page of its principle", URL: s.PrincipleLink(url, d.Selected[0])}
	}
	return &row{Text: "List all principles of " + catalog.DomainTitle(d.Domain), URL: s.domainLink(url, d.Domain)}
}
