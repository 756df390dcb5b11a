package site

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/matrix"
)

// A gatheredPage is one with a heading, a lead, and text that is made from the corpus.
type gatheredPage struct {
	*frame
	Lead string
	Text template.HTML
}

// generated renders a block that atelier makes, from the model and not from the
// text between the markers: with links, and with scoped headers.
func (s *builder) generated(name, page string) string {
	domains := func(d *corpus.Domain) bool { return !isLanguage(d) }
	switch name {
	case matrix.Principles:
		if s.corpus.Divided() { // the page of each domain has its rules
			return s.execute("coverage", s.coverage(page, "Domain", domains))
		}
		return s.execute("matrix", s.matrixTable(page))
	case matrix.Domains:
		table := s.coverage(page, "Domain", domains)
		table.Gaps = s.gaps(page)
		return s.execute("coverage", table)
	case matrix.Languages:
		return s.execute("coverage", s.coverage(page, "Language", isLanguage))
	}
	return ""
}

// execute fills a template that is a part of a page.
func (s *builder) execute(name string, data any) string {
	var b strings.Builder
	if err := templates().ExecuteTemplate(&b, name, data); err != nil {
		panic(fmt.Sprintf("the template %s: %v", name, err)) // a mistake of this package
	}
	return b.String()
}

// matrixURL is the page of the principles matrix, or "".
func (s *builder) matrixURL() string {
	if len(s.corpus.Domains) == 0 {
		return ""
	}
	page := s.corpus.MatrixPage()
	if d := s.corpus.Document(corpus.MarkdownTwin(page)); d != nil {
		return s.documentURL(d)
	}
	return page
}

// matrixPage is the matrix of a corpus that has no matrix document.
func (s *builder) matrixPage() view {
	url := s.matrixURL()
	v := &gatheredPage{frame: s.gatheredFrame(url, "gathered", "Matrix", inMatrix), Lead: "The core principles behind each rule."}
	v.Description, v.Side = v.Lead, s.matrixSide()
	v.Text = template.HTML(s.generated(matrix.Principles, url)) // escaped by the template
	return v
}

// matrixSide leads to the domains within the matrix.
func (s *builder) matrixSide() *side {
	if s.corpus.Divided() {
		return nil
	}
	out := &side{Title: "By domain"}
	for _, d := range s.corpus.Domains {
		if !isLanguage(d) {
			out.Links = append(out.Links, row{Text: domainTitle(d), URL: "#A-in-" + s.shortKey(d), Strip: s.domainStrip(d)})
		}
	}
	return out
}

// A matrixTable has a column for each core principle, and a row for each rule.
type matrixTable struct {
	Columns []row
	Groups  []matrixGroup
	Note    string
	All     string // where the rules of languages are counted, or ""
}

type matrixGroup struct {
	ID, Title string
	Rules     []matrixRule
}

type matrixRule struct {
	row
	// Cells are "p" for the first core principle of a rule, "o" for another one, or "".
	Cells []string
}

func (s *builder) matrixTable(page string) matrixTable {
	t := matrixTable{Columns: s.columns(page)}
	languages := 0
	for _, d := range s.corpus.Domains {
		if isLanguage(d) {
			languages += len(d.Principles)
			continue
		}
		g := matrixGroup{ID: "A-in-" + s.shortKey(d), Title: domainTitle(d)}
		for _, p := range d.Principles {
			r := matrixRule{row: row{Text: brief(p.Title), Number: fmt.Sprint(p.Number), URL: relative(page, p.Page(), "")}, Cells: make([]string, len(t.Columns))}
			for i, n := range p.CoreNumbers() {
				at := slices.IndexFunc(t.Columns, func(c row) bool { return c.Number == fmt.Sprintf("C%d", n) })
				if at >= 0 {
					r.Cells[at] = map[bool]string{true: "p", false: "o"}[i == 0]
				}
			}
			g.Rules = append(g.Rules, r)
		}
		t.Groups = append(t.Groups, g)
	}
	if languages > 0 {
		t.Note, t.All = count(languages, "rule")+" of the languages aren't in this table.", relative(page, s.corpus.CoveragePage(), "")
	}
	return t
}

// mostColumns bounds the matrix of a corpus without core principles, whose rules may
// name any number.
const mostColumns = 32

// columns are the core principles, or the numbers that rules name if there are none.
func (s *builder) columns(page string) []row {
	var out []row
	for _, core := range s.corpus.Cores {
		out = append(out, row{Number: core.ID(), Text: brief(core.Title), URL: relative(page, core.Page(), "")})
	}
	if len(out) > 0 {
		return out
	}
	highest := 0
	for _, d := range s.corpus.Domains {
		for _, p := range d.Principles {
			for _, n := range p.CoreNumbers() {
				highest = max(highest, n)
			}
		}
	}
	for n := 1; n <= min(highest, mostColumns); n++ {
		out = append(out, row{Number: fmt.Sprintf("C%d", n)})
	}
	return out
}

// A coverageTable counts for each domain the rules that derive from each core principle.
type coverageTable struct {
	Label   string
	Columns []row
	Rows    []coverageRow
	All     coverageRow
	Gaps    []homeGroup
}

type coverageRow struct {
	row
	Principles, Documents, Violations int
	Cells                             []coverageCell
}

type coverageCell struct {
	Count int
	Heat  int // from 0 to 5
}

func (s *builder) coverage(page, label string, wanted func(*corpus.Domain) bool) coverageTable {
	t := coverageTable{Label: label, Columns: s.columns(page)}
	t.All.Cells = make([]coverageCell, len(t.Columns))
	for _, d := range s.corpus.Domains {
		if !wanted(d) {
			continue
		}
		r := coverageRow{row: row{Text: domainTitle(d), URL: relative(page, s.documentURL(d.First), "")}, Principles: len(d.Principles), Documents: len(d.Documents), Cells: make([]coverageCell, len(t.Columns))}
		for _, doc := range d.Documents {
			r.Violations += len(doc.StatedViolations())
		}
		for _, p := range d.Principles {
			for _, n := range p.CoreNumbers() {
				if at := slices.IndexFunc(t.Columns, func(c row) bool { return c.Number == fmt.Sprintf("C%d", n) }); at >= 0 {
					r.Cells[at].Count++
					t.All.Cells[at].Count++
				}
			}
		}
		for i := range r.Cells {
			r.Cells[i].Heat = min(r.Cells[i].Count, 5)
		}
		t.All.Principles, t.All.Documents, t.All.Violations = t.All.Principles+r.Principles, t.All.Documents+r.Documents, t.All.Violations+r.Violations
		t.Rows = append(t.Rows, r)
	}
	return t
}

// coveragePage is the coverage of a corpus that has no document for it.
func (s *builder) coveragePage() view {
	url := s.corpus.CoveragePage()
	v := &gatheredPage{frame: s.gatheredFrame(url, "gathered", "Coverage", inMatrix), Lead: "How many rules of each domain derive from each core principle."}
	v.Description = v.Lead
	table := s.coverage(url, "Domain", func(*corpus.Domain) bool { return true })
	table.Gaps = s.gaps(url)
	v.Text = template.HTML(s.execute("coverage", table)) // escaped by the template
	return v
}

// domainsPage lists the domains, which core principles they rest on, and which refer to
// which.
type domainsPage struct {
	*frame
	Lead       string
	Groups     []homeGroup
	Coverage   coverageTable
	References []reliance
}

// A reliance is what one domain refers to.
type reliance struct {
	Title string
	To    []relianceTo
}

type relianceTo struct {
	row
	Links []relianceLink
}

// A relianceLink joins two documents; Remark says that it leads to a later one.
type relianceLink struct {
	From, To      row
	Count, Remark string
}

// domainsURL is the page that lists the domains; the home page if there is only one.
func (s *builder) domainsURL() string { return cmp.Or(s.index.Domains, corpus.HomePage) }

func (s *builder) domainsPage() view {
	url := s.index.Domains
	v := &domainsPage{frame: s.gatheredFrame(url, "domains", "Domains", inDomains)}
	rules := 0
	languages := homeGroup{Title: "Languages", Class: "docs"}
	domains := homeGroup{Title: "All domains", Class: "cols-3"}
	for _, d := range s.byName() {
		rules += len(d.Principles)
		if isLanguage(d) {
			languages.Rows = append(languages.Rows, s.domainRow(d, url))
		} else {
			domains.Rows = append(domains.Rows, s.domainRow(d, url))
		}
	}
	v.Groups = slices.DeleteFunc([]homeGroup{domains, languages}, func(g homeGroup) bool { return len(g.Rows) == 0 })
	v.Lead = fmt.Sprintf("%s in %s.", count(rules, "rule"), count(len(s.corpus.Domains), "domain"))
	v.Description = v.Lead
	v.Coverage = s.coverage(url, "Domain", func(*corpus.Domain) bool { return true })
	if !s.corpus.Divided() {
		v.References = s.reliances(url)
	}
	return v
}

// reliances are the references between domains, by the domain that refers.
func (s *builder) reliances(url string) []reliance {
	var out []reliance
	last := -1
	s.structure().each(func(i, _ int, p *pair) {
		if i != last {
			last = i
			out = append(out, reliance{Title: domainTitle(p.from)})
		}
		to := relianceTo{row: row{Text: domainTitle(p.to), URL: relative(url, s.documentURL(p.to.First), ""), Count: fmt.Sprint(p.count)}}
		for _, l := range p.sorted() {
			link := relianceLink{
				From: row{Text: s.titleFrom(l.from, p.from), URL: relative(url, s.documentURL(l.from), "")},
				To:   row{Text: s.titleFrom(l.to, p.to), URL: relative(url, s.documentURL(l.to), "")},
			}
			if l.count > 1 {
				link.Count = fmt.Sprintf("×%d", l.count)
			}
			switch {
			case l.acknowledged:
				link.Remark = "acknowledged back-link"
			case l.back:
				link.Remark = "back-link"
			}
			to.Links = append(to.Links, link)
		}
		out[len(out)-1].To = append(out[len(out)-1].To, to)
	})
	return out
}
