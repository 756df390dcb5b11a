package rules

import (
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

func sourceCaseCollision(p *check.Pass) {
	for _, found := range p.Forward() {
		found.About(found.Target)
	}
}

func sourceEmpty(p *check.Pass, d *corpus.Document) {
	unread := slices.ContainsFunc(d.Problems, func(p *diag.Diagnostic) bool { return strings.HasPrefix(p.Rule, "source/") })
	if hasRules(d) && !unread && strings.TrimSpace(d.File.From(d.Front.Span.End)) == "" {
		p.Report(diag.At(d.File, point(d.Front.Span.End), d.Path).Say("the document is empty").
			Help("write the document, or delete the file and mark it as “planned” in the manifest"))
	}
}
