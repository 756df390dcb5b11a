package pages

import (
	"cmp"
	"html/template"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/site/catalog"
	"atelier/site/markup"
	"atelier/site/routes"
)

// placeOf returns the title of a document's domain, or else the title of the site.
func (s *plan) placeOf(d *corpus.Document) string {
	if d.InFormatDomain() {
		return catalog.DomainTitle(d.Domain)
	}
	return s.Title
}

// uses links to the sections that contain references, without duplicates.
func (s *builder) uses(uses []*corpus.Use, url string) []row {
	var out []row
	seen := map[string]bool{}
	for _, use := range uses {
		text := s.nameOf(use.From)
		anchor := ""
		if sec := sectionOf(use); sec != nil {
			text = text + ": " + catalog.Brief(sec.Title)
			anchor = s.HeadingAnchor(use.From, sec)
		}
		if address := routes.Relative(url, s.DocumentURL(use.From), anchor); !seen[address] {
			seen[address] = true
			out = append(out, row{Text: text, URL: address})
		}
	}
	return out
}

// registerPage lists ids and their meanings.
type registerPage struct {
	*frame
	Filter string // the placeholder of the filter field
	Groups groups[registered]
}

// GroupedBy names the groups in the filter.
func (*registerPage) GroupedBy() string { return "groups" }

// Most returns how many places an entry lists, so that the page doesn't grow with the corpus.
func (v *registerPage) Most() int {
	const links, fewest = 4000, 3
	return max(fewest, links/(1+v.Groups.Count()))
}

// registered is an entry on a register page. ID is its anchor, and Label is the visible id.
type registered struct {
	ID, Label, Name string
	What            template.HTML // inline content
	Reason          template.HTML // blocks
	Facts           []template.HTML
	Named           []row
}

// registerOf lists the entries of the wanted registers.
func (s *builder) registerOf(url, title string, wanted func(corpus.RegisterKind) bool) view {
	v := &registerPage{frame: s.gatheredFrame(url, "register", title, ""), Filter: "Filter"}
	for _, r := range s.Corpus.Registers {
		if !wanted(r.Kind) || len(r.Entries) == 0 {
			continue
		}
		g := group[registered]{ID: string(r.Kind), Title: catalog.UpperFirst(string(r.Kind)) + "s"}
		reasons := explanations(r.Document)
		for _, e := range r.Entries {
			if s.Corpus.Entry(e.ID) == e {
				entry := s.registered(e, reasons[e.ID], url)
				v.hold(entry.Reason)
				g.Entries = append(g.Entries, entry)
			}
		}
		v.Groups = append(v.Groups, g)
	}
	v.Lead = "Each entry lists the places that mention it."
	v.Description = title + ": " + v.Lead
	return v
}

func (s *builder) registered(e *corpus.Entry, reason explanation, url string) registered {
	out := registered{ID: strings.ToLower(e.ID), Label: e.ID, Name: e.Title}
	fact := func(text string) { out.Facts = append(out.Facts, markup.Text(text)) }
	if e.Status != "" {
		fact(e.Status)
	}
	out.Facts = append(out.Facts, s.phaseFacts(e, url)...)
	if e.Requires != "" {
		fact("requires a " + e.Requires)
	}
	for _, met := range s.docsByRequirement()[e.ID] {
		document := row{Text: s.nameOf(met), URL: s.documentLink(url, met), Class: "link"}
		out.Facts = append(out.Facts, "met by "+document.link())
	}
	register := e.Register.Document
	if cell := reasonCell(e); cell != nil {
		out.What = s.prose(register, cell, url)
	}
	if reason.text.Len() > 0 {
		out.Reason = s.part(register, reason.text, url)
	}
	elsewhere := func(use *corpus.Use) bool {
		isDefinition := e.Span.Contains(use.Span.Start) || reason.whole.Contains(use.Span.Start)
		return use.From != register || !isDefinition
	}
	out.Named = s.uses(xslices.Filter(s.Corpus.Uses(e.ID), elsewhere), url)
	return out
}

// reasonCell returns the cell in which a register gives the reason for an entry, or nil.
func reasonCell(e *corpus.Entry) *parse.Block {
	return cmp.Or(e.Cell("why"), e.Cell("reason"), e.Cell("rationale"))
}

// An explanation is the text that a register has about one entry, outside of its table.
type explanation struct {
	text  source.Span
	whole source.Span // includes the heading, if any
}

// explanations returns the paragraphs and sections that start with an id, by id. They don't overlap.
func explanations(d *corpus.Document) map[string]explanation {
	out := map[string]explanation{}
	end := 0
	for _, b := range d.Blocks {
		startsWithID := len(b.Mentions) > 0 && b.Mentions[0].Start == 0 && b.Mentions[0].Kind == parse.IDMention
		isNested := b.Table != nil || b.Item != nil || b.Quote > 0
		if !startsWithID || isNested || b.Span.Start < end {
			continue
		}
		found := explanation{b.Span, b.Span}
		if b.Kind == parse.HeadingBlock && b.Section != nil {
			found = explanation{source.Span{Start: b.Span.End, End: b.Section.Body.End}, b.Section.Body}
		}
		if id := b.Mentions[0].Text; out[id] == (explanation{}) {
			out[id] = found
			end = found.whole.End
		}
	}
	return out
}

// docsByRequirement maps each requirement id to the documents that list it in their front matter.
func docsByRequirement(c *corpus.Corpus) map[string][]*corpus.Document {
	out := map[string][]*corpus.Document{}
	for _, d := range c.Documents {
		for _, e := range d.MetRequirements() {
			out[e.ID] = append(out[e.ID], d)
		}
	}
	return out
}
