// Package search builds the search index of a site. Ranking happens in the browser. The client must split text
// into the same words as this package, and the tests of package site check that it does.
//
// All calculations use integers, so the index is the same on every machine.
package search

import (
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// longestWord is the maximum length of a compound term. Longer compounds are indexed only by their parts.
const longestWord = 48

// Words splits text into runs of letters, marks, and digits. A single character from "-_.:/" joins two runs.
// Words are normalized to NFC and lowercased without locale rules.
func Words(text string) []string { return slices.Collect(words(text)) }

func words(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		text := norm.NFC.String(text)
		start, end := -1, 0 // of the current word; start is -1 between words
		for i, r := range text {
			switch {
			case 'a' <= r && r <= 'z' || r > '/' && inWord(r):
				if start < 0 {
					start = i
				}
				end = i + utf8.RuneLen(r)
			case start >= 0 && !(joins(r) && end == i):
				if !yield(strings.ToLower(text[start:end])) {
					return
				}
				start = -1
			}
		}
		if start >= 0 {
			yield(strings.ToLower(text[start:end]))
		}
	}
}

// Parts splits a compound word. In scripts without spaces between words, each pair of adjacent letters is a
// part.
func Parts(word string) []string {
	pieces := strings.FieldsFunc(word, joins)
	if !isUnspaced(word) {
		return pieces
	}
	var out []string
	for _, piece := range pieces {
		for _, run := range runs(piece) {
			if len(run) < 2 || !unspaced(run[0]) {
				out = append(out, string(run))
				continue
			}
			for i := range run[1:] {
				out = append(out, string(run[i:i+2]))
			}
		}
	}
	return out
}

// runs splits text at the boundaries between unspaced scripts and other scripts.
func runs(text string) (out [][]rune) {
	for _, r := range text {
		if n := len(out); n > 0 && unspaced(out[n-1][0]) == unspaced(r) {
			out[n-1] = append(out[n-1], r)
		} else {
			out = append(out, []rune{r})
		}
	}
	return out
}

// unspaced reports whether a letter belongs to a script without spaces between words: Thai, Lao, Tibetan,
// Burmese, Khmer, Chinese, or Japanese. It tests blocks, because they don't change between Unicode versions.
func unspaced(r rune) bool {
	return r >= 0x0e00 && (r <= 0x109f || r >= 0x1780 && r <= 0x17ff ||
		r >= 0x2e80 && r <= 0x9fff || r >= 0xf900 && r <= 0xfaff || r >= 0x20000 && r <= 0x3ffff)
}

// isUnspaced reports whether a word has letters of a script without spaces.
func isUnspaced(word string) bool { return strings.IndexFunc(word, unspaced) >= 0 }

// Terms returns the words of a text and the parts of its compounds. The last letter of an unspaced run is also
// a term, so that every letter starts a term.
func Terms(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for word := range words(text) {
			if isSimple(word) {
				if !yield(word) {
					return
				}
				continue
			}
			for _, term := range termsOf(word) {
				if !yield(term) {
					return
				}
			}
		}
	}
}

// isSimple reports whether a folded word has only ASCII letters and digits, as most do.
func isSimple(word string) bool {
	for i := range len(word) {
		if c := word[i]; (c < 'a' || c > 'z') && (c < '0' || c > '9') {
			return false
		}
	}
	return true
}

func termsOf(word string) (out []string) {
	parts := Parts(word)
	if !slices.Equal(parts, []string{word}) && utf8.RuneCountInString(word) <= longestWord {
		out = append(out, word)
	}
	out = append(out, parts...)
	if !isUnspaced(word) {
		return out
	}
	for _, run := range runs(word) {
		if n := len(run); n > 1 && unspaced(run[0]) {
			out = append(out, string(run[n-1:]))
		}
	}
	return out
}

// inWord and joins must match the patterns in the client.
func inWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsMark(r) || unicode.IsNumber(r) }

func joins(r rune) bool { return r == '-' || r == '_' || r == '.' || r == ':' || r == '/' }

// isCode reports whether a word looks like an id, such as P4, C3, or D-062. Ids only match exactly.
func isCode(word string) bool {
	name, number, joined := strings.Cut(word, "-")
	if !joined {
		if name = word[:1]; name != "p" && name != "c" {
			return false
		}
		number = word[1:]
	}
	return name != "" && number != "" && letters(name) && strings.Trim(number, "0123456789") == ""
}
