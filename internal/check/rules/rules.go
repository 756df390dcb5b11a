// Package rules contains all rules. catalogue.go lists them, doc has their pages, and
// testdata has their test cases.
package rules

import (
	"embed"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

//go:embed doc/*.md
var pages embed.FS

// All returns all rules with their pages, sorted by name.
func All() []*check.Rule {
	var rules []*check.Rule
	for _, listed := range catalogue {
		for _, r := range listed.rules {
			rule := *r
			rule.Tier = listed.tier
			page, _ := pages.ReadFile("doc/" + strings.ReplaceAll(r.Name, "/", "-") + ".md") // a test checks that it exists
			rule.Page = string(page)
			rules = append(rules, &rule)
		}
	}
	slices.SortFunc(rules, func(a, b *check.Rule) int { return strings.Compare(a.Name, b.Name) })
	return rules
}

// eachDocument makes a rule from a function that checks one document.
func eachDocument(rule func(*check.Pass, *corpus.Document)) func(*check.Pass) {
	return func(p *check.Pass) {
		for _, d := range p.Corpus.Documents {
			rule(p, d)
		}
	}
}

// eachListed checks each document that has a row in the manifest.
func eachListed(rule func(*check.Pass, *corpus.ManifestRow, *corpus.Document)) func(*check.Pass) {
	return eachDocument(func(p *check.Pass, d *corpus.Document) {
		if d.Row != nil {
			rule(p, d.Row, d)
		}
	})
}

// eachDomain checks each domain.
func eachDomain(rule func(*check.Pass, *corpus.Domain)) func(*check.Pass) {
	return func(p *check.Pass) {
		for _, d := range p.Corpus.Domains {
			rule(p, d)
		}
	}
}

// eachLink checks each link and path. The function returns nil if the link is correct.
func eachLink(rule func(*corpus.Corpus, *corpus.Reference) *diag.Diagnostic) func(*check.Pass) {
	return func(p *check.Pass) {
		cited(p.Corpus, func(ref *corpus.Reference) { p.Report(rule(p.Corpus, ref)) })
	}
}

// forward is a rule whose findings come from reading and parsing the files.
func forward(p *check.Pass) { p.Forward() }

// point returns an empty span, for example to insert text.
func point(at int) source.Span { return source.Span{Start: at, End: at} }

// lineAt returns the line that contains an offset.
func lineAt(file *source.File, at int) source.Span { return file.LineSpan(file.Line(at)) }

// restOfLine returns the text from an offset to the end of its line, without trailing spaces.
func restOfLine(file *source.File, at int) source.Span {
	text := file.Slice(source.Span{Start: at, End: lineAt(file, at).End})
	return source.Span{Start: at, End: at + len(strings.TrimRight(text, " \t"))}
}

// spanOf narrows a span to the first occurrence of a text, if there is one.
func spanOf(file *source.File, within source.Span, text string) source.Span {
	at := strings.Index(file.Slice(within), text)
	if text == "" || at < 0 {
		return within
	}
	return source.Span{Start: within.Start + at, End: within.Start + at + len(text)}
}
