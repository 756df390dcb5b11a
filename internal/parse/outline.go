package parse

import (
	"slices"
	"strings"

	"atelier/internal/diag"
	"atelier/internal/source"
)

// An Outline is what other documents need to know about a document. It is small, because nothing
// in it points to blocks, rows, or mentions. So it can stay in memory after its [Document] is gone.
type Outline struct {
	File *source.File
	// Front is the front matter. Its Span is empty if the file has none.
	Front FrontMatter
	// Title is the title in the front matter, or else the text of the first level-1
	// heading, or "".
	Title     string
	TitleSpan source.Span
	// Lead is the first paragraph that is long enough to describe the document, or "".
	Lead     string
	Headings []*Heading
	// Anchors are the ids of headings and of raw HTML.
	Anchors *Anchors

	Principles, Cores, Patterns []*Definition

	TableExtents []TableExtent
	Generated    []*Generated
	Ignores      []*Ignore
	// Problems are the findings from reading the file.
	Problems []*diag.Diagnostic
	// HidesText is set if an unclosed code block or comment hides part of the document.
	HidesText bool
	// HasDiagram is set if a code block has the [DiagramLanguage].
	HasDiagram bool

	hasDirectives bool // other than those of [Anchors.HasIncludes]
}

// HasDirectives reports whether the text has includes, macros, or components, which only another site generator can run.
func (o *Outline) HasDirectives() bool { return o.hasDirectives || o.Anchors.HasIncludes() }

// A TableExtent is the location and the header of a table.
type TableExtent struct {
	Span source.Span
	// Body is the offset of the first row below the header. Without rows, it is after Span.
	Body int
	// Columns are the trimmed, lowercase headers.
	Columns []string
}

// DiagramLanguage is the language of a code block that describes a diagram.
const DiagramLanguage = "mermaid"

// Reparse parses the file of an outline again, with the prefixes of the first time. The result
// shares the outline, so pointers to its headings and definitions remain comparable.
func Reparse(o *Outline, prefixes ...string) *Document {
	d := File(o.File, prefixes...)
	d.Outline = o
	for i, s := range d.Sections {
		s.Heading = o.Headings[i]
	}
	return d
}

// completeOutline computes what the outline says about paragraphs, headings, tables, and code.
func (d *Document) completeOutline() {
	if start := strings.Index(d.File.Text, "<!-- ALL-CONTRIBUTORS-LIST:START"); start >= 0 {
		length := strings.Index(d.File.Text[start:], "<!-- ALL-CONTRIBUTORS-LIST:END")
		d.Contributors = source.Span{Start: start, End: start + max(0, length)}
	}
	const minLeadLength = 41
	for _, b := range d.Blocks {
		if b.Kind == ParagraphBlock && !b.Header && len(b.Prose.Text) >= minLeadLength {
			d.Lead = b.Prose.Text
			break
		}
	}
	d.HidesText = len(d.UnclosedComments) > 0 || slices.ContainsFunc(d.Fences, (*Fence).IsUnclosed)
	d.Headings = make([]*Heading, len(d.Sections))
	for i, s := range d.Sections {
		d.Headings[i], s.Generated = s.Heading, s.Block.Generated
	}
	for _, f := range d.Fences {
		d.HasDiagram = d.HasDiagram || f.Language == DiagramLanguage
		for s := HeadingOf(f.Section); s != nil; s = s.Parent {
			s.HasCode = true
		}
	}
	for _, t := range d.Tables {
		extent := TableExtent{Span: t.Span, Body: t.Span.End + 1, Columns: t.names}
		if len(t.Rows) > 0 {
			extent.Body = t.Rows[0].Span.Start
		}
		d.TableExtents = append(d.TableExtents, extent)
		for s := HeadingOf(t.Section); s != nil && t.IsComparison(); s = s.Parent {
			s.HasComparison = true
		}
	}
}
