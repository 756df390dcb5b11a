package rules

import (
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var manifestTitleMismatch = &check.Rule{
	Name:     "manifest/title-mismatch",
	Severity: diag.Warning,
	Summary:  "the title in the manifest doesn't match the document's title",
	Run: eachListed(func(p *check.Pass, row *corpus.ManifestRow, d *corpus.Document) {
		if d.Title == "" || row.TitleCell == nil || isTitle(d, row.Title) {
			return
		}
		found := diag.At(p.Corpus.Manifest.Document.File, cellSpan(row.TitleCell), row.Path).
			Say("%s is listed as “%s”, but its title is “%s”", row.Path, row.Title, d.Title).
			Help("copy the document's title into the row").See(d.File, d.TitleSpan, "the title")
		remark := holdsRemark(found.File, row.TitleCell) || strings.HasPrefix(folded(row.Title), folded(d.Title))
		p.Report(fillCell(found, row.TitleCell, cellMarkdown(d)).SafeIf(!remark))
	}),
}

// isTitle reports whether a document has a title, in its front matter or as a heading.
func isTitle(d *corpus.Document, title string) bool {
	return title == d.Title || slices.ContainsFunc(d.Sections, func(s *parse.Section) bool { return s.Level == 1 && s.Text == title })
}
