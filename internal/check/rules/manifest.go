package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// cellMarkdown formats a document's title for a table cell. It drops links, comments, and
// tags, because they would mean something else in another file.
func cellMarkdown(d *corpus.Document) string {
	text := plaintext.OneLine(d.File.Slice(d.TitleSpan))
	if strings.ContainsAny(text, "<[") || d.TitleSpan.Start < d.Front.Span.End {
		return parse.Escape(d.Title)
	}
	return strings.NewReplacer(`\|`, `\|`, "|", `\|`).Replace(text)
}

func manifestFrontMatterMismatch(p *check.Pass, row *corpus.ManifestRow, d *corpus.Document) {
	since := d.Front.Since
	if since.Text != "" && row.SinceCell != nil && !sameSince(since.Text, row.SinceText) {
		p.Report(frontMatterMismatch(p.Corpus.Manifest, d, "since", since, row.SinceText, row.SinceCell))
	}
	// Any other status in the manifest is wrong, because the document exists.
	status := d.Front.Status
	if status.Text != "" && row.Status == corpus.StatusComplete && !strings.EqualFold(status.Text, row.Status) {
		p.Report(frontMatterMismatch(p.Corpus.Manifest, d, "status", status, row.Status, row.StatusCell))
	}
}

// sameSince compares milestones, and also phases if both texts have one.
func sameSince(front, row string) bool {
	a, okA := corpus.ParseSince(front)
	b, okB := corpus.ParseSince(row)
	if !okA || !okB {
		return strings.EqualFold(front, row)
	}
	return !a.Before(b) && !b.Before(a)
}

func frontMatterMismatch(
	m *corpus.Manifest, d *corpus.Document, key string, value parse.FrontText, listed string, cell *parse.Block,
) *diag.Diagnostic {
	found := diag.At(d.File, value.Span, key).
		Say("“%s” is “%s” in the front matter, but “%s” in the manifest", key, value.Text, listed).
		Help("correct one of them, or remove the key from the front matter").
		See(m.Document.File, cell.CellSpan(), "its row in the manifest")
	if listed != "" && value.Span.Len() == len(value.Text) { // it has no escapes or line breaks
		found.Suggest("use the value from the manifest", found.Span, listed)
	}
	return found
}

func manifestMissing(p *check.Pass) {
	c := p.Corpus
	m := c.ManifestDocument()
	hasOtherPurpose := c.Manifest == nil || len(c.Manifest.Acks) > 0 || len(m.TablesOf(corpus.DatesSchema)) > 0
	roadmapSuffices := c.HasRoadmap() && (hasOtherPurpose || c.ReadableManifest() != nil)
	if len(c.Domains) == 0 || c.Config.Manifest == "" || roadmapSuffices {
		return
	}
	const consequence = "so atelier can't find every back-link"
	const help = "list the documents or the domains, for example in a “| Path | Since |” table"
	switch {
	case m == nil:
		first := cmp.Or(c.Core, c.Domains[0].First)
		p.Report(diag.At(first.File, first.TitleOrStart(), c.Config.Manifest).About(c.Config.Manifest).
			Say("the corpus has no %s, %s", c.Config.Manifest, consequence).
			Help("%s", cmp.Or(check.AdoptAdvice(c), "create the file, and "+help)))
	case c.ReadableManifest() == nil:
		found := diag.At(m.File, m.TitleOrStart(), m.Path).About(m.Path)
		if !hasOtherPurpose {
			found.Severity = diag.Error
		}
		p.Report(found.Say("%s lists no documents, %s", m.Path, consequence).Help(help))
	case len(c.Domains) > 1 && !c.HasMilestones():
		p.Report(diag.At(m.File, m.TitleOrStart(), "Since").InfoIf(true).
			Say("%s has no milestones for the domains, %s", m.Path, consequence).
			Help("%s", cmp.Or(check.AdoptAdvice(c), "add a “Since” column with values such as “v0.4” or “v0.4 P2”")))
	}
}

// hasInvalidSince reports whether a row's Since cell has no milestone. The cell may be empty if the roadmap or
// another row has a date.
func hasInvalidSince(c *corpus.Corpus, row *corpus.ManifestRow) bool {
	if row.SinceCell == nil || row.Dated() {
		return false
	}
	from := c.DateOf(row.Path).Source
	isDatedElsewhere := c.Manifest.RowOf(row.Path).Dated() || from == corpus.FromRoadmap || from == corpus.Recorded
	return plaintext.OneLine(row.SinceText) != "" || !isDatedElsewhere
}

// manifestSinceCells reports the cells in the manifest's Since columns that don't have a milestone.
func manifestSinceCells(p *check.Pass, d *corpus.Document) {
	m := p.Corpus.Manifest
	if m == nil || d != m.Document {
		return
	}
	for _, row := range m.Names {
		if !row.IsSubject || !(row.Exists || row.Planned) || !hasInvalidSince(p.Corpus, row) {
			continue
		}
		text := plaintext.OneLine(row.SinceText)
		found := diag.At(d.File, row.SinceCell.CellSpan(), cmp.Or(text, row.NameText())).
			Say("%s isn't a valid milestone and phase", plaintext.Quote(text)).
			Help("use a milestone and a phase, such as “v0.4 P2”, or “–” if there is no phase")
		if text == "" {
			found.Say("the “Since” cell is empty for %s", plaintext.Quote(row.NameText()))
		} else if right := nearestSince(text); right != "" {
			found.Message += fmt.Sprintf("; did you mean “%s”?", right)
			fillCell(found, row.SinceCell, right).SafeIf(!containsMarkup(d.File, row.SinceCell))
		}
		p.Report(found)
	}
}

// manifestMissingDocuments reports the listed documents that don't exist. It skips the names that other rules
// check: links, paths that are references, and the first column of a table of paths.
func manifestMissingDocuments(p *check.Pass, d *corpus.Document) {
	m := p.Corpus.Manifest
	if m == nil || d != m.Document {
		return
	}
	isCited := func(mention *parse.Mention) bool {
		ref := d.Reference(mention)
		return ref != nil && ref.Cites()
	}
	for _, row := range m.Names {
		isChecked := row.Link != nil || inTableOfPaths(row.Block) ||
			slices.ContainsFunc(row.Block.MentionsWithin(row.Name.Start, row.Name.End), isCited)
		if !row.Exists && !row.Planned && !isChecked {
			p.Report(diag.At(d.File, row.NameSpan(), row.Path).About(row.Path).
				Say("the manifest lists %s, but there is no document “%s”", plaintext.Quote(row.NameText()), row.Path).
				Help("correct the name, or remove it"))
		}
	}
}

// inTableOfPaths reports whether a block of the manifest is a cell that a schema checks as a [corpus.ListedDocument].
func inTableOfPaths(b *parse.Block) bool {
	if b.Table != nil && b.Table.Name(0) == "written in" {
		return b.Table.Name(b.Column) == "document"
	}
	return b.Table != nil && b.Column == 0 && b.Table.Name(0) == "path"
}

func manifestStaleStatus(p *check.Pass) {
	m := p.Corpus.Manifest
	if m == nil {
		return
	}
	for _, row := range m.Rows {
		if row.IsSubject && row.Exists && row.StatusCell != nil && row.Status != corpus.StatusComplete {
			p.Report(staleStatus(m, row))
		}
	}
}

func staleStatus(m *corpus.Manifest, row *corpus.ManifestRow) *diag.Diagnostic {
	found := diag.At(m.Document.File, row.StatusCell.CellSpan(), row.Path).
		Say("%s exists, but its status is “%s”", row.Path, row.Status).Help("change the status to “complete”")
	if row.Status == "" {
		found.Say("%s exists, but has no status", row.Path)
	}
	isUnwritten := row.Status == "" || row.Status == "planned"
	safe := isUnwritten && row.InPathColumn() && !containsMarkup(found.File, row.StatusCell)
	return fillCell(found, row.StatusCell, corpus.StatusComplete).SafeIf(safe)
}

var sameDashes = strings.NewReplacer("—", "-", "–", "-")

func manifestTitleMismatch(p *check.Pass, row *corpus.ManifestRow, d *corpus.Document) {
	if d.Title == "" || row.TitleCell == nil || isTitle(d, row.Title) {
		return
	}
	found := diag.At(p.Corpus.Manifest.Document.File, row.TitleCell.CellSpan(), row.Path).
		Say("%s is listed as “%s”, but its title is “%s”", row.Path, row.Title, d.Title).
		Help("copy the document's title into the row").See(d.File, d.TitleSpan, "the title")
	// Either side may be the damaged one, so only a fix that keeps the words is safe.
	keepsWords := row.Title == "" || sameDashes.Replace(folded(row.Title)) == sameDashes.Replace(folded(d.Title))
	p.Report(fillCell(found, row.TitleCell, cellMarkdown(d)).
		SafeIf(keepsWords && !containsMarkup(found.File, row.TitleCell)))
}

// isTitle reports whether a document has a title, in its front matter or as a heading. The title may leave out a
// suffix such as " — First Principles".
func isTitle(d *corpus.Document, title string) bool {
	short, _, _ := strings.Cut(plaintext.OneLine(d.Title), " — ")
	return plaintext.OneLine(title) == plaintext.OneLine(d.Title) || plaintext.OneLine(title) == short ||
		slices.ContainsFunc(d.Sections, func(s *parse.Section) bool { return s.Level == 1 && s.Text == title })
}
