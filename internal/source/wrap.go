package source

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// LineWidth is the default width of a terminal, in columns.
const LineWidth = 80

// Wrap breaks a line between words. The first part starts at a column, and the
// others start with an indent. A word that is longer than a line stays whole.
func Wrap(text string, column int, indent string) string {
	var b strings.Builder
	for i, word := range strings.Split(text, " ") {
		n := utf8.RuneCountInString(word)
		switch {
		case i == 0 && (column+n <= LineWidth || column <= utf8.RuneCountInString(indent)):
		case i == 0 || column+1+n > LineWidth:
			b.WriteString("\n" + indent)
			column = utf8.RuneCountInString(indent)
		default:
			b.WriteByte(' ')
			column++
		}
		b.WriteString(word)
		column += n
	}
	return b.String()
}

// Color says whether output for a terminal is in color.
type Color bool

// Paint wraps a text in an SGR code, such as "1" for bold, if color is on.
func (c Color) Paint(code, text string) string {
	if !c || code == "" || text == "" {
		return text
	}
	return "\x1b[" + code + "m" + text + "\x1b[0m"
}

// Harmful reports whether a character could move a terminal's cursor or reorder text.
func Harmful(r rune) bool { return unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) }
