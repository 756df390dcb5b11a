package textdiff

import (
	"strings"
	"unicode/utf8"
)

// An Edit replaces the bytes from Start up to End.
type Edit struct {
	Start, End int
	Text       string
}

// Edits returns the edits that turn one text into another, one per run of changed lines, in order.
func Edits(before, after string) []Edit {
	var edits []Edit
	var inserted strings.Builder
	start := 0
	end := 0
	for _, line := range append(diffLines(before, after), diffLine{op: ' '}) {
		switch line.op {
		case '-':
			end += len(line.text)
		case '+':
			inserted.WriteString(line.text)
		default:
			if start < end || inserted.Len() > 0 {
				e := Enclosing(before[start:end], inserted.String())
				edits = append(edits, Edit{start + e.Start, start + e.End, e.Text})
			}
			inserted.Reset()
			end += len(line.text)
			start = end
		}
	}
	return edits
}

// Enclosing returns the smallest single edit that turns one text into another. It doesn't split characters.
func Enclosing(before, after string) Edit {
	shorter := min(len(before), len(after))
	prefix := 0
	suffix := 0
	for prefix < shorter && before[prefix] == after[prefix] {
		prefix++
	}
	for prefix > 0 && prefix < len(before) && !utf8.RuneStart(before[prefix]) {
		prefix--
	}
	for prefix+suffix < shorter && before[len(before)-1-suffix] == after[len(after)-1-suffix] {
		suffix++
	}
	for suffix > 0 && !utf8.RuneStart(before[len(before)-suffix]) {
		suffix--
	}
	return Edit{prefix, len(before) - suffix, after[prefix : len(after)-suffix]}
}
