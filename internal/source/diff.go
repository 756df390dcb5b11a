package source

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"
)

// A DiffOp says which side has a segment.
type DiffOp string

// The operations of a word diff.
const (
	DiffEqual  DiffOp = "equal"
	DiffDelete DiffOp = "delete"
	DiffInsert DiffOp = "insert"
)

// A DiffSegment is a run of words that was kept, deleted, or inserted.
type DiffSegment struct {
	Op   DiffOp `json:"op"`
	Text string `json:"text"`
}

// DiffWords compares two texts word by word. Any run of whitespace counts as one space.
func DiffWords(before, after string) []DiffSegment {
	d := diffmatchpatch.New()
	d.DiffTimeout = 0 // a result must not depend on the clock
	// go-diff compares whole lines, so put each token on its own line.
	lines := func(tokens []string) string { return strings.Join(append(tokens, ""), "\n") }
	olds, news := tokens(OneLine(before)), tokens(OneLine(after))
	if start, end := common(olds, news); len(olds)+len(news)-2*(start+end) > mostTokens {
		return replaced(olds, news, start, end)
	}
	a, b, table := d.DiffLinesToChars(lines(olds), lines(news))
	var out []DiffSegment
	for _, part := range d.DiffCharsToLines(d.DiffMain(a, b, false), table) {
		op := DiffEqual
		switch part.Type {
		case diffmatchpatch.DiffDelete:
			op = DiffDelete
		case diffmatchpatch.DiffInsert:
			op = DiffInsert
		}
		out = append(out, DiffSegment{op, strings.ReplaceAll(part.Text, "\n", "")})
	}
	return out
}

// mostTokens limits the tokens that are compared one by one, because that takes quadratic time.
const mostTokens = 8000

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
func replaced(a, b []string, start, end int) []DiffSegment {
	return slices.DeleteFunc([]DiffSegment{
		{DiffEqual, strings.Join(a[:start], "")},
		{DiffDelete, strings.Join(a[start:len(a)-end], "")},
		{DiffInsert, strings.Join(b[start:len(b)-end], "")},
		{DiffEqual, strings.Join(a[len(a)-end:], "")},
	}, func(s DiffSegment) bool { return s.Text == "" })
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
		out, text = append(out, text[:size]), text[size:]
	}
	return out
}

// contextWords is how much of an unchanged run is shown beside a change.
const contextWords = 8

// ShortenDiff cuts long unchanged runs down to the words next to the changes.
func ShortenDiff(segments []DiffSegment) []DiffSegment {
	out := make([]DiffSegment, 0, len(segments))
	for i, s := range segments {
		words := strings.Fields(s.Text)
		first, last := i == 0, i == len(segments)-1
		keep := 2 * contextWords
		if first || last {
			keep = contextWords
		}
		if s.Op != DiffEqual || len(words) <= keep+2 {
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
		out = append(out, DiffSegment{DiffEqual, text})
	}
	return out
}

// DiffText shows segments as plain text: [-gone-] and {+new+}.
func DiffText(segments []DiffSegment) string {
	var b strings.Builder
	for _, s := range segments {
		switch s.Op {
		case DiffDelete:
			b.WriteString("[-" + s.Text + "-]")
		case DiffInsert:
			b.WriteString("{+" + s.Text + "+}")
		default:
			b.WriteString(s.Text)
		}
	}
	return b.String()
}
