package fuzzy

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// IsTypo reports whether a text is a typo of a name. Only letters count.
func IsTypo(text, name string) bool {
	text = keepLower(text, unicode.IsLetter)
	name = keepLower(name, unicode.IsLetter)
	most := min(2, len(name)/4)
	return text != "" && EditDistance(text, name, most) <= most
}

// SameNumbers reports whether two names have the same digits. "aip-121" isn't a typo of "aip-123".
func SameNumbers(a, b string) bool {
	return keepLower(a, unicode.IsDigit) == keepLower(b, unicode.IsDigit)
}

// DidYouMean returns "; did you mean X?" for the closest candidate, or "" if none is close.
func DidYouMean(name string, candidates []string) string {
	if near := Nearest(name, candidates); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return ""
}

// Nearest returns the closest candidate, or "". Up to a third of the letters may differ. In a short
// name, two may differ, but never all.
func Nearest(name string, candidates []string) string {
	letters := utf8.RuneCountInString(name)
	best := ""
	bound := min(max(2, letters/3)+1, letters)
	for _, c := range candidates {
		if d := EditDistance(name, c, bound); d < bound {
			best = c
			bound = d
		}
	}
	return best
}

// keepLower returns the characters of text for which keep is true, in lowercase.
func keepLower(text string, keep func(rune) bool) string {
	return strings.Map(func(r rune) rune {
		if !keep(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}
