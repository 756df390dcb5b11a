package parse

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/plaintext"
)

// The forms of written ids.
const (
	// distinctID can't be an ordinary word or number, so it needs no punctuation after it.
	distinctID = `[A-Z][A-Z0-9]*(?:[-_][A-Z0-9]+)*[-_]\d+(?:\.\d+)*` + // SEC-001, REQ_4
		`|[A-Z][A-Za-z]*(?:\.[A-Za-z]+)*\d*(?:\.\d+)+` + // SL.con.1
		`|\d+(?:\.\d+)+` // 1.2.3
	// shortID is only an id if something sets it apart: "S3. Title" has one, but "S3 buckets are private" doesn't.
	shortID = `[A-Z]+\d+|\d+|[IVX]+`
	wordID  = `[A-Z][A-Z0-9]*(?:-[A-Z0-9]+)+` // C-DEBUG
	anyID   = distinctID + `|` + shortID
)

var (
	leadingID = regexp.MustCompile(`^(?:\[(` + anyID + `)\][.:]?|(` + distinctID + `)[.:)]?|(` + shortID +
		`)(?:[.:)]| [—–-]))(?: +(?:[—–-] +)?|$)`)
	onlyID          = regexp.MustCompile(`^\[?(` + anyID + `|` + wordID + `)\]?[.:)]?$`)
	trailingID      = regexp.MustCompile(` *\((` + wordID + `)\)[.:]?$`)
	trailingAnchor  = regexp.MustCompile(` *\{:? *#([^\s{}]+) *\}$`)
	requirementWord = regexp.MustCompile(`^DO\b|\b(?:MUST|SHALL|REQUIRED|SHOULD|MAY)\b`)
)

// readTitle returns a candidate with the written id and the title of a block. If firstSentence is set,
// the title ends there.
//
// For example, "✅ 1.2 Use TLS. It is fast." has the id "1.2" and the first sentence "Use TLS".
func readTitle(b *Block, firstSentence bool) *Candidate {
	c := &Candidate{}
	p := b.Prose
	first := len(p.Text) - len(strings.TrimLeftFunc(p.Text, isDecoration))
	title := Range{first, len(p.Text)}
	if at := trailingAnchor.FindStringSubmatchIndex(p.Text[first:]); at != nil {
		c.ExplicitAnchor = p.Text[first+at[2] : first+at[3]]
		title.End = first + at[0]
	}
	c.cutLeadingID(p, &title)
	c.HasRequirement = p.hasRequirement(title)
	c.StartsBold = slices.ContainsFunc(p.Inlines, func(in Inline) bool {
		return in.Kind == StrongText && in.Start <= title.Start && in.End > first
	})
	c.cutTrailingID(p, &title)
	if firstSentence {
		title.End = max(title.Start, min(title.End, p.Sentence(title.Start).End))
		c.cutTrailingID(p, &title)
	}
	c.Title = plaintext.OneLine(p.withoutEmojiCodes(title))
	c.TitleSpan = p.Span(title.Start, title.End)
	c.TitleCode = p.codeInTitle(title)
	if firstSentence {
		afterCode := 0
		for _, code := range c.TitleCode {
			afterCode = code.End
		}
		c.Title = c.Title[:afterCode] + strings.TrimRight(c.Title[afterCode:], ".:;, ")
	}
	return c
}

// codeInTitle returns the code spans of a range, as ranges of the title that is made from it.
func (p *Prose) codeInTitle(title Range) []Range {
	const maxSpans = 20 // each one reads the text before it again
	var spans []Range
	for _, code := range p.code[:min(len(p.code), maxSpans)] {
		text := plaintext.OneLine(p.Text[code.Start:code.End])
		if code.Start < title.Start || code.End > title.End || text == "" {
			continue
		}
		before := plaintext.OneLine(p.withoutEmojiCodes(Range{title.Start, code.End}))
		if strings.HasSuffix(before, text) {
			spans = append(spans, Range{len(before) - len(text), len(before)})
		}
	}
	return spans
}

// isDecoration reports whether a character is a space or a part of an emoji.
func isDecoration(r rune) bool {
	return unicode.IsSpace(r) || unicode.In(r, unicode.So, unicode.Variation_Selector, unicode.Cf)
}

func (c *Candidate) setID(p *Prose, start, end int) {
	c.ID = p.Text[start:end]
	c.HasID = true
	c.NumberSpan = p.Span(start, end)
}

// cutLeadingID reads the id at the start of a title. Bold text or a link sets a short id apart, as punctuation does.
func (c *Candidate) cutLeadingID(p *Prose, title *Range) {
	text := p.Text[title.Start:title.End]
	if at := leadingID.FindStringSubmatchIndex(text); at != nil {
		c.setID(p, title.Start+max(at[2], at[4], at[6]), title.Start+max(at[3], at[5], at[7]))
		title.Start += at[1]
		return
	}
	word, rest, _ := strings.Cut(text, " ")
	isSetApart := slices.ContainsFunc(p.Inlines, func(in Inline) bool {
		isMarked := in.Kind == StrongText || in.Kind == LinkText
		return isMarked && in.Start == title.Start && in.End == title.Start+len(word)
	})
	if at := onlyID.FindStringSubmatchIndex(word); at != nil && isSetApart {
		c.setID(p, title.Start+at[2], title.Start+at[3])
		title.Start = title.End - len(strings.TrimLeft(rest, " —–-"))
	}
}

func (c *Candidate) cutTrailingID(p *Prose, title *Range) {
	at := trailingID.FindStringSubmatchIndex(p.Text[title.Start:title.End])
	if at != nil && !c.HasID {
		c.setID(p, title.Start+at[2], title.Start+at[3])
		title.End = title.Start + at[0]
	}
}

// hasRequirement reports whether a range has a requirement word outside of code.
func (p *Prose) hasRequirement(within Range) bool {
	words := requirementWord.FindAllStringIndex(p.Text[within.Start:within.End], -1)
	return slices.ContainsFunc(words, func(at []int) bool {
		_, inCode := p.InCode(within.Start + at[0])
		return !inCode
	})
}

// withoutEmojiCodes returns a range of the text without the emoji that the source writes as codes.
func (p *Prose) withoutEmojiCodes(within Range) string {
	var b strings.Builder
	for i, r := range p.Text[within.Start:within.End] {
		if !isDecoration(r) || unicode.IsSpace(r) {
			b.WriteRune(r)
		} else if piece := p.find(int32(within.Start + i)); piece.length == piece.sourceLength {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// readRowTitle reads the first two cells of a row. It also returns the cell in which the title ends.
//
// For example, "| 1.2 | Use TLS. It is fast. |" has the title "Use TLS",
// and "| Ports | Use 443 |" has "Ports: Use 443".
func readRowTitle(row *Row) (*Candidate, *Block) {
	first := row.Cells[0]
	c := readTitle(first, true)
	if len(row.Cells) == 1 {
		return c, first
	}
	second := readTitle(row.Cells[1], true)
	c.HasRequirement = c.HasRequirement || second.HasRequirement
	if at := onlyID.FindStringSubmatchIndex(first.Prose.Text); at != nil {
		c.setID(first.Prose, at[2], at[3])
		c.Title = ""
		c.TitleCode = nil
	}
	switch {
	case c.Title == "":
		c.TitleSpan = second.TitleSpan
	case second.Title == "" || len(first.Prose.Sentences()) > 1 || strings.HasSuffix(first.Prose.Text, "."):
		return c, first
	default:
		c.Title += ": "
		c.TitleSpan.End = second.TitleSpan.End
	}
	for _, code := range second.TitleCode {
		c.TitleCode = append(c.TitleCode, Range{len(c.Title) + code.Start, len(c.Title) + code.End})
	}
	c.Title += second.Title
	return c, row.Cells[1]
}

// HeadingNames returns the plain text of a heading with and without its id.
func (s *Section) HeadingNames() []string {
	p := s.Block.Prose
	return []string{plaintext.OneLine(p.withoutEmojiCodes(Range{0, len(p.Text)})), readTitle(s.Block, false).Title}
}
