// Package textdiff compares two texts.
package textdiff

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"

	"atelier/internal/base/plaintext"
)

// An Op says which side has a segment.
type Op string

// The operations of a word diff.
const (
	Equal  Op = "equal"
	Delete Op = "delete"
	Insert Op = "insert"
)

// A Segment is a run of words that was kept, deleted, or inserted.
type Segment struct {
	Op   Op     `json:"op"`
	Text string `json:"text"`
}

// Words compares two texts word by word. Any run of whitespace counts as one space.
func Words(before, after string) []Segment {
	d := diffmatchpatch.New()
	d.DiffTimeout = 0 // a result must not depend on the clock
	// go-diff compares whole lines, so put each token on its own line.
	lines := func(tokens []string) string { return strings.Join(append(tokens, ""), "\n") }
	olds := tokens(plaintext.OneLine(before))
	news := tokens(plaintext.OneLine(after))
	if start, end := common(olds, news); len(olds)+len(news)-2*(start+end) > maxTokens {
		return replaced(olds, news, start, end)
	}
	a, b, table := d.DiffLinesToChars(lines(olds), lines(news))
	var out []Segment
	for _, part := range d.DiffCharsToLines(d.DiffMain(a, b, false), table) {
		op := Equal
		switch part.Type {
		case diffmatchpatch.DiffDelete:
			op = Delete
		case diffmatchpatch.DiffInsert:
			op = Insert
		}
		out = append(out, Segment{op, strings.ReplaceAll(part.Text, "\n", "")})
	}
	return out
}

// maxTokens limits the tokens that are compared one by one, because that takes quadratic time.
const maxTokens = 8000

// common returns the lengths of the common prefix and suffix.
func common(a, b []string) (start, end int) {
	for start < min(len(a), len(b)) && a[start] == b[start] {
		start++
	}
	for end < min(len(a), len(b))-start && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	return start, end
}

// replaced returns a diff that replaces everything between the common prefix and suffix.
func replaced(a, b []string, start, end int) []Segment {
	return slices.DeleteFunc([]Segment{
		{Equal, strings.Join(a[:start], "")},
		{Delete, strings.Join(a[start:len(a)-end], "")},
		{Insert, strings.Join(b[start:len(b)-end], "")},
		{Equal, strings.Join(a[len(a)-end:], "")},
	}, func(s Segment) bool { return s.Text == "" })
}

// tokens splits text into words and single non-word characters.
func tokens(text string) []string {
	inWord := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("_'’", r)
	}
	var out []string
	for text != "" {
		_, size := utf8.DecodeRuneInString(text)
		size = max(size, len(text)-len(strings.TrimLeftFunc(text, inWord)))
		out = append(out, text[:size])
		text = text[size:]
	}
	return out
}

// contextWords is how much of an unchanged run is shown beside a change.
const contextWords = 8

// Shorten cuts long unchanged runs down to the words next to the changes.
func Shorten(segments []Segment) []Segment {
	out := make([]Segment, 0, len(segments))
	for i, s := range segments {
		words := strings.Fields(s.Text)
		first := i == 0
		last := i == len(segments)-1
		keep := 2 * contextWords
		if first || last {
			keep = contextWords
		}
		if s.Op != Equal || len(words) <= keep+2 {
			out = append(out, s)
			continue
		}
		text := ""
		if !first {
			text = strings.Join(words[:contextWords], " ") + " "
			if strings.HasPrefix(s.Text, " ") {
				text = " " + text
			}
		}
		text += "…"
		if !last {
			text += " " + strings.Join(words[len(words)-contextWords:], " ")
			if strings.HasSuffix(s.Text, " ") {
				text += " "
			}
		}
		out = append(out, Segment{Equal, text})
	}
	return out
}

// Text shows segments as plain text: [-gone-] and {+new+}.
func Text(segments []Segment) string {
	var b strings.Builder
	for _, s := range segments {
		switch s.Op {
		case Delete:
			b.WriteString("[-" + s.Text + "-]")
		case Insert:
			b.WriteString("{+" + s.Text + "+}")
		default:
			b.WriteString(s.Text)
		}
	}
	return b.String()
}
