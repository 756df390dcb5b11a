package corpus

import (
	"cmp"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// A Manifest lists the documents with their milestones, and the acknowledged back-links.
type Manifest struct {
	Document *Document
	// Names are all the places that name a document, by position.
	Names []*ManifestRow
	// Rows has one of the Names for each document. They are sorted by Since, then by position.
	Rows []*ManifestRow
	// Dates are the rows of its tables "| Written in | Document |". They don't list or order their documents.
	Dates []*ManifestRow
	Acks  []*Acknowledgement
	// Tables are its tables with a Path column.
	Tables  []*parse.Table
	byPath  map[string]*ManifestRow
	records map[string]*ManifestRow        // the first of Dates for each path
	acks    map[[2]string]*Acknowledgement // by From and To
	// domains are the names of the domains whose first-principles it lists.
	domains map[string]bool
}

// A ManifestRow is a document that a table row or a list item of the manifest names. One table row can name several.
type ManifestRow struct {
	// Block is the cell or the paragraph with the name, and Name is the name's range in its text.
	Block *parse.Block
	Name  parse.Range
	Form  NameForm
	// Link is the link around the name, or nil.
	Link *parse.Link
	// Span is the whole table row or paragraph.
	Span source.Span
	// IsSubject means that the row is about this document, and doesn't only list it next to another one.
	IsSubject   bool
	Path, Title string
	// Since is zero if SinceText is empty or invalid.
	Since     Since
	SinceText string
	Planned   bool
	// Status is in lowercase. A tick is [StatusComplete].
	Status string
	// Place counts from 0 in [Manifest.Rows]. It orders pages and tables, but never decides the direction of a link.
	Place int
	order Since
	dated bool // SinceText is valid
	// Defines is the folder of the domain whose principles the document defines, or "".
	Defines string
	// Exists is set if a file has exactly this path.
	Exists bool
	// A cell is nil if the row or the table doesn't have it.
	TitleCell, SinceCell, StatusCell *parse.Block
}

// A NameForm says how the manifest names a document.
type NameForm uint8

// The forms of names.
const (
	// ByPath is the path of a document or of a domain's folder, or a link to it.
	ByPath NameForm = iota
	// ByDomain is the name or the title of a domain.
	ByDomain
	// ByFileName is a word such as "queues", in a row that names its folder.
	ByFileName
)

// StatusComplete is the status of a document that exists.
const StatusComplete = "complete"

// NameSpan returns the place of the name.
func (r *ManifestRow) NameSpan() source.Span {
	if r.Block.Prose.Text == "" {
		return r.Block.Span
	}
	return r.Block.Prose.Span(r.Name.Start, r.Name.End)
}

// NameText returns the name as it is written.
func (r *ManifestRow) NameText() string { return r.Block.Prose.Text[r.Name.Start:r.Name.End] }

// InPathColumn reports whether the name is in a column with the header "Path".
func (r *ManifestRow) InPathColumn() bool {
	return r.Block.Table != nil && r.Block.Table.Name(r.Block.Column) == "path"
}

// Dated reports whether the row has a valid Since, which may be [NoPhase]. It is false for nil.
func (r *ManifestRow) Dated() bool { return r != nil && r.dated }

// HasOwnSince reports whether the row is dated, and is about its document. It is false for nil.
func (r *ManifestRow) HasOwnSince() bool { return r.Dated() && r.IsSubject }

// readSince sets the date from a cell, which may be nil.
func (r *ManifestRow) readSince(cell *parse.Block) {
	if cell == nil {
		return
	}
	r.SinceCell = cell
	r.SinceText = strings.TrimSpace(cell.Prose.Text)
	if since, ok := ParseSince(r.SinceText); ok {
		r.Since = since
		r.dated = true
	} else if IsDash(r.SinceText) {
		r.Since = afterAll
		r.dated = true
	}
}

// NoPhase is the value of the Since column for a document without a phase.
const NoPhase = "–"

// afterAll sorts documents without a phase last.
var afterAll = Since{Major: math.MaxInt}

// Unphased reports whether the row says that its document belongs to no phase.
func (r *ManifestRow) Unphased() bool { return r.Since == afterAll }

// IsDash reports whether a cell has only a dash, which means "none".
func IsDash(text string) bool { return text == "-" || text == "–" || text == "—" }

// An Acknowledgement allows one back-link.
type Acknowledgement struct {
	*parse.Row
	From, To string
}

// Since is a milestone and a phase, "v0.4 P2".
type Since struct {
	Major, Minor, Patch int
	Phase               int
	// HasPhase distinguishes "v0.4 P0" from "v0.4".
	HasPhase bool
}

// Compare orders milestones, then phases.
func (s Since) Compare(o Since) int {
	return cmp.Or(cmp.Compare(s.Major, o.Major), cmp.Compare(s.Minor, o.Minor), cmp.Compare(s.Patch, o.Patch),
		cmp.Compare(s.Phase, o.Phase))
}

// Before reports whether s is certainly earlier than o. A milestone isn't earlier than one of its own phases.
func (s Since) Before(o Since) bool {
	if !s.HasPhase || !o.HasPhase {
		s.Phase = 0
		o.Phase = 0
	}
	return s.Compare(o) < 0
}

// Includes reports whether o is s, or a phase of the milestone s.
func (s Since) Includes(o Since) bool {
	return s == o || s == Since{Major: o.Major, Minor: o.Minor, Patch: o.Patch}
}

// ParseSince reads "v0.4 P2"; a phase may be missing.
func ParseSince(text string) (Since, bool) {
	version, phase, _ := strings.Cut(strings.TrimSpace(text), " ")
	dotted, ok := strings.CutPrefix(version, "v")
	if !ok {
		return Since{}, false
	}
	var numbers [3]int
	for i, part := range strings.Split(dotted, ".") {
		n, ok := number(part)
		if !ok || i >= len(numbers) {
			return Since{}, false
		}
		numbers[i] = n
	}
	s := Since{Major: numbers[0], Minor: numbers[1], Patch: numbers[2]}
	if phase != "" {
		n, ok := number(strings.TrimPrefix(strings.TrimSpace(phase), "P"))
		if !ok {
			return s, false
		}
		s.Phase = n
		s.HasPhase = true
	}
	return s, true
}

// number parses an unsigned decimal number that fits in 31 bits.
func number(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, 31)
	return int(n), err == nil
}

// RowOf returns the row of a path, or nil.
func (m *Manifest) RowOf(name string) *ManifestRow {
	if m == nil {
		return nil
	}
	return m.byPath[name]
}

// RecordOf returns the row of a path among [Manifest.Dates], or nil.
func (m *Manifest) RecordOf(name string) *ManifestRow {
	if m == nil {
		return nil
	}
	return m.records[name]
}

// StatesDateOf reports whether a document has a recorded date, or a Since in its own row.
func (m *Manifest) StatesDateOf(name string) bool {
	return m.RecordOf(name) != nil || m.RowOf(name).HasOwnSince()
}

func (m *Manifest) listsDomain(name string) bool { return m != nil && m.domains[name] }

// Plans reports whether the manifest lists a path that is not written yet.
func (m *Manifest) Plans(name string) bool {
	row := m.RowOf(name)
	return row != nil && row.Planned
}

// Acknowledges finds the row that allows a link from one document to another,
// or nil.
func (m *Manifest) Acknowledges(from, to string) *Acknowledgement {
	if m == nil {
		return nil
	}
	return m.acks[[2]string{from, to}]
}

// ManifestDocument returns the file of the manifest, even if it only records former names, or nil.
func (c *Corpus) ManifestDocument() *Document {
	if d := c.byPath[c.Config.FormerNamesFile()]; d != nil && d.Kind == KindManifest {
		return d
	}
	return nil
}

// hasFormerNames reports whether a document would have a table of former names if it were the manifest.
func hasFormerNames(d *Document) bool {
	return slices.ContainsFunc(d.Tables, func(t *parse.Table) bool { return t.Name(0) == "former" })
}

// readManifest reads the manifest, unless it only records former names.
func (c *Corpus) readManifest() {
	doc := c.ManifestDocument()
	if doc == nil || c.Config.Manifest == "" {
		return
	}
	m := &Manifest{
		Document: doc,
		byPath:   map[string]*ManifestRow{},
		domains:  map[string]bool{},
		acks:     map[[2]string]*Acknowledgement{},
		records:  map[string]*ManifestRow{},
	}
	m.readNames(c)
	if len(m.Names) == 0 && hasFormerNames(doc) && len(doc.TablesOf(FormerNamesSchema)) == len(doc.Tables) {
		return
	}
	c.Manifest = m
	m.chooseRows()
	m.readDates(c)
	for _, r := range m.Rows {
		r.Defines = config.DomainOf(r.Path)
		if r.Defines != "" && (c.Core == nil || r.Path != c.Core.Path) {
			m.domains[path.Base(r.Defines)] = true
		}
		if d := c.byPath[r.Path]; d != nil {
			d.Row = r
		}
	}
}

// readDates sets Dates.
func (m *Manifest) readDates(c *Corpus) {
	for _, t := range m.Document.TablesOf(DatesSchema) {
		for _, row := range t.Rows {
			cell := t.Cell(row, "Document")
			if cell == nil {
				continue
			}
			text := cell.Prose.Text
			r := &ManifestRow{Block: cell, Name: parse.Range{End: len(text)}, Span: row.Span, IsSubject: true}
			r.Path = cmp.Or(c.documentAt(text), DocumentPath(text))
			r.Exists = c.isFile(r.Path)
			r.readSince(row.Cells[0])
			m.Dates = append(m.Dates, r)
			m.records[r.Path] = cmp.Or(m.records[r.Path], r)
		}
	}
}

// readAcknowledgements sets Acks. A row may name a planned domain, so the roadmap must be read.
func (m *Manifest) readAcknowledgements(c *Corpus) {
	for _, t := range m.Document.TablesOf("acknowledgement") {
		for _, row := range t.Rows {
			m.Acks = append(m.Acks, &Acknowledgement{
				Row:  row,
				From: c.acknowledged(DocumentPath(t.Text(row, "From"))),
				To:   c.acknowledged(DocumentPath(t.Text(row, "To"))),
			})
		}
	}
	for _, a := range slices.Backward(m.Acks) {
		m.acks[[2]string{a.From, a.To}] = a
	}
}

// chooseRows picks the name that speaks for each document, and sorts them. A row without a valid Since
// sorts with the row above it.
func (m *Manifest) chooseRows() {
	var last Since
	for _, r := range m.Names {
		if r.dated && !r.Unphased() {
			last = r.Since
		}
		r.order = last
		if r.Unphased() {
			r.order = afterAll
		}
		if old := m.byPath[r.Path]; old == nil || r.outranks(old) {
			m.byPath[r.Path] = r
		}
	}
	for _, r := range m.Names {
		// A row with a Path column outranks all others, but may have no date.
		if chosen := m.byPath[r.Path]; r.dated && r.IsSubject && chosen.SinceText == "" {
			chosen.readSince(r.SinceCell)
		}
	}
	m.Rows = xslices.Filter(m.Names, func(r *ManifestRow) bool { return m.byPath[r.Path] == r })
	slices.SortStableFunc(m.Rows, func(a, b *ManifestRow) int { return a.order.Compare(b.order) })
	for i, r := range m.Rows {
		r.Place = i
	}
}

// outranks reports whether r says more about a document than an earlier name does. For example, a domain's own row
// outranks a row that has the domain in a column "Depends on". If a domain has several rows, the oldest counts.
func (r *ManifestRow) outranks(earlier *ManifestRow) bool {
	speaks := func(r *ManifestRow) bool { return r.IsSubject || r.Form == ByFileName }
	switch {
	case r.InPathColumn() || earlier.InPathColumn():
		return !earlier.InPathColumn()
	case speaks(r) != speaks(earlier):
		return speaks(r)
	case r.dated != earlier.dated:
		return r.dated
	case r.HasOwnSince() != earlier.HasOwnSince():
		return r.HasOwnSince()
	}
	return r.Since.Before(earlier.Since)
}

// acknowledged returns the document that a cell names. A domain folder means its principles
// document.
func (c *Corpus) acknowledged(name string) string {
	if c.byPath[name] != nil || c.Manifest.byPath[name] != nil {
		return name
	}
	dir := strings.TrimSuffix(name, ".md")
	if c.domainPath[dir] != nil || c.plannedDomain(dir) {
		return config.PrinciplesOf(dir)
	}
	return name
}

// DocumentPath cleans the path in a cell and adds ".md" if needed.
func DocumentPath(text string) string {
	text = path.Clean(strings.Trim(text, "` "))
	if len(text) > 1 {
		text = strings.TrimPrefix(text, "/") // all paths are relative to the root
	}
	if text == "." || source.IsMarkdown(text) {
		return text
	}
	return text + ".md"
}

// ReadableManifest returns the manifest if it lists a document or has a table for them, or else nil.
func (c *Corpus) ReadableManifest() *Manifest {
	if m := c.Manifest; m != nil && len(m.Rows)+len(m.Tables) > 0 {
		return m
	}
	return nil
}
