package corpus

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/plaintext"
	"atelier/internal/parse"
)

// Ordinary text can look like a reference: a C5 instance, a P12 file, or the day D-7.
// The functions in this file decide by the words around a mention.

var (
	// otherThings are nouns that show that the number before them isn't a principle.
	otherThings = plaintext.WordSet("certificate color compiler connector diagram file incident instance keystore latency percentile plug ticket")
	citesBefore = plaintext.WordSet("also applies apply breaches breaks by follows per principle principles rule see under violates violating")
	citingVerbs = plaintext.WordSet("applies breaches breaks follows see violates violating")
	citesAfter  = plaintext.WordSet("applies asks breach covers demands forbids requires says shows violation")
	folderWords = plaintext.WordSet("branch directory folder")
	// linkingWords can come between a name and the word "anti-pattern".
	linkingWords = plaintext.WordSet("a an and are as called is like named or such the")
)

// contextBytes is how many bytes around a mention are read. A hostile paragraph can contain
// thousands of mentions.
const contextBytes = 100

// wordBefore returns the word directly before a mention, or "" if there is punctuation.
func wordBefore(m *parse.Mention) string {
	text := strings.TrimSuffix(m.Before(), " ")
	text = text[max(0, len(text)-contextBytes):]
	return text[len(strings.TrimRightFunc(text, unicode.IsLetter)):]
}

// wordAfter returns the word directly after a mention, or "" if there is punctuation.
func wordAfter(m *parse.Mention) string {
	text := strings.TrimPrefix(m.After(), " ")
	text = text[:min(len(text), contextBytes)]
	return text[:len(text)-len(strings.TrimLeftFunc(text, unicode.IsLetter))]
}

// namesOtherThing reports whether a number is part of a term such as "C5 instance". In
// "(P4 latency)", the noun is a remark about the principle.
func namesOtherThing(m *parse.Mention) bool {
	return otherThings[strings.TrimSuffix(wordAfter(m), "s")] && !strings.HasSuffix(m.Before(), "(")
}

// isMeasurement reports whether a number next to a domain's name is a percentile or a priority,
// as in "the API's P99" and "a Security P1 incident". The plain form "api P99" is always a citation.
func isMeasurement(m *parse.Mention, s *scope) bool {
	if s == nil || s.byPath || m.Prefix != "" || (s.name != "" && strings.HasSuffix(m.Before(), s.name+" ")) {
		return false
	}
	undefined := s.domain == nil || s.domain.Principle(m.Number) == nil
	return namesOtherThing(m) || (undefined && slices.Contains([]int{50, 75, 90, 95, 99, 999}, m.Number))
}

// looksCited reports whether an undefined number in prose is meant as a citation. The number
// after the last defined one needs no evidence, because it is left over after a deletion.
func (r *resolver) looksCited(m *parse.Mention, defined int) bool {
	if m.Number > 2*defined {
		return r.isClearlyCited(m)
	}
	before, after := wordBefore(m), wordAfter(m)
	inList := m.Previous != nil && r.d.byMention[m.Previous.Index] != nil
	titled := after != strings.ToLower(after) || strings.HasPrefix(m.After(), " (")
	return m.Number <= defined+1 || m.Prefix != "" || inList || titled ||
		strings.HasSuffix(m.Before(), "(") || citesBefore[strings.ToLower(before)] || citesAfter[after]
}

// lowestPercentile is the number from which "P50" or "C99" usually means something else.
const lowestPercentile = 50

// isClearlyCited is like looksCited, for a number that is far from the defined ones.
func (r *resolver) isClearlyCited(m *parse.Mention) bool {
	if m.Number >= lowestPercentile {
		return false
	}
	start, end := m.Parenthesis()
	remark := m.Block.Prose.Text[start:end]
	titled := strings.Contains(remark, " ") && IsTitleCase(remark)
	endsRange := m.Range && m.Previous != nil && r.d.byMention[m.Previous.Index] != nil
	alone := m.Kind == parse.PrincipleMention && strings.HasSuffix(m.Before(), "(") && strings.HasPrefix(m.After(), ")")
	return titled || endsRange || alone || citingVerbs[strings.ToLower(wordBefore(m))]
}

// IsQualified reports whether a citation has the form "billing P4", and can't be a percentile or a priority.
func (r *Reference) IsQualified() bool {
	m, name := r.Mention, r.DomainName()
	return name != "" && strings.HasSuffix(m.Before(), name+" ") && m.Number < lowestPercentile && !namesOtherThing(m)
}

// tooShort reports whether an id in prose has fewer digits than its register, like the day
// D-7 next to D-001. D-62 still counts if D-062 exists, because only one zero is missing.
func (r *resolver) tooShort(m *parse.Mention) bool {
	if len(m.Text) >= r.c.paddedID[m.Prefix] || r.c.idByName[m.Text] != nil || r.role(m.Block, m) != InProse {
		return false
	}
	return len(m.Prefix) == 1 && r.c.idByName[strings.Replace(m.Text, "-", "-0", 1)] == nil // ADR-7 can't be anything else
}

// otherFolder reports whether the text calls a path a branch or a folder, and the path has
// nothing to do with any domain.
func (r *resolver) otherFolder(m *parse.Mention) bool {
	before, after := wordBefore(m), wordAfter(m)
	inDomain := slices.ContainsFunc(strings.Split(m.Path, "/"), func(name string) bool { return r.c.domainName[name] != nil || r.c.typos[name] != "" })
	return !inDomain && path.Ext(m.Path) != ".md" && (folderWords[strings.ToLower(before)] || folderWords[after])
}

// calledAntiPattern reports whether the text says that a hyphenated name is an anti-pattern.
func calledAntiPattern(m *parse.Mention) bool {
	before, after := m.Before(), m.After()
	before, after = strings.ToLower(before[max(0, len(before)-contextBytes):]), strings.ToLower(after[:min(len(after), contextBytes)])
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

// indexTypos lists likely typos of each domain's name: a letter is missing, doubled, or
// swapped, or a vowel is wrong. Changes to a short name or to the first or last letter
// often give a real word, so they don't count.
func (c *Corpus) indexTypos() {
	c.typos = map[string]string{}
	for _, d := range c.Domains {
		name := d.Short
		if len(name) < 6 || len(name) > 40 || strings.ContainsAny(name, "0123456789") {
			continue
		}
		for i := 1; i < len(name)-1; i++ {
			head, letter, tail := name[:i], name[i:i+1], name[i+1:]
			typos := []string{head + tail, head + letter + letter + tail, head + tail[:1] + letter + tail[1:]}
			if vowels := "aeiou"; i > 1 && strings.Contains(vowels, letter) {
				for _, vowel := range vowels {
					typos = append(typos, head+string(vowel)+tail)
				}
			}
			for _, typo := range typos {
				if c.domainName[typo] == nil {
					c.typos[typo] = name
				}
			}
		}
	}
}

// MisspelledDomain returns the name of the domain that a word is a typo of, or "".
func (c *Corpus) MisspelledDomain(word string) string {
	if name := c.typos[word]; name != "" && c.folder(word) == "" {
		return name
	}
	return ""
}
