package rules

import (
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

func undefinedLabel(d *corpus.Document, l corpus.LooseLink) *diag.Diagnostic {
	found := diag.At(d.File, l.Span, l.Label)
	found.Group = d.Path + " " + strings.ToLower(l.Label) // only one definition is missing
	if l.Note {
		return found.Say("the footnote “[^%s]” has no definition, so readers see the brackets", l.Label).Help("define the footnote, or remove the reference")
	}
	found.Say("the label “%s” has no definition, so readers see the brackets", l.Label).
		Help("add a definition such as “[label]: https://example.org”; if this isn't a link, escape the bracket as “\\[”")
	defs := source.Filter(d.LinkDefs, func(def *parse.Link) bool { return corpus.SameNumbers(def.Label, l.Label) })
	labels := source.Map(defs, func(def *parse.Link) string { return def.Label })
	if near := check.Nearest(l.Label, labels); near != "" {
		found.DidYouMean(near).See(d.File, defs[slices.Index(labels, near)].Whole, "the closest match")
	}
	return found
}

// lostDefinition returns the finding for a line that was meant to define a label. The links
// that use the label have no findings.
func lostDefinition(d *corpus.Document, l parse.LostDefinition) *diag.Diagnostic {
	found := diag.At(d.File, l.Span, l.Label).Help("use the form “[label]: URL”")
	why := "so links that use the label stay plain text"
	switch {
	case l.Spaced():
		why, found.Hint = "because its destination contains a space", encodeSpace
		found.Suggest("encode the space", l.DestinationSpan, strings.ReplaceAll(l.Destination, " ", "%20"))
	case l.Unpaired():
		why, found.Hint = "because its destination has an unmatched parenthesis", "remove the parenthesis, or escape it with a backslash"
	case !l.First:
		why, found.Hint = "because it is part of the paragraph above", "add a blank line before it"
	}
	return found.Say("“%s:” doesn't define a label, %s", d.File.Slice(l.Span), why)
}
