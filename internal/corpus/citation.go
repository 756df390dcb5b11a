package corpus

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// This file decides which domain a number such as P4 belongs to. The section "Citations" of
// docs/format.md defines the grammar.

// A scope is the domain that the text names for a citation.
type scope struct {
	// domain is nil if the domain doesn't exist. Then path is its missing principles document,
	// or "" if that is unknown.
	domain *Domain
	path   string
	// name is the domain's name in lowercase, and span is its place. Both are empty if the domain
	// comes from a path, a link, or another number of a list.
	name string
	span source.Span
	// start is the offset of the name in the block's text.
	start int
	// byPath is set if a path or a link names the domain. That is a reference of its own.
	byPath bool
	// context is the place of the name in a cell or a heading, if the number takes its domain from there.
	context source.Span
}

// inherited returns the scope for the other numbers of a list.
func (s *scope) inherited() *scope { return &scope{domain: s.domain, path: s.path, byPath: s.byPath} }

// isPlain reports whether a number directly follows the domain's name in lowercase, as in "billing P2".
func (s *scope) isPlain(m *parse.Mention) bool {
	return s != nil && s.name != "" && strings.HasSuffix(m.Before(), s.name+" ")
}

// maxListLength limits how many mentions are searched for the rest of a list.
const maxListLength = 16

var (
	// listSeparators join the numbers of a list.
	listSeparators = []string{
		", ", " and ", ", and ", " or ", ", or ", " nor ", " and/or ", " & ", " + ", " plus ", " as well as ",
		"/", " / ", "–", "-", " – ", "..", "…", " to ", " through ",
	}
	// ambiguousSeparator matches text between two numbers that may or may not continue a list.
	ambiguousSeparator = regexp.MustCompile(
		`^,? ?\(?(?:(?:and|or|but|not|also|then|its|especially|vs\.?|versus) ){0,3}$`)
	// domainSuffixes can follow a domain's name or path. They are listed from right to left.
	domainSuffixes = []string{" principles", " principle", " rules", " rule", " first", "'s", "’s", "'", "’", " domain"}
)

// scopeOf returns the domain that the grammar gives to a number, or nil if the number is local.
// The number P2 belongs to billing in "billing P2", "P2 of billing", "billing P1 and P2", and in a link to
// the principles of billing. The first form that fits wins.
func (r *resolver) scopeOf(m *parse.Mention) *scope {
	if strings.HasSuffix(m.Before(), " ") {
		if s := r.domainEndingAt(m, m.Start-1); s != nil {
			return s
		}
	}
	if s := r.enclosingLinkScope(m); s != nil {
		return s
	}
	if s := r.trailingScope(m); s != nil {
		return s
	}
	previous, separator := r.previousCitation(m)
	if s := r.scopes[previous]; s != nil && r.continuesList(m, separator, s) {
		return s.inherited()
	}
	return nil
}

// domainEndingAt returns the domain whose name, path, or link ends at an offset before m, or nil.
func (r *resolver) domainEndingAt(m *parse.Mention, end int) *scope {
	text := m.Block.Prose.Text[:end]
	suffixes := domainSuffixes
	for {
		if s := r.pathEndingAt(m, len(text)); s != nil {
			return s
		}
		if s := r.nameEndingAt(m.Block.Prose, len(text)); s != nil {
			return s
		}
		i := slices.IndexFunc(suffixes, func(suffix string) bool {
			return strings.EqualFold(text[max(0, len(text)-len(suffix)):], suffix)
		})
		if i < 0 {
			return nil
		}
		text = text[:len(text)-len(suffixes[i])]
		suffixes = suffixes[i+1:]
	}
}

func (r *resolver) pathEndingAt(m *parse.Mention, end int) *scope {
	if link, ok := m.Block.Prose.InLink(end - 1); ok && link.End == end {
		return r.pathScope(r.d.byLink[link.Link])
	}
	if m.Index > 0 {
		if path := r.d.Mentions[m.Index-1]; path.Block == m.Block && path.Path != "" && path.End == end {
			return r.pathScope(r.d.Reference(path))
		}
	}
	return nil
}

// pathScope returns the domain that a path or a link points into, or nil.
func (r *resolver) pathScope(ref *Reference) *scope {
	switch {
	case ref == nil:
	case ref.Target != nil && ref.Target.Domain != nil:
		return &scope{domain: ref.Target.Domain, byPath: true}
	case ref.Status == Planned, ref.Status == Dangling && !ref.Bare:
		return &scope{domain: r.c.domainPath[r.c.DomainFolder(ref.Path)], byPath: true}
	}
	return nil
}

func isNameRune(c rune) bool {
	return unicode.IsLetter(c) || unicode.IsDigit(c) || c == '-' || c == '_'
}

// maxNameWords limits the words of a name such as "Machine Learning".
const maxNameWords = 3

// nameEndingAt returns the domain with the longest name that ends at an offset, or nil.
func (r *resolver) nameEndingAt(prose *parse.Prose, end int) (found *scope) {
	offset := max(0, end-contextBytes)
	text := prose.Text[offset:end]
	for range maxNameWords {
		before := strings.TrimRightFunc(text, isNameRune)
		if len(before) == len(text) || strings.HasSuffix(before, "/") || strings.HasSuffix(before, ".") {
			break
		}
		if s := r.nameScope(prose, offset+len(before), end); s != nil {
			found = s
		}
		text = strings.TrimSuffix(before, " ")
	}
	for start := max(0, end-r.c.called.longest); start < end && (found == nil || start < found.start); start++ {
		if startsName(prose.Text, start) && !strings.HasSuffix(prose.Text[:start], "/") {
			found = cmp.Or(r.titleScope(prose, start, end), found)
		}
	}
	return found
}

// nameStartingAt is like nameEndingAt, for a name that starts at an offset.
func (r *resolver) nameStartingAt(prose *parse.Prose, start int) (found *scope) {
	text := prose.Text[start:]
	for range maxNameWords {
		after := strings.TrimLeftFunc(text, isNameRune)
		if len(after) == len(text) {
			break
		}
		if s := r.nameScope(prose, start, len(prose.Text)-len(after)); s != nil {
			found = s
		}
		text = strings.TrimPrefix(after, " ")
	}
	for end := min(len(prose.Text), start+r.c.called.longest); end > start; end-- {
		if !endsName(prose.Text, end) {
			continue
		}
		if s := r.titleScope(prose, start, end); s != nil && (found == nil || s.span.End > found.span.End) {
			return s
		}
	}
	return found
}

// titleScope returns the domain whose title is a range of text, or nil.
func (r *resolver) titleScope(prose *parse.Prose, start, end int) *scope {
	name := nameKey(prose.Text[start:end])
	d := r.c.called.byTitle[name]
	if d == nil {
		return nil
	}
	return &scope{domain: d, path: d.First.Path, name: strings.Clone(name), span: prose.Span(start, end), start: start}
}

// nameScope returns the domain that a range of text names, or nil.
func (r *resolver) nameScope(prose *parse.Prose, start, end int) *scope {
	name := prose.Text[start:end]
	if r.c.folder(name) == "" {
		name = nameKey(name)
	}
	folder := r.c.folder(name)
	if folder == "" {
		return nil
	}
	if isCore := r.c.Core != nil && r.c.namesCore(name); isCore && r.domainNamed(name) == nil {
		return nil // "the core rule P1" is local, because the core document has no P1
	}
	return &scope{
		domain: r.domainNamed(name),
		path:   config.PrinciplesOf(folder),
		name:   strings.Clone(name),
		span:   prose.Span(start, end),
		start:  start,
	}
}

// enclosingLinkScope reads "[P2](../billing/first-principles.md)".
func (r *resolver) enclosingLinkScope(m *parse.Mention) *scope {
	text, ok := m.Block.Prose.InLink(m.Start)
	if !ok {
		return nil
	}
	link := r.d.byLink[text.Link]
	if link == nil || link.Target == nil || link.Target.Kind != KindFirstPrinciples {
		return nil
	}
	return r.pathScope(link)
}

// trailingScope reads "P2 of billing" and "P1 and P2 of billing".
func (r *resolver) trailingScope(m *parse.Mention) *scope {
	last := m
	for _, next := range r.d.Mentions[m.Index+1 : min(len(r.d.Mentions), m.Index+maxListLength)] {
		if next.Previous != last || strings.HasPrefix(last.After(), ";") {
			break
		}
		last = next
	}
	s := r.domainAfter(last, " of ")
	if s != nil && last != m {
		return s.inherited()
	}
	return s
}

// domainAfter returns the domain whose name, path, or link follows a number and a preposition, or nil.
func (r *resolver) domainAfter(m *parse.Mention, preposition string) *scope {
	rest, ok := strings.CutPrefix(m.After(), preposition)
	if !ok {
		return nil
	}
	prose := m.Block.Prose
	start := len(prose.Text) - len(strings.TrimPrefix(rest, "the "))
	if link, ok := prose.InLink(start); ok && link.Start == start {
		return r.pathScope(r.d.byLink[link.Link])
	}
	if m.Index+1 < len(r.d.Mentions) {
		if path := r.d.Mentions[m.Index+1]; path.Block == m.Block && path.Path != "" && path.Start == start {
			return r.pathScope(r.mention(path))
		}
	}
	return r.nameStartingAt(prose, start)
}

// previousCitation returns the citation of a principle before m in its block, and the text
// between the two, without that citation's title or remark. It returns nil if there isn't one.
func (r *resolver) previousCitation(m *parse.Mention) (previous *parse.Mention, separator string) {
	for _, other := range slices.Backward(r.d.Mentions[max(0, m.Index-maxListLength):m.Index]) {
		if other.Block != m.Block {
			break
		}
		ref := r.d.Reference(other)
		inRemark := other.InParentheses && !m.InParentheses
		if ref == nil || ref.Kind != ToPrinciple || inRemark {
			continue
		}
		text := m.Before()
		end := other.End
		if r.scopes[other] != nil && !strings.HasPrefix(other.After(), " (") {
			if title := cmp.Or(ref.statedTitle(), TitleCaseAfter(other)); title != nil {
				end = min(title.Start+len(title.Text), m.Start)
			}
		}
		if strings.HasPrefix(text[end:], " (") {
			end = max(end, parse.ClosingParen(text, end+1)+1)
		}
		return other, text[end:]
	}
	return nil, ""
}

// continuesList reports whether a number belongs to a list of another domain's principles.
func (r *resolver) continuesList(m *parse.Mention, separator string, list *scope) bool {
	listed := slices.Contains(listSeparators, separator)
	switch {
	case r.d.Domain == nil:
		return listed || separator == "; "
	case !listed:
		return false
	case hasTitleIn(m, list.domain):
		return true
	case hasTitleIn(m, r.d.Domain):
		return false
	}
	// In "Unlike billing P1, P2 allows it", the comma ends a clause.
	next := wordAfter(m)
	verbFollows := next != "" && !startsUpper(next) && !slices.Contains(listSeparators, " "+next+" ")
	isThird := m.Previous != nil && m.Previous.Previous != nil
	return !strings.HasPrefix(separator, ",") || !verbFollows || isThird
}

// hasTitleIn reports whether a number is followed by its title in a domain, which may be nil.
func hasTitleIn(m *parse.Mention, d *Domain) bool {
	if d == nil {
		return false
	}
	title := claim(m, d.First.titles)
	return title != nil && title.Of == m.Number
}

// alternative returns the principle of another domain that a local number may also mean, or nil.
func (r *resolver) alternative(m *parse.Mention) *Principle {
	if r.isAlwaysLocal(m) {
		return nil
	}
	s := r.adjacentDomain(m)
	if s == nil || s.domain == nil || s.domain == r.d.Domain || hasTitleIn(m, r.d.Domain) {
		return nil
	}
	return s.domain.Principle(m.Number)
}

// isAlwaysLocal reports whether a number is in a place that lists the domain's own principles.
func (r *resolver) isAlwaysLocal(m *parse.Mention) bool {
	switch r.role(m.Block, m) {
	case Defines:
		return true
	case InHeading:
		annotation := m.Block.Section.Annotation
		opensAnnotation := m.Span.Start <= annotation.Start+len("(**")
		return annotation.Contains(m.Span.Start) && (opensAnnotation || strings.HasSuffix(m.Before(), ", "))
	case InViolation:
		return m.Block.Column > 0 && strings.HasSuffix(m.Before(), ", ")
	}
	return false
}

// adjacentDomain returns a domain that is named next to a number in a form that the grammar
// doesn't define, or nil. Examples are "billing: P2", "P2 in billing", and "billing P1 but not P2".
func (r *resolver) adjacentDomain(m *parse.Mention) *scope {
	if previous, separator := r.previousCitation(m); previous != nil {
		ref := r.d.Reference(previous)
		listed := slices.Contains(listSeparators, separator)
		if ref.Domain != r.d.Domain && (listed || ambiguousSeparator.MatchString(separator)) {
			return &scope{domain: ref.Domain}
		}
		if ref.Alternative != nil && listed {
			return &scope{domain: ref.Alternative.Domain}
		}
	}
	before := m.Before()
	for _, word := range []string{"rule ", "principle ", "own ", "see ", "its ", "especially "} {
		before = strings.TrimSuffix(before, word)
	}
	before = strings.TrimRight(before, " ([:,—–-→>§\"“”")
	if m.Before()[len(before):] != " " { // the grammar defines that form
		if s := r.domainEndingAt(m, len(before)); s != nil && !r.endsTitleBefore(m, len(before)) {
			return s
		}
	}
	return cmp.Or(r.domainAfter(m, " in "), r.domainAfter(m, " from "))
}

// endsTitleBefore reports whether the title of the citation before m ends at an offset, as
// "Errors" does in "P1 Wrap Errors, P2".
func (r *resolver) endsTitleBefore(m *parse.Mention, end int) bool {
	if m.Index == 0 || r.d.byMention[m.Index-1] == nil || r.d.Mentions[m.Index-1].Block != m.Block {
		return false
	}
	title := r.d.byMention[m.Index-1].CitedTitle()
	return title != nil && title.Start+len(title.Text) == end
}

// CitationSpans are the parts of a citation in its source file. A part that isn't written is
// empty. A title can contain line breaks, quote markers, and emphasis.
type CitationSpans struct {
	// Domain covers "billing" in "billing's P2", and "domains/billing" in `domains/billing/P2`.
	// It is empty for the other numbers of a list, and if a separate reference names the domain.
	Domain source.Span
	// Number covers an id such as "P2" or "C1".
	Number source.Span
	// Title covers the title, without its parentheses. A remark isn't a title.
	Title source.Span
}

// CitationSpans returns the parts of a citation of a principle or a core principle. They are
// all empty for other references.
func (r *Reference) CitationSpans() CitationSpans {
	m := r.Mention
	if m == nil || (r.Kind != ToPrinciple && r.Kind != ToCore) {
		return CitationSpans{}
	}
	spans := CitationSpans{Number: m.Span}
	if m.Principle > 0 {
		slash := m.Start + len(m.Path)
		afterNumber := strings.TrimLeft(m.Text[len(m.Path)+len("/P"):], "0123456789")
		spans.Domain = m.Block.Prose.Span(m.Start, slash)
		spans.Number = m.Block.Prose.Span(slash+1, m.End-len(afterNumber))
	} else if r.scope != nil {
		spans.Domain = r.scope.span
	}
	if title := r.statedTitle(); title != nil {
		spans.Title = title.Span
	}
	return spans
}

// DomainName returns the name that a citation gives to its domain, spelled like a folder:
// "machine-learning" for "Machine Learning P2". It is "" if the citation has no name of its own.
func (r *Reference) DomainName() string {
	if r.scope == nil {
		return ""
	}
	return r.scope.name
}

// statedTitle returns the title after the number of a citation, even with a typo, or nil.
func (r *Reference) statedTitle() *CitedTitle {
	if r.Mention.Kind == parse.PathMention {
		return spanTitle(r.Mention)
	}
	if r.Mention.EndsSentence() {
		return nil
	}
	return r.CitedTitle()
}
