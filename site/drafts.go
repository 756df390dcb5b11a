package site

import (
	"path"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/feature/generate"
)

// withoutHidden returns the corpus without its unlisted documents and, unless showDrafts is set, without its drafts.
// It also takes them out of the manifest, SUMMARY.md, and generated blocks, which would repeat their titles and rules.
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
	changes := diag.Changes(listEntries(c, isHidden))
	visible := c.Hiding(hidden, changes)
	if blocks := generate.Refresh(visible); len(blocks) > 0 {
		return c.Hiding(hidden, source.MergeChanges(append(changes, blocks...)...))
	}
	return visible
}

// listEntries returns the edits that delete some documents from the manifest and from each SUMMARY.md.
func listEntries(c *corpus.Corpus, matches func(*corpus.Document) bool) (edits []diag.Edit) {
	for _, d := range c.Local().Documents {
		if d.Row != nil && matches(d) {
			manifest := c.Manifest.Document.File
			line := manifest.LineSpan(manifest.Line(d.Row.Span.Start))
			line.End = min(line.End+1, len(manifest.Text))
			edits = append(edits, diag.Edit{File: manifest, Span: line})
		}
		if path.Base(d.Path) != "SUMMARY.md" {
			continue
		}
		for _, ref := range d.References {
			if ref.Link != nil && ref.Target != nil && matches(ref.Target) {
				// A chapter without a page keeps the chapters below it in their place.
				edits = append(edits, diag.Edit{File: d.File, Span: ref.Link.Whole, Text: "[…]()"})
			}
		}
	}
	return edits
}
