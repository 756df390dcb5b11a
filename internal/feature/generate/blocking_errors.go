package generate

import (
	"slices"
	"sort"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// traceRules report a trace that is missing, or that disagrees with another one.
var traceRules = []string{
	"trace/duplicate-row",
	"trace/matrix-mismatch",
	"trace/missing",
	"trace/missing-row",
	"trace/no-core",
	"trace/prose-mismatch",
	"trace/unknown-principle",
}

// affectsTraces reports whether an error is in a trace, or keeps atelier from reading the traces or the blocks.
func affectsTraces(c *corpus.Corpus, d *diag.Diagnostic) bool {
	document := c.Document(d.File.Path)
	switch {
	case slices.Contains(traceRules, d.Rule), hidesContent(document, d):
		return true
	case document == nil:
		return false
	case document.Kind == corpus.KindGuide && d.Tier == diag.TierCitations: // the table of languages counts them
		return true
	}
	if row := document.TraceTable.RowAt(d.Span.Start); row != nil {
		inReason := row.Why != "" && row.WhyCell.Span.Contains(d.Span.Start)
		return d.Tier < diag.TierCitations || (d.Tier == diag.TierCitations && !inReason)
	}
	if isDerivedCore(document, d.Span.Start) {
		return d.Tier <= diag.TierCitations
	}
	definesPrinciples := document == c.Core || config.DomainOf(document.Path) != ""
	isInput := definesPrinciples || document == c.Matrix || document.Kind == corpus.KindGenerated
	isStructural := d.Tier <= diag.TierDefinitions && d.Tier != diag.TierIndependent
	inViolation := document.ViolationRowAt(d.File.LineSpan(d.File.Line(d.Span.Start)).Start) != nil
	return isInput && isStructural && (!inViolation || d.Tier == diag.TierSource)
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

// hidesContent reports whether an error means that a file may have principles or blocks that atelier doesn't see.
// The document is nil if the file isn't one.
func hidesContent(document *corpus.Document, d *diag.Diagnostic) bool {
	if d.Rule == "source/unreadable" {
		return document == nil || !document.IsOrdinaryPage()
	}
	return d.Rule == "principle/missing-document" || d.Rule == "generated/markers"
}

// affectsChecklists reports whether an error would make the checklists wrong. For example, an undefined principle does
// so in a document of a domain, but not in a runbook.
func affectsChecklists(c *corpus.Corpus, d *diag.Diagnostic) bool {
	document := c.Document(d.File.Path)
	isStructural := d.Tier <= diag.TierRows && d.Tier != diag.TierIndependent
	switch {
	case hidesContent(document, d):
		return true
	case document == nil, document.Kind == corpus.KindManifest, document.Kind == corpus.KindGenerated:
		return isStructural && d.Tier < diag.TierRows
	case !reads(document):
		return false
	}
	group, _, _ := strings.Cut(d.Rule, "/")
	// The checklists don't depend on anti-patterns, or on later errors, such as an unknown id of a decision.
	isAntiPattern := func(ref *corpus.Reference) bool { return ref.Kind == corpus.ToAntiPattern }
	isWrongCitation := group == "reference" && d.Tier <= diag.TierCitations &&
		!slices.ContainsFunc(document.ReferencesIn(d.Span), isAntiPattern)
	return isStructural || isWrongCitation || group == "principle" || group == "trace"
}

// reads reports whether the checklists are made from a document.
func reads(d *corpus.Document) bool {
	if d.Kind == corpus.KindRegister {
		return false
	}
	hasRules := d.Kind == corpus.KindDerived || d.Kind == corpus.KindFirstPrinciples
	return hasRules || d.Kind == corpus.KindCore || len(d.ViolationTables) > 0 || config.DomainOf(d.Path) != ""
}
