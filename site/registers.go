package site

import (
	"cmp"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A filter narrows a long list by words and by group.
type filter struct {
	Placeholder, Search string
	Groups              []option
}

type option struct{ Value, Text string }

func (s *builder) filter(url, placeholder string) filter {
	return filter{Placeholder: placeholder, Search: relative(url, corpus.SearchPage, "")}
}

// patternsPage lists the anti-patterns, each with what to do instead. Domains are those
// with a page of their own.
type patternsPage struct {
	*frame
	Filter  filter
	Domains []row
	Groups  []patternGroup
}

type patternGroup struct {
	Key, Title string
	Entries    []pattern
}

type pattern struct {
	ID, Name string
	What     template.HTML
	Instead  *row
	Breaks   []row
	Named    []row
}

// patternPage is the page that lists an anti-pattern, or "".
func (s *plan) patternPage(a *corpus.AntiPattern) string {
	return s.corpus.GatheredPage(s.index.AntiPatterns, a.Domain)
}

func (s *builder) antiPatternsPage(url string) view {
	v := &patternsPage{frame: s.gatheredFrame(url, "anti-patterns", "Anti-patterns", inAntiPatterns), Filter: s.filter(url, "Filter, for example “cache”")}
	v.Description = "Designs that look reasonable in a diff, each with what to do instead."
	group := func(key, title string) *patternGroup {
		i := slices.IndexFunc(v.Groups, func(g patternGroup) bool { return g.Key == key })
		if i < 0 {
			i = len(v.Groups)
			v.Groups = append(v.Groups, patternGroup{Key: key, Title: title})
			v.Filter.Groups = append(v.Filter.Groups, option{key, title})
		}
		return &v.Groups[i]
	}
	for _, a := range s.corpus.AntiPatterns {
		if s.corpus.AntiPattern(a.ID) != a {
			continue // a second row of the id is a finding
		}
		if s.patternPage(a) != url {
			continue
		}
		g := group("other", "Other")
		if a.Domain != nil {
			g = group(s.shortKey(a.Domain), domainTitle(a.Domain))
		}
		g.Entries = append(g.Entries, s.pattern(a, url))
	}
	if url == s.index.AntiPatterns {
		counts := s.patternCounts()
		v.Domains = s.parts(url, func(d *corpus.Domain) int { return counts[d] })
		ids, refs := s.corpus.Unregistered(corpus.ToAntiPattern)
		for _, id := range ids[:min(len(ids), mostUnregistered)] {
			g := group("unregistered", "Without a definition"+firstOf(ids))
			g.Entries = append(g.Entries, pattern{ID: strings.ToLower(id), Name: id, Named: s.uses(refs[id], url)})
		}
	}
	v.Groups = slices.DeleteFunc(v.Groups, func(g patternGroup) bool { return len(g.Entries) == 0 })
	v.Filter.Groups = slices.DeleteFunc(v.Filter.Groups, func(o option) bool {
		return !slices.ContainsFunc(v.Groups, func(g patternGroup) bool { return g.Key == o.Value })
	})
	return v
}

// mostUnregistered is the most names without a definition that a page lists: a corpus
// without a register can have one in each line.
const mostUnregistered = 500

// firstOf says that a page doesn't list all names without a definition.
func firstOf(ids []string) string {
	if len(ids) <= mostUnregistered {
		return ""
	}
	return fmt.Sprintf(" (%d of %d)", mostUnregistered, len(ids))
}

// patternCounts are the numbers of anti-patterns of domains with a page of their own for them.
func (s *builder) patternCounts() map[*corpus.Domain]int {
	out := map[*corpus.Domain]int{}
	for _, a := range s.corpus.AntiPatterns {
		if s.corpus.AntiPattern(a.ID) == a && s.patternPage(a) != s.index.AntiPatterns {
			out[a.Domain]++
		}
	}
	return out
}

func (s *builder) pattern(a *corpus.AntiPattern, url string) pattern {
	out := pattern{ID: a.ID, Name: patternName(a), What: template.HTML(template.HTMLEscapeString(a.Summary))}
	if cell := columnOf(a.Row, "summary"); cell != nil {
		out.What = s.prose(a.Document, cell, url)
	}
	for _, ref := range slices.Concat(a.Breaches, a.Compounds) {
		if p := ref.Principle; p != nil {
			number := p.ID()
			if p.Domain != a.Domain {
				number = domainTitle(p.Domain) + " " + number
			}
			out.Breaks = append(out.Breaks, row{Text: brief(p.Title), Number: number, URL: relative(url, p.Page(), "")})
		}
	}
	uses := s.corpus.AntiPatternUses(a.ID)
	out.Instead = s.instead(a, uses, url)
	out.Named = s.uses(uses, url)
	return out
}

// instead is the section that shows what to do in place of an anti-pattern: the first
// of its own document that names it.
func (s *builder) instead(a *corpus.AntiPattern, uses []*corpus.Reference, url string) *row {
	if a.Home == nil || a.Home.Target == nil {
		return nil
	}
	home := a.Home.Target
	for _, ref := range uses {
		if ref.From != home || ref.Mention == nil || ref.Mention.Block.Table != nil {
			continue
		}
		if sec := inText(home, ref.Mention.Block.Section); sec != nil {
			return &row{Text: brief(sec.Title), URL: relative(url, s.documentURL(home), s.headingAnchor(home, sec)), Below: s.nameOf(home)}
		}
	}
	return &row{Text: s.nameOf(home), URL: relative(url, s.documentURL(home), ""), Below: s.placeOf(home)}
}

// placeOf is the domain of a document, or what else it belongs to.
func (s *plan) placeOf(d *corpus.Document) string {
	if d.Domain != nil {
		return domainTitle(d.Domain)
	}
	return s.options.Title
}

// patternName is the id of an anti-pattern in words, without its domain.
func patternName(a *corpus.AntiPattern) string {
	name := a.ID
	if a.Domain != nil {
		name = strings.TrimPrefix(name, a.Domain.Short+"-")
	}
	return upperFirst(strings.ReplaceAll(name, "-", " "))
}

// columnOf is the cell of a row below a header, or nil.
func columnOf(row *parse.Row, name string) *parse.Block {
	for i, head := range row.Table.Header {
		if strings.EqualFold(strings.TrimSpace(head.Prose.Text), name) && i < len(row.Cells) && row.Cells[i].Span.Len() > 0 {
			return row.Cells[i]
		}
	}
	return nil
}

// uses are the sections that name something, each once.
func (s *builder) uses(refs []*corpus.Reference, url string) []row {
	var out []row
	seen := map[string]bool{}
	for _, ref := range refs {
		if ref.Mention == nil || ref.Mention.Block == nil {
			continue
		}
		text, anchor := s.nameOf(ref.From), ""
		if sec := inText(ref.From, ref.Mention.Block.Section); sec != nil {
			text, anchor = text+": "+brief(sec.Title), s.headingAnchor(ref.From, sec)
		}
		if address := relative(url, s.documentURL(ref.From), anchor); !seen[address] {
			seen[address] = true
			out = append(out, row{Text: text, URL: address})
		}
	}
	return out
}

// registerPage lists ids with what they stand for.
type registerPage struct {
	*frame
	Lead   string
	Filter filter
	Groups []registerGroup
}

// Most returns how many places an entry lists, so that the page doesn't grow with the corpus.
func (v *registerPage) Most() int {
	const links, fewest = 4000, 3
	entries := 1
	for _, g := range v.Groups {
		entries += len(g.Entries)
	}
	return max(fewest, links/entries)
}

type registerGroup struct {
	ID, Key, Title string
	Entries        []registered
}

// A registered is something with an id. Label is what the page shows of the id.
type registered struct {
	ID, Label, Name string
	What            template.HTML
	Facts           []template.HTML
	Named           []row
}

// registerOf lists the entries of the registers of some kinds.
func (s *builder) registerOf(url, title string, wanted func(corpus.RegisterKind) bool) view {
	v := &registerPage{frame: s.gatheredFrame(url, "register", title, ""), Filter: s.filter(url, "Filter")}
	total := 0
	for _, r := range s.corpus.Registers {
		if !wanted(r.Kind) || len(r.Entries) == 0 {
			continue
		}
		g := registerGroup{Key: strings.ToLower(string(r.Kind)), Title: registerTitle(r.Kind)}
		for _, e := range r.Entries {
			if s.corpus.Entry(e.ID) == e {
				total++
				g.Entries = append(g.Entries, s.registered(e, url))
			}
		}
		v.Groups = append(v.Groups, g)
	}
	if url == s.index.IDs {
		ids, refs := s.corpus.Unregistered(corpus.ToID)
		g := registerGroup{Key: "unregistered", Title: "Without a register" + firstOf(ids)}
		for _, id := range ids[:min(len(ids), mostUnregistered)] {
			g.Entries = append(g.Entries, registered{ID: strings.ToLower(id), Label: id, Name: id, Named: s.uses(refs[id], url)})
		}
		if len(g.Entries) > 0 {
			v.Groups = append(v.Groups, g)
		}
	}
	for _, g := range v.Groups {
		v.Filter.Groups = append(v.Filter.Groups, option{g.Key, g.Title})
	}
	v.Lead = count(total, "entry")
	if total != 1 {
		v.Lead = fmt.Sprintf("%d entries, each with its references.", total)
	}
	v.Description = title + ": " + v.Lead
	return v
}

func (s *builder) registered(e *corpus.Entry, url string) registered {
	out := registered{ID: strings.ToLower(e.ID), Label: e.ID, Name: e.Title}
	fact := func(text string) { out.Facts = append(out.Facts, template.HTML(template.HTMLEscapeString(text))) }
	if e.Status != "" {
		fact(e.Status)
	}
	if e.Since != "" {
		out.Facts = append(out.Facts, s.phaseLink(e.Since, url))
	}
	if e.Requires != "" {
		fact("requires a " + e.Requires)
	}
	for _, met := range s.meeting()[e.ID] {
		out.Facts = append(out.Facts, template.HTML(`met by <a class="link" href="`+relative(url, s.documentURL(met), "")+`">`+template.HTMLEscapeString(s.nameOf(met))+`</a>`))
	}
	out.Named = s.uses(s.usesOf(e), url)
	return out
}

// meeting are the documents whose front matter says that they meet an id.
func meeting(c *corpus.Corpus) map[string][]*corpus.Document {
	out := map[string][]*corpus.Document{}
	for _, d := range c.Documents {
		for _, ref := range d.Requirements {
			for _, e := range ref.Entries {
				out[e.ID] = append(out[e.ID], d)
			}
		}
	}
	return out
}

// usesOf are the references to a register id but its own row.
func (s *builder) usesOf(e *corpus.Entry) []*corpus.Reference {
	return slices.DeleteFunc(slices.Clone(s.corpus.IDUses(e.ID)), func(ref *corpus.Reference) bool { return ref.Mention == e.Mention })
}

func registerTitle(kind corpus.RegisterKind) string {
	switch kind {
	case corpus.Decisions:
		return "Decisions"
	case corpus.Requirements:
		return "Requirements"
	case corpus.Ideas:
		return "Ideas"
	}
	return string(kind)
}

// entryPage is the page that lists an id with everything that names it.
func (s *builder) entryPage(e *corpus.Entry) string {
	if e.Register.Kind == corpus.Decisions {
		return s.index.Decisions
	}
	return s.index.IDs
}

func (s *builder) phaseLink(name, url string) template.HTML {
	text := template.HTML(template.HTMLEscapeString(name))
	if s.index.Phases == "" || !corpus.IsPhase(name) {
		return text
	}
	return template.HTML(`<a class="link" href="`+relative(url, s.index.Phases, phaseID(name))+`">`) + text + "</a>"
}

// phasesPage lists the phases of the roadmap, each with its documents and ids.
func (s *builder) phasesPage() view {
	url := s.index.Phases
	v := &registerPage{frame: s.gatheredFrame(url, "register", "Phases", ""), Filter: s.filter(url, "Filter"), Lead: "All phases in order, each with its documents."}
	v.Description = v.Lead
	for _, p := range s.phases() {
		milestone, _, _ := strings.Cut(p.name, " ")
		if n := len(v.Groups); n == 0 || v.Groups[n-1].Key != milestone {
			v.Groups = append(v.Groups, registerGroup{Key: milestone, Title: milestone})
			v.Filter.Groups = append(v.Filter.Groups, option{milestone, milestone})
		}
		g := &v.Groups[len(v.Groups)-1]
		g.Entries = append(g.Entries, s.phaseEntry(p, url))
	}
	return v
}

func (s *builder) phaseEntry(p *phase, url string) registered {
	out := registered{ID: phaseID(p.name), Label: p.name, Name: cmp.Or(p.title, p.name)}
	if p.row != nil {
		if cell := columnOf(p.row, "status"); cell != nil {
			out.Facts = append(out.Facts, s.prose(p.from, cell, url))
		}
		if cell := columnOf(p.row, "key deliverables"); cell != nil {
			out.What = s.prose(p.from, cell, url)
		}
	}
	for _, d := range p.documents {
		out.Named = append(out.Named, row{Text: s.titleFrom(d, nil), URL: relative(url, s.documentURL(d), "")})
	}
	for _, e := range p.entries {
		out.Named = append(out.Named, row{Text: e.ID + " " + brief(e.Title), URL: relative(url, s.entryPage(e), strings.ToLower(e.ID))})
	}
	var mentions []*corpus.Reference
	for _, m := range p.mentions {
		mentions = append(mentions, &corpus.Reference{From: m.From, Mention: m.Mention})
	}
	out.Named = append(out.Named, s.uses(mentions, url)...)
	return out
}
