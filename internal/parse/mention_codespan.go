package parse

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/util"
)

// codeSpan classifies the content of a code span.
func (s *scanner) codeSpan(in Range) {
	content := s.text[in.Start:in.End]
	trimmed := strings.TrimSpace(content)
	if trimmed == "" {
		return
	}
	start := in.Start + strings.Index(content, trimmed)
	end := start + len(trimmed)
	if path, ok := codePath(trimmed); ok {
		m := &Mention{Kind: PathMention, Start: start, End: end, InCode: true}
		m.setPath(path)
		s.qualifiers(m, in.End)
		s.add(m)
		return
	}
	if path := decoratedPath(trimmed); path != "" {
		m := &Mention{Kind: BareMention, Start: start, End: start + len(path), Path: path, InCode: true}
		m.Section = s.sectionAfter(m.End)
		s.add(m)
		if rest := trimmed[len(path):]; rest != "" && rest[0] == ' ' {
			s.citationSpan(start+len(path)+1, end)
		}
		return
	}
	if IsSlug(trimmed) && !isDigit(trimmed[0]) {
		s.add(&Mention{Kind: SlugMention, Start: start, End: end, InCode: true})
		return
	}
	s.citationSpan(start, end)
}

// citationSpan reads a span that contains only citations: `C1 Correctness`, `P5/P10`, or `D-062`.
//
// A domain may come first, as in `api P5`. Code such as `P1 + P2` has no citations.
func (s *scanner) citationSpan(start, end int) {
	was := len(s.found)
	s.at = start
	word, afterWord, _ := strings.Cut(s.text[start:end], " ")
	domain := strings.ToLower(strings.TrimSuffix(word, "'s"))
	if startsNumbered(afterWord, "P") && isDomainWord(domain) && !startsNumbered(word, "PC") {
		s.at += len(word) + 1
	}
	first := s.at
	joints := []string{"/", ", ", "–", "-"}
	for s.at < end {
		at := s.at
		s.citationInCode(end)
		joint := slices.IndexFunc(joints, func(by string) bool { return strings.HasPrefix(s.text[s.at:end], by) })
		if s.at == at || joint < 0 {
			break
		}
		s.at += len(joints[joint])
	}
	// Only a title may follow.
	rest := s.text[min(s.at, end):end]
	if s.at == first || (rest != "" && !titleFollows(rest)) {
		s.found = s.found[:was]
	}
}

// citationInCode reads the principle, id, or milestone at the current offset of a code span, if there is one.
func (s *scanner) citationInCode(end int) {
	c := s.text[s.at]
	found := false
	if c == 'P' || c == 'C' {
		found = s.numbered(end, true)
	}
	if !found && isUpper(c) {
		found = s.id(end)
	}
	if c == 'v' {
		found = s.milestone(end)
	}
	if found {
		s.found[len(s.found)-1].InCode = true
	}
}

// titleFollows reports whether the rest of a code span after a citation is a title rather than code.
// For example, " Safety & Speed" and ": 3 retries" are titles, but " = 3" and " and x > 1" aren't.
func titleFollows(rest string) bool {
	for _, separator := range []string{". ", ": ", " (", " — "} {
		if strings.HasPrefix(rest, separator) {
			return true
		}
	}
	if rest[0] != ' ' || len(rest) < 2 {
		return false
	}
	r, _ := utf8.DecodeRuneInString(rest[1:])
	hasOperator := strings.ContainsAny(strings.ReplaceAll(rest, " & ", " "), "=+*{}<>|;&%$")
	return unicode.IsLetter(r) && !hasOperator
}

// startsNumbered reports whether text starts with one of the letters and a digit.
func startsNumbered(text, letters string) bool {
	return len(text) > 1 && isDigit(text[1]) && strings.IndexByte(letters, text[0]) >= 0
}

// codePath returns the path in a code span, without a title as in `domains/a/P9 Bounded Queues`.
func codePath(content string) (string, bool) {
	path, _, spaced := strings.Cut(content, " ")
	if !strings.Contains(path, "/") || strings.Contains(path, "//") || path == "/" {
		return "", false
	}
	name, _, _ := strings.Cut(path, "#")
	if startsNumbered(name, "PCv") {
		return "", false // `P5/P10`, `C1/C3`, `v0.1/v0.2`
	}
	for i := 0; i < len(name); i++ {
		if c := name[i]; !util.IsAlphaNumeric(c) && c < utf8.RuneSelf && !strings.ContainsRune("._-/", rune(c)) {
			return "", false
		}
	}
	lastPart := name[strings.LastIndexByte(name, '/')+1:]
	return path, !spaced || startsNumbered(lastPart, "P")
}

// pathThenSuffix matches a path before a line number, a wildcard, a section, or a principle.
var pathThenSuffix = regexp.MustCompile(`^([a-z./][\w.-]*/[\w./-]*?)(?::\d|/[*{]| §| P\d| Pattern \d|$)`)

// decoratedPath returns the path at the start of a code span such as `a/b.md:12`, `a/b/*.md`,
// `a/b P2`, or `a\b.md`, with forward slashes. It returns "" for other code.
func decoratedPath(content string) string {
	if !strings.ContainsAny(content, `/\`) {
		return ""
	}
	parts := pathThenSuffix.FindStringSubmatch(strings.ReplaceAll(content, `\`, "/"))
	if parts != nil && !startsNumbered(content, "v") {
		return parts[1]
	}
	return ""
}

// setPath reads a path that may end in a principle or a fragment.
func (m *Mention) setPath(path string) {
	m.Path, _, _ = strings.Cut(path, "#")
	if i := strings.LastIndexByte(m.Path, '/'); i >= 0 {
		last := m.Path[i+1:]
		if len(last) > 1 && last[0] == 'P' {
			if end, n := digits(last, 1, len(last)); end == len(last) {
				m.Principle = n
				m.Path = m.Path[:i]
			}
		}
	}
}

// qualifiers reads "Pattern 5 (Title)" and "§4" after a path.
func (s *scanner) qualifiers(m *Mention, end int) {
	at := skip(s.text, end, " ")
	if q := patternAt(s.text, at); q != nil {
		m.Pattern = q
		s.finishQualifier(q, at)
		return
	}
	m.Section = s.sectionAfter(end)
}

// sectionNumber matches " §4", " (§4", and ", §4". The second group is the number, and the third is a word that places
// the section elsewhere, as in ", §4.2 of the contract" and " (§4 below)".
var sectionNumber = regexp.MustCompile(`^(?: *| \(|, )(§ *(\d+))(?:[.\d]*( (?:of|above|below)\b))?`)

// sectionAfter reads the section that follows a path or a link, or returns nil.
func (s *scanner) sectionAfter(end int) *Qualifier {
	if !strings.Contains(s.text[end:min(len(s.text), end+len(" (§"))], "§") {
		return nil
	}
	at := sectionNumber.FindStringSubmatchIndex(s.text[end:])
	if at == nil {
		return nil
	}
	isSetApart := strings.TrimSpace(s.text[end:end+at[2]]) != ""
	if isElsewhere := at[6] >= 0; isSetApart && isElsewhere {
		return nil
	}
	stop, n := digits(s.text, end+at[4], len(s.text))
	q := &Qualifier{Number: n, number: stop, end: stop}
	s.finishQualifier(q, end+at[2])
	return q
}

func (s *scanner) finishQualifier(q *Qualifier, start int) {
	q.NumberSpan = s.block.Prose.Span(start, q.number)
	if q.Title != "" {
		at := strings.LastIndex(s.text[start:q.end], q.Title)
		q.TitleStart = start + at
		q.TitleSpan = s.block.Prose.Span(start+at, start+at+len(q.Title))
	}
}

// patternAt reads "Pattern 5" with an optional "(Title)" at offset.
func patternAt(text string, at int) *Qualifier {
	const word = "Pattern "
	if !strings.HasPrefix(text[at:], word) {
		return nil
	}
	end, n := digits(text, at+len(word), len(text))
	wordContinues := end < len(text) && util.IsAlphaNumeric(text[end])
	if end == at+len(word) || wordContinues {
		return nil
	}
	q := &Qualifier{Number: n, number: end, end: end}
	if strings.HasPrefix(text[end:], " (") {
		if stop := ClosingParen(text, end+1); stop > 0 {
			q.Title = strings.TrimSpace(text[end+2 : stop])
			q.end = stop + 1
		}
	}
	return q
}

// ClosingParen returns the offset of the parenthesis that matches the one at open, or 0 if it isn't
// nearby.
func ClosingParen(text string, open int) int {
	depth := 0
	for i := open; i < min(len(text), open+maxDelimiterDistance); i++ {
		switch text[i] {
		case '(':
			depth++
		case ')':
			depth--
			if depth == 0 {
				return i
			}
		}
	}
	return 0
}

// IsSlug reports whether s consists of lowercase words joined by hyphens, like an anti-pattern id.
func IsSlug(s string) bool {
	hyphens := 0
	for i := 0; i < len(s); i++ {
		c := s[i]
		switch {
		case isLowerAlnum(c):
		case c == '-' && i > 0 && i+1 < len(s) && s[i-1] != '-':
			hyphens++
		default:
			return false
		}
	}
	return hyphens > 0
}
