package rules

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// ReadableManifest returns the manifest if it has a table of documents, or else nil.
func ReadableManifest(c *corpus.Corpus) *corpus.Manifest {
	if m := c.Manifest; m != nil && len(m.Tables) > 0 {
		return m
	}
	return nil
}

// mustBeListed reports whether a document needs a row in the manifest.
func mustBeListed(c *corpus.Corpus, d *corpus.Document) bool {
	switch d.Kind {
	case corpus.KindManifest, corpus.KindRoadmap:
		return false
	case corpus.KindPage:
		if c.IsOtherPage(d.Path) {
			return false
		}
		isSelected := slices.ContainsFunc(c.Config.Principles, func(s config.Selector) bool {
			return config.MatchDocument(s.Included(), d.Path)
		})
		return d.Published() && !c.InCollection(d.Path) && !isSelected && d.Path != "PERSONAS.md" && !d.Imported()
	}
	return !d.Imported()
}

// TitleSpan returns the title of a document, or the place for it.
func TitleSpan(d *corpus.Document) source.Span {
	if d.Title != "" {
		return d.TitleSpan
	}
	return point(d.Front.Span.End)
}

// cellMarkdown formats a document's title for a table cell. It drops links, comments, and
// tags, because they would mean something else in another file.
func cellMarkdown(d *corpus.Document) string {
	text := plaintext.OneLine(d.File.Slice(d.TitleSpan))
	if strings.ContainsAny(text, "<[") || d.TitleSpan.Start < d.Front.Span.End {
		return parse.Escape(d.Title)
	}
	return strings.NewReplacer(`\|`, `\|`, "|", `\|`).Replace(text)
}

// frontMatterText returns a string or a number from the front matter, or "".
func frontMatterText(d *corpus.Document, key string) string {
	switch value := d.Front.Values[key].(type) {
	case string, int, float64:
		return strings.TrimSpace(fmt.Sprint(value))
	}
	return ""
}

func manifestFrontMatterMismatch(p *check.Pass, row *corpus.ManifestRow, d *corpus.Document) {
	since := frontMatterText(d, "since")
	if since != "" && row.SinceCell != nil && !SameSince(since, row.SinceText) {
		p.Report(frontMatterMismatch(p.Corpus.Manifest, d, "since", since, row.SinceText, row.SinceCell))
	}
	// Any other status in the manifest is wrong, because the document exists.
	status := frontMatterText(d, "status")
	if status != "" && row.Status == statusComplete && !strings.EqualFold(status, row.Status) {
		p.Report(frontMatterMismatch(p.Corpus.Manifest, d, "status", status, row.Status, row.StatusCell))
	}
}

// SameSince compares milestones, and also phases if both texts have one.
func SameSince(front, row string) bool {
	a, okA := corpus.ParseSince(front)
	b, okB := corpus.ParseSince(row)
	if !okA || !okB {
		return strings.EqualFold(front, row)
	}
	if !a.HasPhase || !b.HasPhase {
		a.Phase = 0
		b.Phase = 0
	}
	return a.Compare(b) == 0
}

func frontMatterMismatch(
	m *corpus.Manifest, d *corpus.Document, key, value, listed string, cell *parse.Block,
) *diag.Diagnostic {
	at := d.Front.Keys[key]
	rest := source.Span{Start: at.End, End: lineAt(d.File, at.End).End}
	found := diag.At(d.File, at, key).
		Say("“%s” is “%s” in the front matter, but “%s” in the manifest", key, value, listed).
		Help("correct one of them, or remove the key from the front matter").
		See(m.Document.File, CellSpan(cell), "its row in the manifest")
	if listed != "" && strings.Contains(d.File.Slice(rest), value) {
		found.Span = SpanOf(d.File, rest, value)
		found.Suggest("use the value from the manifest", found.Span, listed)
	}
	return found
}

func manifestMissing(p *check.Pass) {
	c := p.Corpus.Local()
	switch {
	case len(c.FormatDomains()) == 0 || c.Config.Manifest == "":
	case c.Manifest == nil && c.ManifestDocument() != nil:
		m := c.ManifestDocument()
		p.Report(diag.At(m.File, TitleSpan(m), m.Path).InfoIf(true).
			Say("%s only records former names, so atelier doesn't know the order of the documents", m.Path).
			Help("add a “| Path | Title |” table that lists the documents from oldest to newest"))
	case c.Manifest == nil:
		first := cmp.Or(c.Core, c.FormatDomains()[0].First)
		p.Report(diag.At(first.File, TitleSpan(first), c.Config.Manifest).About(c.Config.Manifest).
			Say("the corpus has no %s, so atelier doesn't know the order of the documents", c.Config.Manifest).
			Help("create the file with a “| Path | Title |” table that lists the documents from oldest to newest"))
	case len(c.Manifest.Tables) == 0:
		m := c.Manifest.Document
		found := diag.At(m.File, TitleSpan(m), m.Path).About(m.Path)
		found.Severity = diag.Error
		p.Report(found.Say("%s has no table of documents, so atelier doesn't know their order", m.Path).
			Help("add a “| Path | Title |” table that lists the documents from oldest to newest"))
	}
}

// ManifestRow returns the fix that adds a new document to the manifest, or nil if there is no table. It also
// returns the phase in the row: that of the front matter, or else the given one, or else the neighbor's.
func ManifestRow(c *corpus.Corpus, d *corpus.Document, phase string) (*diag.Fix, string) {
	m := ReadableManifest(c)
	if m == nil {
		return nil, ""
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
	at := table.Span
	since := ""
	for dir := path.Dir(d.Path); ; dir = path.Dir(dir) {
		row := w.last[dir]
		if dir == "." && d.Kind == corpus.KindFirstPrinciples && w.domain != nil {
			row = w.domain // the first domain of its collection
		}
		if row != nil {
			table = row.Table
			at = row.Span
			since = row.SinceText
			break
		}
		if dir == "." {
			break
		}
	}
	since = cmp.Or(frontMatterText(d, "since"), phase, since)
	values := map[string]string{
		"path":   "`" + d.Path + "`",
		"title":  cellMarkdown(d),
		"since":  since,
		"status": statusComplete,
	}
	var text strings.Builder
	text.WriteString("\n|")
	for _, cell := range table.Header {
		fmt.Fprintf(&text, " %s |", values[strings.ToLower(strings.TrimSpace(cell.Prose.Text))])
	}
	edit := diag.Edit{File: w.manifest.Document.File, Span: point(at.End), Text: text.String()}
	return &diag.Fix{Title: "add its row to the manifest", Edits: []diag.Edit{edit}}, since
}

const statusComplete = "complete"

func manifestStaleStatus(p *check.Pass) {
	m := p.Corpus.Manifest
	if m == nil {
		return
	}
	for _, row := range m.Rows {
		if row.Exists && row.StatusCell != nil && row.Status != statusComplete {
			p.Report(staleStatus(m, row))
		}
	}
}

func staleStatus(m *corpus.Manifest, row *corpus.ManifestRow) *diag.Diagnostic {
	found := diag.At(m.Document.File, CellSpan(row.StatusCell), row.Path).
		Say("%s exists, but its status is “%s”", row.Path, row.Status).Help("change the status to “complete”")
	if row.Status == "" {
		found.Say("%s exists, but has no status", row.Path)
	}
	isUnwritten := row.Status == "" || row.Status == "planned"
	safe := isUnwritten && !containsMarkup(found.File, row.StatusCell)
	return fillCell(found, row.StatusCell, statusComplete).SafeIf(safe)
}

var sameDashes = strings.NewReplacer("—", "-", "–", "-")

func manifestTitleMismatch(p *check.Pass, row *corpus.ManifestRow, d *corpus.Document) {
	if d.Title == "" || row.TitleCell == nil || isTitle(d, row.Title) {
		return
	}
	found := diag.At(p.Corpus.Manifest.Document.File, CellSpan(row.TitleCell), row.Path).
		Say("%s is listed as “%s”, but its title is “%s”", row.Path, row.Title, d.Title).
		Help("copy the document's title into the row").See(d.File, d.TitleSpan, "the title")
	// Either side may be the damaged one, so only a fix that keeps the words is safe.
	keepsWords := row.Title == "" || sameDashes.Replace(folded(row.Title)) == sameDashes.Replace(folded(d.Title))
	p.Report(fillCell(found, row.TitleCell, cellMarkdown(d)).
		SafeIf(keepsWords && !containsMarkup(found.File, row.TitleCell)))
}

// isTitle reports whether a document has a title, in its front matter or as a heading.
func isTitle(d *corpus.Document, title string) bool {
	return plaintext.OneLine(title) == plaintext.OneLine(d.Title) ||
		slices.ContainsFunc(d.Sections, func(s *parse.Section) bool { return s.Level == 1 && s.Text == title })
}

func manifestUnlistedDocument(p *check.Pass) {
	m := ReadableManifest(p.Corpus)
	if m == nil {
		return
	}
	rows := newRowWriter(m)
	for _, d := range p.Corpus.Documents {
		if d.Row != nil || !mustBeListed(p.Corpus, d) {
			continue
		}
		found := diag.At(d.File, TitleSpan(d), d.Path).About(d.Path).Say("%s doesn't list %s", m.Document.Path, d.Path).
			Help("add a row for the document").With(relatedTitle(m.Document, "the manifest"))
		found.Fix, _ = rows.row(d, "")
		switch domain := d.Domain; {
		case domain == nil:
		case d == domain.First:
			found.Target = domain.Path
			found.Help("add a row for each document in the domain “%s”", domain.Name)
		case domain.First.Row == nil:
			continue // one finding for the whole domain
		}
		p.Report(found)
	}
}
