package parse

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"

	"atelier/internal/base/source"
)

// An AccidentalList is a wrapped line of prose that happens to start with the marker of a list, a heading, or a quote.
type AccidentalList struct {
	// Marker is the text at Span, such as "1)" or "#".
	Marker string
	Span   source.Span
	// Before is the line above.
	Before source.Span
}

// interrupts reports whether a node is a list, a heading, or a quote that interrupts a sentence.
// Such a line closes parentheses, bold text, or code of the line above. Outside of lists, it can
// also be a single item that continues the sentence.
//
// For example, with " / " for a line break:
//
//	Retry the call (as in step / 1) of the guide     true: it closes the parenthesis
//	The offset of a missing item is / - 1 in Go      true: it continues the sentence
//	The rules for a retry are: / - wait first        false: the sentence has ended
//	Options / - wait first                           false: the text is only a label
func (d *Document) interrupts(n ast.Node) (AccidentalList, bool) {
	marker := d.marker(n)
	above := n.PreviousSibling()
	followsText := above != nil && (above.Kind() == ast.KindParagraph || above.Kind() == ast.KindTextBlock)
	if marker == "" || !followsText || above.Lines().Len() == 0 {
		return AccidentalList{}, false
	}
	at := n.Pos()
	prose := linesSpan(above)
	text := strings.TrimRight(d.File.Slice(prose), " \n")
	last := above.Lines().At(above.Lines().Len() - 1)
	if d.File.Line(last.Start)+1 != d.File.Line(at) {
		return AccidentalList{}, false
	}
	a := AccidentalList{
		Marker: marker,
		Span:   source.Span{Start: at, End: at + len(marker)},
		Before: source.Span{Start: last.Start, End: prose.Start + len(text)},
	}
	if endsInsideMarkup(text) {
		const longestItem = 1000 // bytes; without a limit, a text without blank lines takes quadratic time
		rest := d.File.Slice(source.Span{Start: at, End: at + longestItem})
		return a, !endsInsideMarkup(text + beforeBlankLine(rest))
	}
	const enoughWords = 4 // shorter text is a label
	maybeNested := n.Parent().Kind() == ast.KindListItem && n.Kind() != ast.KindBlockquote
	single := n.Kind() == ast.KindHeading || n.ChildCount() == 1
	unfinished := len(strings.Fields(text)) >= enoughWords && !endsSentence(text)
	return a, !maybeNested && single && unfinished && continuesSentence(d.File.Text[at:], marker)
}

// beforeBlankLine returns the lines of a text up to the first one that has at most quote markers.
func beforeBlankLine(text string) string {
	end := 0
	for line := range strings.Lines(text) {
		if unindented(line) == "\n" {
			break
		}
		end += len(line)
	}
	return text[:end]
}

// marker returns the marker of a list's first item, of a level-1 heading, or of a quote, or "".
func (d *Document) marker(n ast.Node) string {
	src := d.File.Text
	at := max(n.Pos(), 0)
	switch n := n.(type) {
	case *ast.Heading:
		if n.Level == 1 && atxHeading(src, n) {
			return "#"
		}
	case *ast.Blockquote:
		return ">"
	case *ast.List:
		if !n.IsOrdered() {
			return string(n.Marker)
		}
		end, _ := digits(src, at, len(src))
		return src[at:min(end+1, len(src))]
	}
	return ""
}

// endsSentence reports whether a text ends like a sentence or an introduction.
func endsSentence(text string) bool {
	text = strings.TrimRight(text, "*_`\"'”’»")
	last, _ := utf8.DecodeLastRuneInString(text)
	return text == "" || strings.ContainsRune(".:;!?)]}>|…\\", last)
}

// startsQuotation matches a capitalized word, a quotation mark, emphasis, or an alert.
var startsQuotation = regexp.MustCompile(`^(?:\p{Lu}[\p{Ll} ]|["“'‘*_[\n]|$)`)

// continuesSentence reports whether the text after a mark continues a sentence: it starts with a number
// or a lowercase letter. After “#”, words are more often a comment in code. “+” and “>” are also operators, so
// almost anything can follow them.
func continuesSentence(text, marker string) bool {
	text = strings.TrimLeft(text[len(marker):], " \t")
	first, _ := utf8.DecodeRuneInString(text)
	switch marker {
	case "+":
		return true
	case ">":
		return !startsQuotation.MatchString(text)
	}
	return unicode.IsDigit(first) || (unicode.IsLower(first) && marker != "#")
}

// endsInsideMarkup reports whether a text ends inside parentheses, strong text, or code.
func endsInsideMarkup(text string) bool {
	depth := 0
	strong := false
	code := false
	for i := range len(text) {
		switch c := text[i]; {
		case c == '`':
			code = !code
		case code:
		case c == '(':
			depth++
		case c == ')':
			depth = max(0, depth-1)
		case c == '*' && i > 0 && text[i-1] == '*':
			strong = !strong
		}
	}
	return depth > 0 || strong || code
}
