package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var markdownFrontMatter = &check.Rule{
	Name:     "markdown/front-matter",
	Severity: diag.Error,
	Guess:    true, // generators end front matter in other ways
	Summary:  "the front matter is invalid",
	Run: func(p *check.Pass) {
		p.Forward()
		if p.Corpus.HoldsDomains() { // other site generators have their own rules for aliases
			eachDocument(malformedAliases)(p)
		}
	},
}

func malformedAliases(p *check.Pass, d *corpus.Document) {
	for _, alias := range aliasesOf(d) {
		if _, ok := parse.AliasPage(alias.text); !ok {
			p.Report(diag.At(d.File, alias.span, alias.text).Say("the alias “%s” isn't a valid page path", alias.text).
				Help("use the document's old path, such as domains/old/name.md, or remove the alias"))
		}
	}
}
