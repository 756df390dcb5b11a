package catalog

import (
	"cmp"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/feature/review"
	"atelier/internal/parse"
	"atelier/site/routes"
)

// A Heading has what the site adds to a heading of a document.
type Heading struct {
	// Short is a shorter anchor than GitHub's, or "".
	Short string
	// Page is the URL of the principle or core principle that the heading defines, or "".
	Page string
	// Principle is set if the heading defines a principle. Then only its page has the whole text.
	Principle *corpus.Principle
}

// addedIDs has the ids that the site adds to a document's rows and headings.
type addedIDs struct {
	rows     map[int]string // of rows that other pages link to, by offset
	sections map[source.Span]Heading
	given    map[string]bool
}

func (s *Catalog) newIdentified(d *corpus.Document) *addedIDs {
	out := &addedIDs{map[int]string{}, map[source.Span]Heading{}, map[string]bool{}}
	given := out.given
	free := func(id string) bool { // the first use of an id wins
		_, taken := d.Anchors.Lookup(id)
		taken = taken || given[id]
		given[id] = true
		return !taken
	}
	row := func(row source.Span, id string) {
		if free(id) {
			out.rows[row.Start] = id
		}
	}
	section := func(sec *parse.Section, def Heading) {
		if !free(def.Short) {
			def.Short = ""
		}
		out.sections[sec.Span] = def
	}
	for _, a := range s.Corpus.AntiPatterns {
		if a.Document == d && s.Corpus.AntiPattern(a.ID) == a {
			row(a.Row.Span, a.ID)
		}
	}
	for _, r := range s.Corpus.Registers {
		if r.Document != d {
			continue
		}
		for _, e := range r.Entries {
			if s.Corpus.Entry(e.ID) == e {
				row(e.Row.Span, strings.ToLower(e.ID))
			}
		}
	}
	if d.Kind == corpus.KindFirstPrinciples {
		for _, p := range d.Domain.Principles {
			if p.Trace != nil && p.Trace.Document == d {
				row(p.Trace.Span, "trace-"+p.Anchor())
			}
			if !p.IsDuplicate() {
				section(p.Section, Heading{Short: p.Anchor(), Page: routes.PrinciplePage(p), Principle: p})
			}
		}
	}
	for _, sec := range d.Sections {
		if _, defines := out.sections[sec.Span]; !defines && sec.Annotation.Len() > 0 {
			section(sec, Heading{Short: parse.Slug(sec.Title)})
		}
	}
	for _, r := range review.RowsOf(s.Corpus, d) {
		row(source.Span{Start: r.Start}, r.Anchor)
	}
	if d == s.Corpus.Core {
		for _, core := range s.Corpus.Cores {
			if s.Corpus.CoreByNumber(core.Number) == core {
				section(core.Section, Heading{Short: core.Anchor(), Page: routes.CorePage(core)})
			}
		}
	}
	return out
}

// RowID returns the id of the row that starts at an offset, or "".
func (s *Catalog) RowID(d *corpus.Document, start int) string {
	if s.identified[d] == nil {
		return "" // it isn't published
	}
	return s.identified[d]().rows[start]
}

// HeadingAnchor returns the id of a heading: its short anchor if it has one, or else GitHub's.
func (s *Catalog) HeadingAnchor(d *corpus.Document, sec *parse.Section) string {
	return cmp.Or(s.Heading(d, sec).Short, sec.Anchor)
}

// Heading returns what the site adds to a heading. For most headings, that is the zero value.
func (s *Catalog) Heading(d *corpus.Document, sec *parse.Section) Heading {
	return s.identified[d]().sections[sec.Span]
}

// UsesID reports whether an id is a custom id of a document's heading, or one that the site wants for a row or heading.
func (s *Catalog) UsesID(d *corpus.Document, id string) bool { return s.identified[d]().given[id] }
