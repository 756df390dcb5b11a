package generate

import (
	"slices"
	"sort"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// Each rule declares how far its errors reach: see [check.Blocks]. This file decides whether an error is that near.

func blocksMatrix(c *corpus.Corpus, d *diag.Diagnostic, blocks check.Blocks) bool {
	document := c.Document(d.File.Path)
	if document == nil || blocks.Matrix == check.Anywhere {
		return blocks.Matrix == check.Anywhere && !isUnreadPage(document, d)
	}
	at := d.Span.Start
	row := document.TraceTable.RowAt(at)
	inReason := row != nil && row.Why != "" && row.WhyCell.Span.Contains(at)
	if (row != nil && !inReason) || isDerivedCore(document, at) {
		return blocks.Matrix >= check.InContent
	}
	definesPrinciples := document == c.Core || config.DomainOf(document.Path) != ""
	isInput := definesPrinciples || document == c.Matrix || document.Kind == corpus.KindGenerated
	inViolation := document.ViolationRowAt(d.File.LineSpan(d.File.Line(at)).Start) != nil
	return isInput && !inViolation && blocks.Matrix == check.InFiles
}

// isDerivedCore reports whether an offset is in a core principle that a "derives from" sentence lists.
func isDerivedCore(d *corpus.Document, at int) bool {
	defs := d.Principles
	i := sort.Search(len(defs), func(i int) bool { return defs[i].Statement.End > at })
	if d.Kind != corpus.KindFirstPrinciples || i == len(defs) {
		return false
	}
	return slices.ContainsFunc(defs[i].Section.DerivesFrom, func(m *parse.Mention) bool { return m.Span.Contains(at) })
}

// isUnreadPage reports whether an error is about an unreadable page that can't have principles or blocks. The document
// is nil if the file isn't one.
func isUnreadPage(document *corpus.Document, d *diag.Diagnostic) bool {
	return d.Rule == "source/unreadable" && document != nil && document.IsOrdinaryPage()
}

// blocksChecklists is true for an undefined principle in a document of a domain, for example, but not in a runbook.
func blocksChecklists(c *corpus.Corpus, d *diag.Diagnostic, blocks check.Blocks) bool {
	document := c.Document(d.File.Path)
	switch {
	case blocks.Checklists == check.Anywhere:
		return !isUnreadPage(document, d)
	case document == nil, document.Kind == corpus.KindManifest, document.Kind == corpus.KindGenerated:
		return blocks.Checklists == check.InFiles
	case blocks.Checklists == check.InContent && slices.ContainsFunc(document.ReferencesIn(d.Span), namesEntry):
		return false
	}
	return reads(document) && blocks.Checklists != check.Nowhere
}

// namesEntry reports whether a reference names an entry of a register. The checklists don't depend on those.
func namesEntry(ref *corpus.Reference) bool {
	return ref.Kind == corpus.ToAntiPattern || ref.Kind == corpus.ToID
}

// reads reports whether the checklists are made from a document.
func reads(d *corpus.Document) bool {
	if d.Kind == corpus.KindRegister {
		return false
	}
	hasRules := d.Kind == corpus.KindDerived || d.Kind == corpus.KindFirstPrinciples
	return hasRules || d.Kind == corpus.KindCore || len(d.ViolationTables) > 0 || config.DomainOf(d.Path) != ""
}
