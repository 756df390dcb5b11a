package rules

import (
	"regexp"
	"slices"
	"sort"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// repeatedLabels reports labels that are defined twice. Markdown uses the first definition.
func repeatedLabels(p *check.Pass, d *corpus.Document) {
	defined := map[string]*parse.Link{}
	for _, def := range d.LinkDefs {
		if first := defined[folded(def.Label)]; first == nil {
			defined[folded(def.Label)] = def
		} else if first.Destination != def.Destination && !def.Generated {
			p.Report(diag.At(d.File, def.Whole, def.Label).Say("the label “%s” is defined twice, so this definition is ignored", def.Label).
				Help("rename or remove one of the definitions").See(d.File, first.Whole, "the first definition").InfoIf(!p.Corpus.HoldsDomains()))
		}
	}
}

// footnoteText matches a comment, a footnote's definition, or a reference to a footnote.
var footnoteText = regexp.MustCompile(`(?s:<!--.*?(?:-->|\z))|(?m:^)(\[\^[^\s\[\]]+\]):|\[\^[^\s\[\]]+\]`)

// unusedFootnotes searches the text, because the parser drops footnotes that aren't cited.
func unusedFootnotes(p *check.Pass, d *corpus.Document) {
	text := d.File.From(0)
	// If a reference has no footnote, the label has a typo, and the reference has the finding.
	if !strings.Contains(text, "[^") || slices.ContainsFunc(d.LooseLinks, func(l corpus.LooseLink) bool { return l.Note }) {
		return
	}
	matches, seen := footnoteText.FindAllStringSubmatchIndex(text, -1), map[string]bool{}
	for _, at := range matches {
		seen[strings.ToLower(text[at[0]:at[1]])] = true // a definition includes its colon
	}
	for _, at := range matches {
		i := sort.Search(len(d.Fences), func(i int) bool { return d.Fences[i].Span.End > at[0] })
		if at[2] < 0 || i < len(d.Fences) && d.Fences[i].Span.Contains(at[0]) {
			continue
		}
		if label := text[at[2]:at[3]]; !seen[strings.ToLower(label)] {
			p.Report(diag.At(d.File, source.Span{Start: at[2], End: at[3]}, label).About(d.Path).InfoIf(!p.Corpus.HoldsDomains()).
				Say("the footnote “%s” is never cited, so readers don't see it", label).Help("cite the footnote in the text, or remove it"))
		}
	}
}
