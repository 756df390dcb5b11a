package corpus

import (
	"cmp"
	"strings"
	"unicode"

	"atelier/internal/base/plaintext"
	"atelier/internal/parse"
)

// Ordinary text can look like an id or an anti-pattern, such as the day D-7. The functions in this file decide by the
// words around a mention.

// linkingWords can come between a name and the word "anti-pattern".
var linkingWords = plaintext.WordSet("a an and are as called is like named or such the")

// contextBytes is how many bytes around a mention are read. A hostile paragraph can contain
// thousands of mentions.
const contextBytes = 100

// wordAfter returns the word directly after a mention, or "" if there is punctuation.
func wordAfter(m *parse.Mention) string {
	text := strings.TrimPrefix(m.After(), " ")
	text = text[:min(len(text), contextBytes)]
	return text[:len(text)-len(strings.TrimLeftFunc(text, unicode.IsLetter))]
}

// tooShort reports whether an id in prose has fewer digits than its register, like the day
// D-7 next to D-001. D-62 still counts if D-062 exists, because only one zero is missing.
func (r *resolver) tooShort(m *parse.Mention) bool {
	if len(m.Text) >= r.c.paddedID[m.Prefix] || r.c.idByName[m.Text] != nil || r.role(m.Block, m) != InProse {
		return false
	}
	// ADR-7 can't be anything else.
	return len(m.Prefix) == 1 && r.c.idByName[strings.Replace(m.Text, "-", "-0", 1)] == nil
}

// calledAntiPattern reports whether the text says that a hyphenated name is an anti-pattern.
func calledAntiPattern(m *parse.Mention) bool {
	before := m.Before()
	after := m.After()
	before = strings.ToLower(before[max(0, len(before)-contextBytes):])
	after = strings.ToLower(after[:min(len(after), contextBytes)])
	if i := strings.LastIndex(before, "anti-pattern"); i >= 0 && otherWords(before[i:]) == 0 {
		return true
	}
	between, _, found := strings.Cut(after, "anti-pattern")
	// One other word is allowed if it describes the anti-pattern: "the `a-b` chaos anti-pattern".
	last := strings.LastIndexByte(strings.TrimSpace(between), ' ') + 1
	return found && !strings.Contains(between, ".") && otherWords(between[:last]) == 0
}

// otherWords counts the words that are neither linking words nor hyphenated names.
func otherWords(text string) int {
	n := strings.Count(text, ".")
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '-' && !unicode.IsLetter(r) }) {
		if !linkingWords[word] && !strings.Contains(word, "-") {
			n++
		}
	}
	return n
}

// withOtherDomain returns the registered anti-pattern id that differs from a slug only in
// its first one or two words, as it does after a search-and-replace. Otherwise it returns "".
func (c *Corpus) withOtherDomain(slug string) string {
	_, rest, _ := strings.Cut(slug, "-")
	_, shorter, _ := strings.Cut(rest, "-")
	return cmp.Or(c.antiByName[rest], c.antiByName[shorter])
}
