package parse

import (
	"cmp"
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
	var all []replacement
	replace := func(start, end int, with string) {
		all = append(all, replacement{source.Span{Start: start, End: end}, with})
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
			replace(l.lines.Start, l.lines.End, "")
		case l.Kind == HTMLLink:
			const longestName = 40
			name := attributeName.FindString(text[max(l.Whole.Start, l.Span.Start-longestName):l.Span.Start])
			end := l.Span.End
			if quote := strings.TrimLeft(name, alphanumerics+"-_= \t\n"); strings.HasPrefix(text[end:], quote) {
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
	return d.replaced(all)
}

// A replacement is new text for a span of the source.
type replacement struct {
	source.Span
	with string
}

// replaced returns the source after some replacements. Of two that overlap, the first one covers both.
func (d *Document) replaced(all []replacement) string {
	slices.SortStableFunc(all, func(a, b replacement) int { return cmp.Or(a.Start-b.Start, b.End-a.End) })
	var out strings.Builder
	at := 0
	for _, r := range all {
		if r.Start >= at {
			out.WriteString(d.File.Text[at:r.Start])
			out.WriteString(r.with)
		}
		at = max(at, r.End)
	}
	return out.String() + d.File.Text[at:]
}
