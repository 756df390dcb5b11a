package rules

import (
	"slices"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

// citesUndefined reports whether a reference cites an undefined number. A path with a
// number is checked as a link instead.
func citesUndefined(ref *corpus.Reference, kind corpus.ReferenceKind) bool {
	return ref.Kind == kind && ref.Status == corpus.Dangling && ref.Fault == corpus.NoAnchor && !ref.Generated &&
		ref.Mention != nil && ref.Mention.Kind != parse.PathMention
}

// undefined returns the finding for such a citation. In prose, it is only a warning,
// because the number may mean something else.
func (b *rulebook) undefined(ref *corpus.Reference) *diag.Diagnostic {
	noun, owner := "core principle", "the core document"
	if b.domain != nil {
		noun, owner = "principle", b.domain.Name
	}
	d := diag.At(ref.From.File, ref.Span, ref.Text).Help("correct the number").
		Say("there is no %s %s: %s has %s", noun, b.id(ref.Mention.Number), owner, extentOf(b.defs))
	if n := len(b.defs); n > 0 {
		d.See(b.file, b.defs[n-1].Section.Span, "the last "+noun)
	}
	if !slices.Contains([]corpus.Role{corpus.InHeader, corpus.InHeading, corpus.InTrace, corpus.InViolation}, ref.Role) {
		d.Severity = diag.Warning
		d.Hint += "; if this isn't a citation, add the phrase to notCitations in atelier.yaml"
	}
	return d
}
