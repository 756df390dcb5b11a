package parse

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/source"
)

// attributeName matches the text before the value of an attribute.
var attributeName = regexp.MustCompile(`\s+[\w-]+\s*=\s*["']?$`)

// WithDestinations returns the source with other destinations for its links and images. The function returns false to
// keep a destination, or else an escaped URL. If that is "", only the text of the link stays.
func (d *Document) WithDestinations(newDestination func(old string) (string, bool)) string {
	var cuts []cut
	replace := func(start, end int, with string) {
		cuts = append(cuts, cut{Span: source.Span{Start: start, End: end}, with: with, exact: true})
	}
	text := d.File.Text
	for _, l := range slices.Concat(d.Links, d.LinkDefs, d.HTMLLinks) {
		destination, found := newDestination(l.Destination)
		switch {
		case !found, l.Kind == AutoLink, l.Span == l.Whole:
		case destination != "" && l.Definition != nil:
		case destination != "":
			replace(l.Span.Start, l.Span.End, destination)
		case l.Kind == DefinitionLink:
			cuts = append(cuts, cut{Span: l.lines})
		case l.Kind == HTMLLink:
			const longestName = 40
			name := attributeName.FindString(text[max(l.Whole.Start, l.Span.Start-longestName):l.Span.Start])
			end := l.Span.End
			if quote := strings.TrimLeft(name, letters+"-_= \t\n"); strings.HasPrefix(text[end:], quote) {
				replace(l.Span.Start-len(name), end+len(quote), "")
			}
		default:
			open := l.Whole.Start + strings.IndexByte(text[l.Whole.Start:], '[')
			replace(l.Whole.Start, open+len("["), "")
			end := l.Whole.End
			if l.Definition != nil && strings.HasPrefix(text[end:], "[]") {
				end += len("[]")
			}
			replace(min(closingBracket(text, open), end), end, "")
		}
	}
	return string(applyCuts(d.File, mergeCuts(cuts), ""))
}
