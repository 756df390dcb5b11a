package scaffold

import (
	"slices"
	"sort"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A Tally counts the rules in a file or a section, and the text that they cover.
type Tally struct {
	// Name is the path of the file, or the heading of the section. It is "" for the text above the first heading.
	Name string
	// Stage is the status of a file that isn't in force, or "". The numbers of such a file are zero.
	Stage string
	Rules int
	// Size is the length of the text and the code in bytes, without markup, headings, or a table of contents.
	// Covered is the part of it that is inside rules.
	Size, Covered int
}

// Percent returns the share of the text that is inside rules, from 0 to 100.
func (t Tally) Percent() int {
	if t.Size == 0 {
		return 100 * min(t.Rules, 1) // the rules are only headings
	}
	return 100 * t.Covered / t.Size
}

// IsEmpty reports whether there is neither text nor a rule.
func (t Tally) IsEmpty() bool { return t.Size == 0 && t.Rules == 0 }

func (t *Tally) add(other Tally) {
	t.Rules += other.Rules
	t.Size += other.Size
	t.Covered += other.Covered
}

// A Survey shows what the setting "principles" selects in some documents.
type Survey struct {
	// Rules are the selected rules, in order.
	Rules []*corpus.Principle
	// Rows has each document, also those without rules. If BySection is set, it has the sections of the only document.
	Rows      []Tally
	BySection bool
	Total     Tally
}

// NewSurvey counts the rules that a corpus has in some documents. They may be missing from that corpus.
func NewSurvey(c *corpus.Corpus, documents []*corpus.Document) *Survey {
	s := &Survey{}
	for _, d := range documents {
		var rules []*corpus.Principle
		if known := c.Document(d.Path); known != nil {
			rules = known.Selected
		}
		s.Rules = append(s.Rules, rules...)
		definitions := xslices.Map(rules, func(p *corpus.Principle) *parse.Definition { return p.Definition })
		switch status := d.Status(); {
		case !status.InForce():
			s.Rows = append(s.Rows, Tally{Name: d.Path, Stage: status.Stage})
		case len(documents) == 1:
			s.Rows = tallySections(d.Document, definitions)
			s.BySection = true
		default:
			s.Rows = append(s.Rows, tallyFile(d, definitions))
		}
	}
	for _, row := range s.Rows {
		s.Total.add(row)
	}
	return s
}

func tallyFile(d *corpus.Document, rules []*parse.Definition) Tally {
	t := tally(d.Document, rules, nil)[0]
	t.Name = d.Path
	return t
}

// tallySections splits a document at its headings, down to the first level at which several sections have content.
func tallySections(d *parse.Document, rules []*parse.Definition) []Tally {
	const deepestLevel = 6
	isStart := func(row Tally) bool { return row.Name == "" || row.Name == d.Title }
	isFilledSection := func(row Tally) bool { return !isStart(row) && !row.IsEmpty() }
	var rows []Tally
	for level := 1; level <= deepestLevel && len(xslices.Filter(rows, isFilledSection)) < 2; level++ {
		rows = tally(d, rules, xslices.Filter(d.Sections, func(s *parse.Section) bool { return s.Level <= level }))
	}
	for len(rows) > 1 && isStart(rows[0]) && rows[0].IsEmpty() {
		rows = rows[1:]
	}
	return rows
}

// tally returns a row for the text above the first of some sections, and a row for each of them, up to the next one.
// The rules and the sections are sorted by offset.
func tally(d *parse.Document, rules []*parse.Definition, sections []*parse.Section) []Tally {
	rows := []Tally{{}}
	for _, s := range sections {
		rows = append(rows, Tally{Name: s.Text})
	}
	rowAt := func(offset int) *Tally {
		return &rows[sort.Search(len(sections), func(i int) bool { return sections[i].Body.Start > offset })]
	}
	var covered []source.Span // each one ends at the furthest end so far, because rules may overlap
	end := 0
	for _, rule := range rules {
		rowAt(rule.Section.Body.Start).Rules++
		end = max(end, rule.Statement.End)
		covered = append(covered, source.Span{Start: rule.Statement.Start, End: end})
	}
	count := func(offset int, text string) {
		row := rowAt(offset)
		row.Size += len(text)
		i := sort.Search(len(covered), func(i int) bool { return covered[i].End > offset })
		if i < len(covered) && covered[i].Contains(offset) {
			row.Covered += len(text)
		}
	}
	for _, b := range slices.Concat(d.Blocks, d.HTMLBlocks) {
		if b.Kind != parse.HeadingBlock && !b.Generated && !b.IsContentsEntry() {
			count(b.Span.Start, b.Prose.Text)
		}
	}
	for _, f := range d.Fences {
		count(f.Span.Start, f.Text)
	}
	return rows
}
