package parse

import (
	"slices"
	"sort"
	"strings"

	"atelier/internal/base/source"
)

// WithoutComments returns the Markdown within a span, without HTML comments, and without those
// in the form "[//]: # (text)". It also leaves out footnotes that nothing cites. Use it for all source text that
// leaves the repository, because authors expect readers not to see these. Text in code that looks like a comment stays.
func (d *Document) WithoutComments(within source.Span) string { return d.without(d.comments, within) }

// without returns the Markdown within a span, without some sorted comments.
func (d *Document) without(comments []source.Span, within source.Span) string {
	text := d.File.Text[:within.End]
	first := sort.Search(len(comments), func(i int) bool { return comments[i].End > within.Start })
	var out strings.Builder
	at := within.Start
	for _, comment := range comments[first:] {
		if comment.Start >= within.End {
			break
		}
		out.WriteString(text[at:max(at, comment.Start)])
		at = max(at, min(comment.End, within.End))
		followsBlankLine := out.Len() == 0 || strings.HasSuffix(out.String(), "\n\n")
		if followsBlankLine {
			at = within.End - len(strings.TrimLeft(text[at:], "\n"))
		}
	}
	out.WriteString(text[at:])
	return out.String()
}

// sortComments adds the unclosed comments, puts all comments in order, and drops those inside another one.
func (d *Document) sortComments() {
	all := d.comments
	for _, unclosed := range d.UnclosedComments {
		all = append(all, unclosed.Span)
	}
	slices.SortFunc(all, func(a, b source.Span) int { return a.Start - b.Start })
	d.comments = nil
	end := 0
	for _, comment := range all {
		if comment.End > end {
			d.comments = append(d.comments, comment)
			end = comment.End
		}
	}
}
