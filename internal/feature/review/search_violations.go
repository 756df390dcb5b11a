package review

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/review/standards"
)

// Standards returns the CWE and OWASP entries that the rows of a violation cite, each once.
func (v *Violation) Standards() []standards.Entry {
	var out []standards.Entry
	for _, row := range v.Rows {
		for _, citation := range standards.Find(row.Text) {
			out = append(out, citation.Entry)
		}
	}
	return unique(out)
}

// Explain describes the violations with an id: their text, their places, the pages of their standards, and their
// principles with the leads. It returns "" if no violation has the id.
func (s *RuleSet) Explain(id string) string {
	var b strings.Builder
	var principles []*corpus.Principle
	for _, v := range s.byID[id] {
		fmt.Fprintln(&b, plaintext.Wrap(v.ID+" — "+v.Text, 0, ""))
		for _, row := range v.Rows {
			fmt.Fprintln(&b, row.source())
		}
		for _, entry := range v.Standards() {
			if entry.URL != "" {
				fmt.Fprintln(&b, entry.URL)
			}
		}
		b.WriteByte('\n')
		principles = append(principles, v.Principles...)
	}
	for _, p := range unique(principles) {
		fmt.Fprintf(&b, "Breaches %s — %s\n", p.Name(), p.Title)
		if lead := leadOf(p).Text; lead != "" {
			fmt.Fprintf(&b, "  %s\n", plaintext.Wrap(lead, 2, "  "))
		}
		fmt.Fprintf(&b, "  %s\n\n", principleSource(p))
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// Search lists the violations and principles for some words in any order, or for the id or title of a CWE or OWASP
// entry. The best violation comes first. If no violation has the words, it lists the sections that do. If nothing
// matches, Search returns "".
func (s *RuleSet) Search(query string) string {
	const maxEntries, maxRelated = 8, 3
	p := newPhrase(query)
	if !plaintext.HasAlphanumeric(string(p)) {
		return ""
	}
	describe := func(v *Violation) string { return v.ID + ": " + v.Text }
	sections := p.sections(s.Corpus)
	principles := principlesOfSections(sections)
	found := p.violations(s)
	if len(found) == 0 {
		related := xslices.Map(violationsOfEach(principles, s.Violations), describe)
		return firstOf(maxEntries, "Sections with these words", xslices.Map(sections, (*sectionMatch).String)) +
			firstOf(maxRelated, "Violations of their principles, which don't have the words", related)
	}
	var breached []*corpus.Principle
	for _, v := range found {
		breached = append(breached, v.Principles...)
	}
	titles := xslices.Map(unique(append(breached, principles...)), func(p *corpus.Principle) string {
		return p.Name() + ": " + p.Title
	})
	return firstOf(maxEntries, "Violations", xslices.Map(found, describe)) + firstOf(maxEntries, "Principles", titles)
}

// A phrase is lowercase text with single spaces instead of hyphens.
type phrase string

func newPhrase(text string) phrase {
	return phrase(plaintext.OneLine(strings.ToLower(strings.ReplaceAll(text, "-", " "))))
}

// index returns the offset of the phrase in the normalized text, or -1. Only whole words match,
// but the last one can have a common ending.
func (p phrase) index(text string) int {
	text = string(newPhrase(text))
	for at := 0; p != ""; at++ {
		skipped := strings.Index(text[at:], string(p))
		if skipped < 0 {
			break
		}
		at += skipped
		startsWord := at == 0 || !isWordByte(text[at-1])
		if startsWord && wordEnding.MatchString(text[at+len(p):]) {
			return at
		}
	}
	return -1
}

// hasWords reports whether a text has each word of the phrase, in any order.
func (p phrase) hasWords(text string) bool {
	isMissing := func(word string) bool { return phrase(strings.TrimRight(word, ",.?")).index(text) < 0 }
	return p != "" && !slices.ContainsFunc(strings.Fields(string(p)), isMissing)
}

var wordEnding = regexp.MustCompile(`^(s|es|ed|ing)?($|\W)`)

func isWordByte(c byte) bool { return ('a' <= c && c <= 'z') || ('0' <= c && c <= '9') || c == '_' }

// The parts of a row's score. Each outweighs all earlier ones together.
const (
	inAnyOrder = 1 << iota
	inText
	inID
	beforeParentheses
	startsText
	equalsID
	citesEntry
)

// score returns how well a row matches, or 0. Rows that cite the requested entry are ranked by
// how well they match its name.
func (p phrase) score(row *Violation) int {
	best := p.textScore(row)
	for _, entry := range row.Standards() {
		if slices.Contains(xslices.Map(entry.Names(), newPhrase), p) {
			best = max(best, citesEntry+newPhrase(entry.CommonName()).textScore(row))
		}
	}
	return best
}

func (p phrase) textScore(row *Violation) int {
	score := 0
	name, _, _ := strings.Cut(row.Text, " (")
	add := func(points int, applies bool) {
		if applies {
			score += points
		}
	}
	at := p.index(row.Text + " " + row.AntiPattern)
	add(inText, at >= 0)
	add(inID, row.IsNamed() && p.index(row.ID) >= 0)
	add(beforeParentheses, at >= 0 && at < len(name))
	add(startsText, at == 0)
	add(equalsID, newPhrase(row.ID) == p)
	add(inAnyOrder, score == 0 && p.hasWords(row.Text+" "+row.AntiPattern))
	return score
}

// violations returns the matching violations, best first. Of equal matches, an id with more rows comes first.
func (p phrase) violations(s *RuleSet) []*Violation {
	scores := map[*Violation]int{}
	rows := map[string]int{}
	for _, v := range s.Violations {
		scores[v] = p.score(v)
		rows[v.ID] += len(v.Rows)
	}
	found := xslices.Filter(s.Violations, func(v *Violation) bool { return scores[v] > 0 })
	slices.SortStableFunc(found, func(a, b *Violation) int {
		return cmp.Or(scores[b]-scores[a], rows[b.ID]-rows[a.ID])
	})
	return found
}

// violationsOfEach returns the first violation of each principle, then the second of each, and so on.
func violationsOfEach(principles []*corpus.Principle, all []*Violation) []*Violation {
	byPrinciple := map[*corpus.Principle][]*Violation{}
	for _, v := range all {
		for _, p := range v.Principles {
			byPrinciple[p] = append(byPrinciple[p], v)
		}
	}
	var rounds [][]*Violation
	for _, p := range principles {
		for n, v := range byPrinciple[p] {
			if n == len(rounds) {
				rounds = append(rounds, nil)
			}
			rounds[n] = append(rounds[n], v)
		}
	}
	return unique(slices.Concat(rounds...))
}

// firstOf returns the first entries of a list below a heading, or "".
func firstOf(limit int, heading string, entries []string) string {
	if len(entries) == 0 {
		return ""
	}
	first := entries[:min(len(entries), limit)]
	shown := xslices.Map(first, func(text string) string { return plaintext.Wrap(text, 2, "    ") })
	return fmt.Sprintf("%s (%d of %d)\n  %s\n", heading, len(shown), len(entries), strings.Join(shown, "\n  "))
}
