package review

import (
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A sectionMatch is a section with all words of a query in one paragraph, heading, or table cell.
type sectionMatch struct {
	document *corpus.Document
	section  *parse.Section // nil before the first heading
	// line is that of the first match, preferably with the exact phrase.
	line       int
	isExact    bool
	matches    int
	principles []*corpus.Principle
}

// String returns "domains/web/html.md:12: Raw Markup (web P2)".
func (m *sectionMatch) String() string {
	title := m.document.Title
	if m.section != nil {
		title = m.section.Title
	}
	text := fmt.Sprintf("%s:%d: %s", m.document.Path, m.line, title)
	if len(m.principles) > 0 {
		text += " (" + strings.Join(xslices.Map(m.principles, (*corpus.Principle).Name), ", ") + ")"
	}
	return text
}

// sections returns the matches in the domains and the guides: those with the exact phrase first, and then those with
// the most matches.
func (p phrase) sections(c *corpus.Corpus) []*sectionMatch {
	var found []*sectionMatch
	for _, doc := range c.Documents {
		if doc.Domain != nil || doc.Kind == corpus.KindGuide {
			found = append(found, p.sectionsIn(doc)...)
		}
	}
	slices.SortStableFunc(found, func(a, b *sectionMatch) int { return b.matches - a.matches })
	exact := xslices.Filter(found, func(m *sectionMatch) bool { return m.isExact })
	return unique(append(exact, found...))
}

func (p phrase) sectionsIn(doc *corpus.Document) (found []*sectionMatch) {
	bySection := map[*parse.Section]*sectionMatch{}
	for _, b := range doc.Blocks {
		onlyCites := b.Header || b.Generated || (b.Table != nil && doc.Schema(b.Table) != nil)
		if onlyCites || !p.hasWords(b.Prose.Text) {
			continue
		}
		m := bySection[b.Section]
		if m == nil {
			m = &sectionMatch{document: doc, section: b.Section, principles: principlesAround(doc, b)}
			bySection[b.Section] = m
			found = append(found, m)
		}
		m.matches++
		if isExact := p.index(b.Prose.Text) >= 0; m.line == 0 || (isExact && !m.isExact) {
			m.line = p.lineIn(doc.File, b)
			m.isExact = isExact
		}
	}
	return found
}

// lineIn returns the first line of a block that has the first word of the phrase, or else its first line.
func (p phrase) lineIn(file *source.File, b *parse.Block) int {
	word, _, _ := strings.Cut(string(p), " ")
	first := file.Line(b.Span.Start)
	lines := strings.Split(file.Slice(b.Span), "\n")
	return first + max(0, slices.IndexFunc(lines, func(line string) bool { return phrase(word).index(line) >= 0 }))
}

// principlesOfSections returns the principles of some sections, in their order.
func principlesOfSections(sections []*sectionMatch) (all []*corpus.Principle) {
	for _, m := range sections {
		all = append(all, m.principles...)
	}
	return unique(all)
}

// principlesAround returns the principle whose statement contains a block. For other blocks, it
// returns the principles that their heading cites.
func principlesAround(doc *corpus.Document, b *parse.Block) []*corpus.Principle {
	var defined []*corpus.Principle
	if doc.Kind == corpus.KindFirstPrinciples {
		defined = doc.Domain.Principles
	}
	for _, p := range defined {
		if p.Section.Block == b || p.Statement.Contains(b.Span.Start) {
			return []*corpus.Principle{p}
		}
	}
	if b.Section == nil {
		return nil
	}
	var out []*corpus.Principle
	for _, m := range b.Section.Principles {
		if ref := doc.Reference(m); ref != nil && ref.Principle != nil {
			out = append(out, ref.Principle)
		}
	}
	return unique(out)
}
