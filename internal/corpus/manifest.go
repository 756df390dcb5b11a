package corpus

import (
	"cmp"
	"math"
	"path"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/parse"
)

// A Manifest lists every document in authoring order, and the back-links that
// are acknowledged.
type Manifest struct {
	Document *Document
	// Rows are in authoring order: by Since, then as they stand.
	Rows []*ManifestRow
	Acks []*Acknowledgement
	// Tables are its tables of documents.
	Tables []*parse.Table
	byPath map[string]*ManifestRow
	// domains are the names of the domains whose first-principles it lists.
	domains map[string]bool
	// plannedDomains are the folders of the domains that it plans.
	plannedDomains map[string]bool
}

// A ManifestRow is one document of the manifest.
type ManifestRow struct {
	*parse.Row
	Path, Title string
	// Since is the zero value where SinceText isn't a milestone: such a row has the place of the
	// row above it.
	Since     Since
	SinceText string
	Planned   bool
	Status    string
	// Place counts from 0 in authoring order.
	Place int
	order Since
	// Defines is the folder of the domain whose principles the document defines, or "".
	Defines string
	// Exists says that the tree has a file of that very path.
	Exists bool
	// TitleCell and the others are the cells of the row, nil where the row or
	// the table lacks them.
	TitleCell, SinceCell, StatusCell *parse.Block
}

// NoPhase is what the column Since says of a document that no phase has.
const NoPhase = "–"

// afterAll is the place of such documents: after those of all phases.
var afterAll = Since{Major: math.MaxInt}

// Unphased reports whether the row says that its document belongs to no phase.
func (r *ManifestRow) Unphased() bool { return r.SinceText == NoPhase }

// An Acknowledgement allows one back-link.
type Acknowledgement struct {
	*parse.Row
	From, To string
}

// Since is a milestone and a phase, "v0.4 P2".
type Since struct {
	Major, Minor, Patch int
	Phase               int
}

// Compare orders milestones, then phases.
func (s Since) Compare(o Since) int {
	return cmp.Or(cmp.Compare(s.Major, o.Major), cmp.Compare(s.Minor, o.Minor), cmp.Compare(s.Patch, o.Patch), cmp.Compare(s.Phase, o.Phase))
}

// ParseSince reads "v0.4 P2"; a phase may be missing.
func ParseSince(text string) (Since, bool) {
	var s Since
	version, phase, _ := strings.Cut(strings.TrimSpace(text), " ")
	numbers, ok := strings.CutPrefix(version, "v")
	if !ok {
		return s, false
	}
	for i, part := range strings.Split(numbers, ".") {
		n, ok := number(part)
		if !ok || i > 2 {
			return s, false
		}
		*[]*int{&s.Major, &s.Minor, &s.Patch}[i] = n
	}
	if phase != "" {
		n, ok := number(strings.TrimPrefix(strings.TrimSpace(phase), "P"))
		if !ok {
			return s, false
		}
		s.Phase = n
	}
	return s, true
}

// number reads digits alone: no sign, and no more of them than any count has.
func number(text string) (int, bool) {
	n, err := strconv.ParseUint(text, 10, 31)
	return int(n), err == nil
}

// RowOf is the row of a path, or nil.
func (m *Manifest) RowOf(name string) *ManifestRow {
	if m == nil {
		return nil
	}
	return m.byPath[name]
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
	for _, a := range m.Acks {
		if a.From == from && a.To == to {
			return a
		}
	}
	return nil
}

// readManifest reads the tables of the manifest.
func (c *Corpus) readManifest() {
	doc := c.byPath[c.Config.Manifest]
	if doc == nil {
		return
	}
	m := &Manifest{Document: doc, byPath: map[string]*ManifestRow{}, domains: map[string]bool{}, plannedDomains: map[string]bool{}}
	c.Manifest = m
	var last Since // of the row above
	for _, t := range doc.TablesOf("manifest") {
		last = m.readDocuments(t, last)
	}
	for _, t := range doc.TablesOf("acknowledgement") {
		for _, row := range t.Rows {
			m.Acks = append(m.Acks, &Acknowledgement{Row: row, From: DocumentPath(t.Text(row, "From")), To: DocumentPath(t.Text(row, "To"))})
		}
	}
	for _, r := range m.Rows {
		exists, folder, _ := c.tree.find(r.Path)
		r.Exists = exists && !folder
	}
	slices.SortStableFunc(m.Rows, func(a, b *ManifestRow) int { return a.order.Compare(b.order) })
	for i, r := range m.Rows {
		r.Place = i
		r.Defines = c.Config.DomainOf(r.Path)
		if r.Defines != "" && (c.Core == nil || r.Path != c.Core.Path) {
			m.domains[path.Base(r.Defines)] = true
		}
		if m.byPath[r.Path] == nil {
			m.byPath[r.Path] = r
			if r.Planned && r.Defines != "" && r.Defines != "." {
				m.plannedDomains[r.Defines] = true
			}
			if d := c.byPath[r.Path]; d != nil {
				d.Row = r
			}
		}
	}
	for _, a := range m.Acks {
		a.From, a.To = c.acknowledged(a.From), c.acknowledged(a.To)
	}
}

// readDocuments reads the rows of a table of documents. A row without a valid phase has the
// place of the row above, which is given for the first row and returned for the last one.
func (m *Manifest) readDocuments(t *Table, last Since) Since {
	m.Tables = append(m.Tables, t.Table)
	for _, row := range t.Rows {
		r := &ManifestRow{
			Row: row, Path: DocumentPath(t.Text(row, "Path")), Title: t.Text(row, "Title"),
			SinceText: t.Text(row, "Since"), Status: strings.ToLower(t.Text(row, "Status")),
			TitleCell: t.Cell(row, "Title"), SinceCell: t.Cell(row, "Since"), StatusCell: t.Cell(row, "Status"),
		}
		r.Planned = r.Status == "planned"
		var dated bool
		if r.Since, dated = ParseSince(r.SinceText); dated || t.Column("Since") < 0 {
			last = r.Since
		}
		r.order = last
		if r.Unphased() {
			r.Since, r.order = afterAll, afterAll
		}
		m.Rows = append(m.Rows, r)
	}
	return last
}

// acknowledged is the document that a cell names. The folder of a domain stands for
// the document with its principles.
func (c *Corpus) acknowledged(name string) string {
	if c.byPath[name] != nil || c.Manifest.byPath[name] != nil {
		return name
	}
	dir := strings.TrimSuffix(name, ".md")
	if c.domainPath[dir] != nil || c.plannedDomain(dir) {
		return c.Config.PrinciplesOf(dir)
	}
	return name
}

// DocumentPath is the path that a cell names, with its ending.
func DocumentPath(text string) string {
	text = path.Clean(strings.Trim(text, "` "))
	if len(text) > 1 {
		text = strings.TrimPrefix(text, "/") // from the root, as all of them are
	}
	if text == "." || strings.HasSuffix(text, ".md") {
		return text
	}
	return text + ".md"
}
