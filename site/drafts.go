package site

import (
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/feature/generate"
)

// withoutHidden returns the corpus without its unlisted documents and, unless showDrafts is set, without its drafts.
// It also takes them out of the manifest and generated blocks, which would repeat their titles and rules.
func withoutHidden(c *corpus.Corpus, showDrafts bool) *corpus.Corpus {
	hidden := func(d *corpus.Document) corpus.Visibility {
		if d.InHiddenFolder() && d.Path == c.Config.Roadmap {
			return corpus.Draft // so that no page shows its registers
		}
		if showDrafts && d.Visibility() == corpus.Draft {
			return corpus.Listed
		}
		return d.Visibility()
	}
	isHidden := func(d *corpus.Document) bool { return hidden(d) >= corpus.Unlisted }
	if !slices.ContainsFunc(c.Documents, isHidden) {
		return c
	}
	changes := diag.Changes(withoutNames(c, isHidden))
	visible := c.Hiding(hidden, changes)
	if blocks := generate.Refresh(visible); len(blocks) > 0 {
		return c.Hiding(hidden, source.MergeChanges(append(changes, blocks...)...))
	}
	return visible
}

// withoutNames returns the edits that delete some documents from the manifest.
func withoutNames(c *corpus.Corpus, matches func(*corpus.Document) bool) (edits []diag.Edit) {
	if c.Manifest == nil {
		return nil
	}
	for _, row := range slices.Concat(c.Manifest.Names, c.Manifest.Dates) {
		if d := c.Document(row.Path); d != nil && matches(d) {
			edits = append(edits, withoutName(c.Manifest.Document.File, row))
		}
	}
	return edits
}

// withoutName returns the edit that takes a document out of the manifest. A row that is about another one stays.
func withoutName(manifest *source.File, row *corpus.ManifestRow) diag.Edit {
	switch {
	case row.IsSubject:
		lines := manifest.LineSpan(manifest.Line(row.Span.Start))
		lines.End = min(manifest.LineSpan(manifest.Line(row.Span.End)).End+1, len(manifest.Text))
		return diag.Edit{File: manifest, Span: lines}
	case row.Link != nil:
		return diag.Edit{File: manifest, Span: row.Link.Whole, Text: "…"}
	}
	return diag.Edit{File: manifest, Span: row.NameSpan(), Text: "…"}
}
