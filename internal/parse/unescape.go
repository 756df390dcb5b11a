package parse

import (
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/util"
)

// Unescape decodes backslash escapes and character references in one pass, as CommonMark does. Unlike in HTML, a
// reference needs its semicolon, so "a=1&region=eu" doesn't change.
func Unescape(text string) string {
	if !strings.ContainsAny(text, `\&`) {
		return text
	}
	var b strings.Builder
	for text != "" {
		before, decoded, after := cutEscape(text)
		b.WriteString(before)
		b.WriteString(decoded)
		text = after
	}
	return b.String()
}

// cutEscape splits Markdown text around its first backslash escape or character reference, and decodes that. If the
// text has neither, it returns text, "", "".
func cutEscape(text string) (before, decoded, after string) {
	for i := range len(text) {
		switch {
		case text[i] == '\\' && i+1 < len(text) && util.IsPunct(text[i+1]):
			return text[:i], text[i+1 : i+2], text[i+2:]
		case text[i] == '&':
			if size, value := entity(text[i:]); size > 0 {
				return text[:i], value, text[i+size:]
			}
		}
	}
	return text, "", ""
}

var numericReference = regexp.MustCompile(`^#(?:[0-9]{1,7}|[xX][0-9a-fA-F]{1,6})$`)

// entity returns the length and value of the character reference at the start of text, or 0. text starts with "&".
func entity(text string) (int, string) {
	const maxLength = 33 // of a named reference in HTML, with & and ;
	end := strings.IndexByte(text[:min(len(text), maxLength)], ';')
	if end < 0 {
		return 0, ""
	}
	if numericReference.MatchString(text[1:end]) {
		return end + 1, html.UnescapeString(text[:end+1])
	}
	if named, ok := util.LookUpHTML5EntityByName(text[1:end]); ok {
		return end + 1, string(named.Characters)
	}
	return 0, ""
}
