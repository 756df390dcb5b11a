package rules

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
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

// SpanOf narrows a span to the first occurrence of a text, if there is one.
func SpanOf(file *source.File, within source.Span, text string) source.Span {
	at := strings.Index(file.Slice(within), text)
	if text == "" || at < 0 {
		return within
	}
	return source.Span{Start: within.Start + at, End: within.Start + at + len(text)}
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

// InQuotes quotes a text for a message. It cuts a long text at the end of a word.
func InQuotes(text string) string {
	const longest = 80                                          // characters
	text = plaintext.OneLine(text[:min(len(text), 16*longest)]) // a hostile text may be quoted thousands of times
	if utf8.RuneCountInString(text) > longest {
		text = string([]rune(text)[:longest])
		if i := strings.LastIndexByte(text, ' '); i > 0 {
			text = text[:i]
		}
		text += " …"
	}
	return "“" + text + "”"
}

// changeTo returns the title of a fix that replaces a text.
func changeTo(text string) string { return "change it to “" + text + "”" }

// OrNearest returns "; did you mean “X”?" with the closest candidate, or "". A very short
// name is close to too many candidates.
func OrNearest(name string, candidates []string) string {
	const shortest = 4
	if near := fuzzy.Nearest(name, candidates); near != "" && len(name) >= shortest {
		return fmt.Sprintf("; did you mean “%s”?", near)
	}
	return ""
}

// AtFile starts a finding about a whole file, which doesn't have to exist.
func AtFile(c *corpus.Corpus, name string) *diag.Diagnostic {
	if d := c.Document(name); d != nil {
		return diag.At(d.File, TitleSpan(d), name)
	}
	return diag.At(source.NewFile(name, nil), source.Span{}, name)
}

// AtSetting starts a finding about a key of the configuration file.
func AtSetting(cfg *config.Config, key, value string) *diag.Diagnostic {
	file, span := cfg.Location(key)
	return diag.At(file, span, key+" "+value)
}

// PlannedFor turns a finding into a warning if a phase, which may be nil, will fix it.
func PlannedFor(phase *corpus.RoadmapPhase, found *diag.Diagnostic) *diag.Diagnostic {
	if phase != nil {
		found.Planned = true
		found.Severity = diag.Warning
		found.Message += " (planned for " + phase.ID + ")"
		found.Hint += "; this is an error once " + phase.ID + " is complete"
	}
	return found
}
