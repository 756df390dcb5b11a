package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var linkMalformed = &check.Rule{
	Name:     "link/malformed",
	Severity: diag.Warning,
	Syntax:   true,
	Summary:  "text looks like a link, but readers can't follow it",
	Part: func(p *check.Pass) {
		for _, d := range p.Corpus.Documents {
			repeatedLabels(p, d)
			unusedFootnotes(p, d)
			for _, l := range d.LooseLinks {
				p.Report(looseLink(d, l))
			}
			for _, l := range d.LostDefinitions {
				p.Report(lostDefinition(d, l))
			}
			for _, l := range d.Links {
				if l.Destination == "" && l.Definition == nil && l.Kind != parse.AutoLink && !l.Generated {
					text := d.File.Slice(l.Whole)
					p.Report(diag.At(d.File, l.Whole, text).Say("the link %s has no destination", inQuotes(text)).
						Help("add a URL or a path between the parentheses, or remove the link"))
				}
			}
		}
		eachLink(unfollowedAddress)(p)
	},
}

const encodeSpace = "replace the space with %20, or put the destination in angle brackets"

// looseLink returns the finding for text that was meant to be a link.
func looseLink(d *corpus.Document, l corpus.LooseLink) *diag.Diagnostic {
	found := diag.At(d.File, l.Span, l.Destination)
	switch {
	case l.Destination == "":
		return undefinedLabel(d, l)
	case l.Gap.Len() > 0:
		found.Span = l.Gap
		return found.Say("the space before “(%s)” breaks the link, so readers see the brackets", l.Destination).
			Help("remove the space between “]” and “(”").Correct("remove the space", l.Gap, "")
	case l.Swapped[0].Len() > 0:
		edit := func(i int, text string) diag.Edit { return diag.Edit{File: d.File, Span: l.Swapped[i], Text: text} }
		found.Fix = &diag.Fix{Title: "swap them", Edits: []diag.Edit{edit(0, "["), edit(1, "]("), edit(2, ")")}}
		return found.Say("the brackets and parentheses around “%s” are swapped, so this isn't a link", l.Destination).Help("use the form “[text](URL)”")
	}
	right := strings.NewReplacer(" ", "%20", "(", "%28", ")", "%29").Replace(l.Destination)
	return found.Say("“%s” contains a space, so this isn't a link", l.Destination).Help("%s", encodeSpace).DidYouMean(right).SafeIf(l.Exists)
}
