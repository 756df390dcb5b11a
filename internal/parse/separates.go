package parse

import (
	"regexp"
	"strings"

	"atelier/internal/base/source"
)

var startsListItem = regexp.MustCompile(`^(?:[-*+]|\d+[.)])\s`)

// Separates reports whether the text below a span could continue the text above it, even after a blank line. For
// example, a comment separates two lists, or a list and indented code.
func (d *Document) Separates(span source.Span) bool {
	above := blocksIn(d.Blocks, source.Span{End: span.Start})
	isBelowList := len(above) > 0 && above[len(above)-1].Item != nil
	below := strings.TrimLeft(d.File.From(span.End), "\n")
	isIndented := strings.IndexAny(below, " \t") == 0
	return isIndented || (isBelowList && startsListItem.MatchString(below))
}
