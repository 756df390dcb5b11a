package rules

import (
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// Checks are the rules of the core.
var Checks = check.Catalog{Rules: withTiers()}

// withTiers returns the rules in the catalog, each with the tier that lists it.
func withTiers() []*check.Rule {
	var rules []*check.Rule
	for _, listed := range catalog {
		for _, r := range listed.rules {
			rule := *r
			rule.Tier = listed.tier
			rules = append(rules, &rule)
		}
	}
	return rules
}

// eachDocument makes a Corpus function from a function that checks one document. Unlike a Document
// function, it can run in a later stage.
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

// eachDomain checks the document that defines the principles of a domain.
func eachDomain(rule check.DocumentFunc) check.DocumentFunc {
	return func(p *check.Pass, d *corpus.Document) {
		if d.Kind == corpus.KindFirstPrinciples {
			rule(p, d)
		}
	}
}

// eachLink checks each link and path. The function returns nil if the link is correct.
func eachLink(rule func(*corpus.Corpus, *corpus.Reference) *diag.Diagnostic) check.DocumentFunc {
	return func(p *check.Pass, d *corpus.Document) {
		cited(p.Corpus, d, func(ref *corpus.Reference) { reportLink(p, rule(p.Corpus, ref)) })
	}
}

// reportLink reports a finding, which may be nil, that its file and its target identify. So it stays accepted if its
// paragraph is reworded. Each severity counts its links separately, because a baseline has no infos.
func reportLink(p *check.Pass, found *diag.Diagnostic) {
	if found != nil {
		p.Report(found.Covers(found.File, found.Span, found.Target+" "+found.Severity.String(), found.Message))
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

// inGenerated reports whether an offset is inside a generated block.
func inGenerated(d *corpus.Document, at int) bool {
	return slices.ContainsFunc(d.Generated, func(g *parse.Generated) bool { return g.Span.Contains(at) })
}

// hasRules reports whether a document defines or applies the principles of a domain.
func hasRules(d *corpus.Document) bool {
	return d.Kind == corpus.KindFirstPrinciples || d.Kind == corpus.KindDerived
}

// coreList formats the numbers of cores: "C1, C2".
func coreList(numbers []int) string { return strings.Join(corpus.CoreIDs(numbers), ", ") }

// folded returns a text in lowercase with single spaces, for comparisons.
func folded(text string) string { return strings.ToLower(plaintext.OneLine(text)) }

// changeTo returns the title of a fix that replaces a text.
func changeTo(text string) string { return "change it to “" + text + "”" }
