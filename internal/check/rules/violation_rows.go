package rules

import (
	"atelier/internal/corpus"
)

// hasRules reports whether a document defines or applies the principles of a domain.
func hasRules(d *corpus.Document) bool {
	return d.Kind == corpus.KindFirstPrinciples || d.Kind == corpus.KindDerived
}
