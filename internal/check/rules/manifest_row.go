package rules

import (
	"cmp"
	"fmt"
	"path"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/ledger"
	"atelier/internal/source"
)

// ManifestRow returns the fix that adds a new document to the manifest, or nil if there is no
// table. The document gets the first open phase. Without a roadmap, it gets its neighbor's phase.
func ManifestRow(c *corpus.Corpus, d *corpus.Document) (fix *diag.Fix, phase string) {
	m := readableManifest(c)
	if m == nil {
		return nil, ""
	}
	phases := ledger.Read(c).Phases
	if len(phases) > 0 {
		phase = "–"
	}
	for _, p := range phases {
		if !p.Done() {
			phase = p.ID
			break
		}
	}
	return newRowWriter(m).row(d, phase)
}

// rowWriter writes rows for documents that a manifest lacks.
type rowWriter struct {
	manifest *corpus.Manifest
	// last has the last row for each folder, including its subfolders.
	last map[string]*corpus.ManifestRow
	// domain is the last row of a document that defines principles.
	domain *corpus.ManifestRow
}

func newRowWriter(m *corpus.Manifest) *rowWriter {
	w := &rowWriter{manifest: m, last: map[string]*corpus.ManifestRow{}}
	for _, row := range m.Rows {
		if row.Defines != "" && (w.domain == nil || w.domain.Span.Start < row.Span.Start) {
			w.domain = row
		}
		for dir := path.Dir(row.Path); ; dir = path.Dir(dir) {
			if old := w.last[dir]; old == nil || old.Span.Start < row.Span.Start {
				w.last[dir] = row
			}
			if dir == "." || dir == "/" {
				break
			}
		}
	}
	return w
}

// row adds a row after the last row of the document's folder, and returns its phase. The
// default phase is the neighbor's, so the fix isn't safe.
func (w *rowWriter) row(d *corpus.Document, phase string) (*diag.Fix, string) {
	table := w.manifest.Tables[len(w.manifest.Tables)-1]
	at, since := table.Span, ""
	for dir := path.Dir(d.Path); ; dir = path.Dir(dir) {
		row := w.last[dir]
		if dir == "." && d.Kind == corpus.KindFirstPrinciples && w.domain != nil {
			row = w.domain // the first domain of its collection
		}
		if row != nil {
			table, at, since = row.Table, row.Span, row.SinceText
			break
		}
		if dir == "." {
			break
		}
	}
	since = cmp.Or(frontMatterText(d, "since"), phase, since)
	values := map[string]string{"path": "`" + d.Path + "`", "title": cellMarkdown(d), "since": since, "status": statusComplete}
	var text strings.Builder
	text.WriteString("\n|")
	for _, cell := range table.Header {
		fmt.Fprintf(&text, " %s |", values[strings.ToLower(strings.TrimSpace(cell.Prose.Text))])
	}
	return &diag.Fix{
		Title: "add its row to the manifest",
		Edits: []diag.Edit{{File: w.manifest.Document.File, Span: source.Span{Start: at.End, End: at.End}, Text: text.String()}},
	}, since
}
