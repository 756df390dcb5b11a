package site

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// collections lists the pages that collect content from all documents.
func (s *builder) collections() []page {
	var out []page
	of := func(d *corpus.Domain, url string, render func(*builder) view) {
		if url != "" {
			out = append(out, page{url: url, source: "the page " + url, domain: d, render: render})
		}
	}
	add := func(url string, render func(*builder) view) { of(nil, url, render) }
	add(s.index.Domains, (*builder).domainsPage)
	add(s.index.Checklists, (*builder).reviewPage)
	add(s.index.AntiPatterns, func(s *builder) view { return s.antiPatternsPage(s.index.AntiPatterns) })
	if s.corpus.Divided() {
		patterns := s.patternCounts()
		for _, d := range s.corpus.Domains {
			if patterns[d] > 0 {
				page := s.corpus.GatheredPage(s.index.AntiPatterns, d)
				of(d, page, func(s *builder) view { return s.antiPatternsPage(page) })
			}
			page := s.corpus.GatheredPage(s.index.Checklists, d)
			of(d, page, func(s *builder) view { return s.reviewOf(page, d) })
		}
	}
	add(s.changesURL(), (*builder).changesPage)
	add(s.index.Decisions, func(s *builder) view {
		return s.registerOf(s.index.Decisions, "Decisions", func(k corpus.RegisterKind) bool { return k == corpus.Decisions })
	})
	add(s.index.IDs, func(s *builder) view {
		return s.registerOf(s.index.IDs, "Requirements and ideas", func(k corpus.RegisterKind) bool { return k != corpus.Decisions })
	})
	add(s.index.Phases, (*builder).phasesPage)
	for _, g := range s.galleries() {
		add(g.url, func(s *builder) view { return s.galleryIndex(g) })
		for _, d := range s.corpus.Domains {
			if g.size(d) > 0 {
				of(d, s.corpus.PartPage(g.url, d), func(s *builder) view { return s.galleryPart(g, d) })
			}
		}
	}
	for _, d := range s.corpus.Domains {
		of(d, d.PrintPage(), func(s *builder) view { return s.printDomain(d) })
	}
	if coverage := s.corpus.CoveragePage(); len(s.corpus.Domains) > 0 && !s.corpus.HasDocumentAt(coverage) {
		add(coverage, (*builder).coveragePage)
	}
	return out
}

// A gallery collects one kind of content, such as examples. It has an index page and one page per domain.
type gallery struct {
	url, title, word, lead string
	entries                func(*builder, *corpus.Domain, string) []exhibit
	count                  func(corpus.Counts) int // the entries of one document
}

// An exhibit is an entry of a gallery.
type exhibit struct {
	Group row
	// Title, URL, and Where describe the source. They are empty if the HTML links to it.
	Title, URL, Where string
	HTML              template.HTML
}

func (s *builder) galleries() []gallery {
	all := []gallery{
		{s.index.Violations, "Violations", "violation", "All violations, grouped by rule.", (*builder).violationsOf,
			func(n corpus.Counts) int { return n.Stated }},
		{s.index.Examples, "Examples", "example", "Code examples from all documents, grouped by rule.", (*builder).examplesOf,
			func(n corpus.Counts) int { return n.Code }},
		{s.index.Comparisons, "Comparisons", "table", "Tables that compare design options.", (*builder).comparisonsOf,
			func(n corpus.Counts) int { return n.Comparisons }},
	}
	return slices.DeleteFunc(all, func(g gallery) bool { return g.url == "" })
}

// size returns the number of entries that a domain has in a gallery.
func (g gallery) size(d *corpus.Domain) int {
	n := 0
	for _, doc := range d.Documents {
		n += g.count(doc.Counts())
	}
	return n
}

// collectionPage is a gallery's index page or one of its domain pages.
type collectionPage struct {
	*frame
	Rows   []row
	Groups groups[exhibit]
}

func (s *builder) galleryIndex(g gallery) view {
	v := &collectionPage{frame: s.gatheredFrame(g.url, "collection", g.title, "")}
	v.Lead = g.lead
	v.Rows = s.parts(g.url, g.size)
	return v
}

// parts links to the per-domain parts of a page, and shows the size of each part.
func (s *builder) parts(url string, size func(*corpus.Domain) int) []row {
	var out []row
	for _, d := range byName(s.corpus.Domains) {
		if n := size(d); n > 0 {
			out = append(out, row{Text: domainTitle(d), URL: relative(url, s.corpus.PartPage(url, d), ""), Below: fmt.Sprint(n)})
		}
	}
	return out
}

func (s *builder) galleryPart(g gallery, d *corpus.Domain) view {
	url := s.corpus.PartPage(g.url, d)
	v := &collectionPage{frame: s.gatheredFrame(url, "collection", domainTitle(d), inDomains)}
	v.Title = g.title + " · " + domainTitle(d)
	v.Lead = count(g.size(d), g.word) + "."
	v.Description = v.Title + ": " + v.Lead
	v.Crumbs = []row{{Text: g.title, URL: relative(url, g.url, "")}, {Text: domainTitle(d)}}
	for _, e := range g.entries(s, d, url) {
		i := slices.IndexFunc(v.Groups, func(other group[exhibit]) bool { return other.URL == e.Group.URL })
		if i < 0 {
			i = len(v.Groups)
			v.Groups = append(v.Groups, group[exhibit]{ID: fmt.Sprintf("A-%d", i+1), Title: e.Group.Text, URL: e.Group.URL})
			v.Contents = append(v.Contents, row{Text: e.Group.Text, URL: fmt.Sprintf("#A-%d", i+1)})
		}
		v.hold(e.HTML)
		v.Groups[i].Entries = append(v.Groups[i].Entries, e)
	}
	return v
}

// ruleRow returns the heading for a rule's entries. If p is nil, the heading links to the domain.
func (s *builder) ruleRow(p *corpus.Principle, d *corpus.Domain, url string) row {
	if p == nil {
		return row{Text: "Other", URL: s.documentLink(url, d.First)}
	}
	return row{Text: idIn(d, p) + " " + brief(p.Title), URL: relative(url, p.Page(), "")}
}

// violationsOf returns the violations of a domain, in one list per rule.
func (s *builder) violationsOf(d *corpus.Domain, url string) []exhibit {
	lists := map[*corpus.Principle]*strings.Builder{}
	var order []*corpus.Principle
	for _, doc := range d.Documents {
		for _, v := range doc.StatedViolations() {
			primary, _ := v.Breaches()
			var p *corpus.Principle
			if len(primary) > 0 {
				p = primary[0]
			}
			if lists[p] == nil {
				lists[p] = &strings.Builder{}
				order = append(order, p)
			}
			fmt.Fprintf(lists[p], "<li><span>%s</span><span class=\"by\"><a href=\"%s\">%s</a></span></li>\n", s.violationText(v, url),
				relative(url, s.documentURL(doc), s.rowID(doc, v.Span.Start)), template.HTMLEscapeString(s.titleFrom(doc, d)))
		}
	}
	s.inOrder(order, d)
	var out []exhibit
	for _, p := range order {
		out = append(out, exhibit{Group: s.ruleRow(p, d, url), HTML: template.HTML("<ul class=\"breaks\">\n" + lists[p].String() + "</ul>")}) // escaped above
	}
	return out
}

// inOrder sorts rules by domain and number. The rules of d come first, and nil comes last.
func (s *builder) inOrder(rules []*corpus.Principle, d *corpus.Domain) {
	key := func(p *corpus.Principle) int {
		switch {
		case p == nil:
			return 2
		case p.Domain != d:
			return 1
		}
		return 0
	}
	slices.SortStableFunc(rules, func(a, b *corpus.Principle) int {
		if c := cmp.Compare(key(a), key(b)); c != 0 || a == nil {
			return c
		}
		return cmp.Or(strings.Compare(a.Domain.Path, b.Domain.Path), cmp.Compare(a.Number, b.Number))
	})
}

// examplesOf returns the code blocks of a domain, grouped by the first rule of their section.
func (s *builder) examplesOf(d *corpus.Domain, url string) []exhibit {
	byRule := map[*corpus.Principle][]exhibit{}
	var order []*corpus.Principle
	for _, doc := range d.Documents {
		for _, f := range doc.Fences {
			p := s.ruleOf(doc, f.Section)
			if byRule[p] == nil {
				order = append(order, p)
			}
			e := s.exhibitOf(doc, f.Section, s.outline(doc).code[f.Span.Start], f.Span.Start, url)
			e.Group = s.ruleRow(p, d, url)
			byRule[p] = append(byRule[p], e)
		}
	}
	s.inOrder(order, d)
	var out []exhibit
	for _, p := range order {
		out = append(out, byRule[p]...)
	}
	return out
}

// comparisonsOf returns the comparison tables of a domain, by document.
func (s *builder) comparisonsOf(d *corpus.Domain, url string) []exhibit {
	var out []exhibit
	for _, doc := range d.Documents {
		for _, t := range doc.Tables {
			if t.IsComparison() {
				e := s.exhibitOf(doc, t.Section, s.outline(doc).tables[t.Span.Start], t.Span.Start, url)
				e.Group = row{Text: s.titleFrom(doc, d), URL: s.documentLink(url, doc)}
				out = append(out, e)
			}
		}
	}
	return out
}

// exhibitOf shows a block of a document with the paragraph that introduces it.
func (s *builder) exhibitOf(d *corpus.Document, sec *parse.Section, n ast.Node, at int, url string) exhibit {
	e := exhibit{Title: s.nameOf(d), URL: s.documentLink(url, d), Where: s.nameOf(d)}
	if inText(d, sec) != nil {
		e.Title, e.URL = brief(sec.Title), relative(url, s.documentURL(d), s.headingAnchor(d, sec))
	}
	e.HTML = s.introduction(d, sec, at, url) + s.node(d, n, url)
	return e
}

// introduction renders a section's last paragraph before an offset, or else its first paragraph.
func (s *builder) introduction(d *corpus.Document, sec *parse.Section, before int, url string) template.HTML {
	if sec == nil {
		return ""
	}
	var last *parse.Block
	for _, b := range d.Blocks {
		if last != nil && b.Span.Start >= before {
			break
		}
		if b.Kind == parse.ParagraphBlock && b.Section == sec {
			last = b
		}
	}
	if last == nil {
		return ""
	}
	return "<p>" + s.prose(d, last, url) + "</p>\n"
}

// ruleOf returns the first rule that the heading of a section or its parents defines or names, or nil.
func (s *builder) ruleOf(d *corpus.Document, sec *parse.Section) *corpus.Principle {
	for ; sec != nil; sec = sec.Parent {
		if isOverview(d) {
			for _, p := range d.Domain.Principles {
				if p.Section == sec {
					return p
				}
			}
		}
		for _, m := range sec.Principles {
			if ref := d.Reference(m); ref != nil && ref.Principle != nil {
				return ref.Principle
			}
		}
	}
	return nil
}
