package corpus

import (
	"slices"
	"sync/atomic"

	"atelier/internal/base/xslices"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// A Summary is a document without its full syntax. Every document of a corpus has exactly one, so
// use it to compare documents and as a map key. Its methods compute their results on first use,
// from the text in memory.
type Summary struct {
	// Path is slash-separated and relative to the corpus root.
	Path string
	// File is the text. It is empty if the file can't be read.
	File *source.File
	Kind Kind
	// Domain is the domain that contains the document, or nil.
	Domain *Domain
	// Row is its row in the manifest, or nil.
	Row *ManifestRow

	corpus *Corpus
	source *sourceFile
	// titles lists the titles of its principles. For a duplicate number, the first one counts.
	titles []title
	// pinned is set for the manifest, the roadmap, and registers, because the corpus points to their rows.
	pinned *Document
	digest atomic.Pointer[digest]
}

// Outline returns the title, front matter, headings, anchors, and definitions of the document.
func (s *Summary) Outline() *parse.Outline {
	if outline := s.source.outline.Load(); outline != nil {
		return outline
	}
	return s.source.syntax().Outline
}

// Load returns the document with its syntax and its resolved references. If the document has left
// the cache, Load parses it again. So two calls return equal documents, but maybe not the same
// pointers. Any pointer to a reference, mention, or block keeps the whole document in memory.
func (s *Summary) Load() *Document {
	if s.pinned != nil {
		return s.pinned
	}
	return s.corpus.loaded.Get(s, func() *Document {
		d := newDocument(s)
		d.resolve()
		return d
	})
}

// A Document is the full syntax of a file, with its references resolved. It is immutable.
type Document struct {
	*Summary
	*parse.Document
	// SchemaTables match a schema. NearTables might, if their first column had the right name.
	SchemaTables, NearTables []*Table
	// TraceTable is nil unless the document defines the principles of a domain and has that table.
	TraceTable *TraceTable
	// References are sorted by offset.
	References []*Reference
	// ViolationRows includes blank rows, unlike [Summary.Violations].
	ViolationRows   []*ViolationRow
	ViolationTables []*parse.Table
	// Requirements are the ids in the front matter. They have no block and aren't in References.
	Requirements []*Reference
	// MalformedLinks are the malformed links outside generated blocks.
	MalformedLinks []MalformedLink
	// MalformedLinkDefs are the malformed definitions of labels in use, at most one per paragraph.
	MalformedLinkDefs []parse.MalformedLinkDef
	// OtherReferences are links that only another site generator would render.
	OtherReferences []*Reference
	// Phases are the P-numbers that mean a phase of the roadmap.
	Phases []*parse.Mention

	crossings []Crossing
	byMention []*Reference // indexed like Mentions
	byLink    map[*parse.Link]*Reference
}

// newDocument returns a document whose references aren't resolved yet.
func newDocument(s *Summary) *Document {
	d := &Document{Summary: s, Document: s.source.syntax()}
	if d.Published() { // the site would show the rows of a register
		d.readTables()
	}
	if d.Kind == KindFirstPrinciples {
		d.TraceTable = readTraceTable(d.Document)
	}
	return d
}

// Reference returns what a mention resolved to, or nil if it is plain text.
func (d *Document) Reference(m *parse.Mention) *Reference {
	if m == nil || m.Index >= len(d.byMention) || d.Mentions[m.Index] != m {
		return nil
	}
	return d.byMention[m.Index]
}

// LinkReference returns what a Markdown link of the document resolved to.
func (d *Document) LinkReference(l *parse.Link) *Reference { return d.byLink[l] }

// Aliases returns the old paths listed in the document's front matter.
func (s *Summary) Aliases() []string { return yamlStrings(s.Outline().Front.Values["aliases"]) }

// yamlStrings returns the strings in a YAML value that is a string or a list.
func yamlStrings(value any) []string {
	list, ok := value.([]any)
	if !ok {
		list = []any{value}
	}
	var out []string
	for _, item := range list {
		if text, ok := item.(string); ok {
			out = append(out, text)
		}
	}
	return out
}

// DocumentsWithColumn loads the documents in which a table has a column with a lowercase name.
func (c *Corpus) DocumentsWithColumn(name string) []*Document {
	hasColumn := func(t parse.TableExtent) bool { return slices.Contains(t.Columns, name) }
	found := xslices.Filter(c.Documents, func(d *Summary) bool { return slices.ContainsFunc(d.Outline().TableExtents, hasColumn) })
	return xslices.Map(found, (*Summary).Load)
}

// DamagesMarkup reports whether an edit replaces words and would damage the markup among them. See
// [parse.Document.DamagesMarkup]. A deletion never counts, because it is meant to remove everything in its span.
func (c *Corpus) DamagesMarkup(e diag.Edit) bool {
	d := c.Summary(e.File.Path)
	return d != nil && e.Text != "" && e.Span.Len() > 0 && d.Load().DamagesMarkup(e.Span, e.Text)
}

// ViolationRow returns the syntax of one of the document's violations.
func (d *Document) ViolationRow(v *Violation) *ViolationRow { return d.ViolationRowAt(v.Span.Start) }

// ViolationRowAt returns the violation whose line starts at an offset, or nil.
func (d *Document) ViolationRowAt(start int) *ViolationRow {
	i, found := slices.BinarySearchFunc(d.ViolationRows, start, func(row *ViolationRow, start int) int { return row.Span.Start - start })
	if !found {
		return nil
	}
	return d.ViolationRows[i]
}
