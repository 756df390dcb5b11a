package parse

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strings"
	"unicode"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
)

// A coding agent reads the source of a document, but people read its page. So text that only the source has can
// instruct an agent without anybody noticing. Text counts as hidden if GitHub, atelier's site, or a browser hides it.

// emptyComment hides nothing. It is Markdown's way to separate a list from the code block below it.
const emptyComment = "<!-- -->"

// WithoutHiddenText returns the source without the text that readers don't see: comments, unused definitions, hidden
// elements, tooltips and other attributes, surplus table cells, and invisible characters. Code stays as it is.
// [Document.UnseenTexts] lists what it keeps although a page may not show it.
//
// It is an error if the extent of hidden text is unclear, because a guess could leak it or drop visible text.
func (d *Document) WithoutHiddenText(keepDirectives bool) (string, error) {
	// Removing text can hide more, such as a footnote that only a hidden element cited.
	const maxRounds = 8
	for range maxRounds {
		if d.body < 0 {
			return "", fmt.Errorf("%s can't be read as Markdown; run atelier check to see why", d.File.Path)
		}
		cuts, err := findHidden(d, keepDirectives)
		if err != nil {
			return "", err
		}
		if len(cuts) > 0 {
			d, err = d.without(cuts)
			if err != nil {
				return "", err
			}
			continue
		}
		// These go last, because without them, a hidden line could become a part of a code block.
		text := withoutInvisible(d.File.Text)
		if text == d.File.Text {
			return text, nil
		}
		d = Bytes(d.File.Path, []byte(text))
	}
	return "", fmt.Errorf("%s has hidden text in more than %d layers; remove it", d.File.Path, maxRounds)
}

// An UnseenText is a part of the source that a page doesn't show to everyone, but that has a purpose.
type UnseenText struct {
	Line int
	Text string
}

var threeWords = regexp.MustCompile(`\pL\PL+\pL+\PL+\pL`)

// UnseenTexts returns atelier's directives, the alt texts of images, the titles of code blocks, the long labels of
// links, and the placeholders of several words, which GitHub takes for tags. They are in the order of the text.
func (d *Document) UnseenTexts() []UnseenText {
	var texts []UnseenText
	add := func(at int, text string) {
		texts = append(texts, UnseenText{d.File.Line(at), plaintext.OneLine(text)})
	}
	for _, span := range d.directiveSpans() {
		add(span.Start, d.File.Slice(span))
	}
	for _, l := range d.Links {
		if written := d.File.Slice(l.Whole); strings.HasPrefix(written, "![") && !strings.HasPrefix(written, "![]") {
			add(l.Whole.Start, "alt text: "+written[len("!["):closingBracket(written, len("!"))])
		}
		followsText := l.Definition != nil && strings.HasSuffix(d.File.Text[:l.Span.Start], "][")
		if followsText && threeWords.MatchString(l.Label) {
			add(l.Whole.Start, "label of a link: "+l.Label)
		}
	}
	for _, t := range d.RawHTML {
		if t.Policy == Unknown && len(t.Attributes) > 0 {
			add(t.Span.Start, d.File.Slice(t.Span))
		} else if alt := t.Attributes["alt"]; alt != "" {
			add(t.Span.Start, "alt text: "+alt)
		}
	}
	for _, f := range d.Fences {
		if title := FenceTitle(d.File.Slice(f.Info)); title != "" {
			add(f.Info.Start, "title of a code block: "+title)
		}
	}
	slices.SortStableFunc(texts, func(a, b UnseenText) int { return a.Line - b.Line })
	return texts
}

// directiveSpans returns the comments that are instructions for atelier.
func (d *Document) directiveSpans() (spans []source.Span) {
	for _, ignore := range d.Ignores {
		spans = append(spans, ignore.Span)
	}
	for _, marker := range d.Markers {
		spans = append(spans, marker.Span)
	}
	return spans
}

// A cut removes a span of the source.
type cut struct {
	source.Span
	// with takes its place.
	with string
	// exact means that the spaces and line breaks around it stay.
	exact bool
	// isBlock means that it starts a block of Markdown, so it separates the text above it from the text below.
	isBlock bool
}

// mergeCuts sorts cuts, and joins those that overlap.
func mergeCuts(cuts []cut) (merged []cut) {
	slices.SortStableFunc(cuts, func(a, b cut) int { return cmp.Or(a.Start-b.Start, b.End-a.End) })
	for _, c := range cuts {
		if last := len(merged) - 1; last >= 0 && c.Start < merged[last].End {
			merged[last].End = max(merged[last].End, c.End)
		} else {
			merged = append(merged, c)
		}
	}
	return merged
}

// without returns the document after some merged cuts. If the blocks around them would run together, so that code
// becomes prose or prose becomes front matter, it leaves empty comments in their places.
func (d *Document) without(cuts []cut) (*Document, error) {
	for _, separator := range []string{"", emptyComment} {
		after := Bytes(d.File.Path, applyCuts(d.File, cuts, separator))
		sameStart := (d.Front.Span.End == 0) == (after.Front.Span.End == 0)
		if after.body < 0 || (sameStart && d.keepsCode(cuts, after)) {
			return after, nil
		}
	}
	return nil, fmt.Errorf("%s has hidden text that can't be removed without changing a code block; remove it",
		d.File.Path)
}

// keepsCode reports whether a later version of the document has all code blocks that the cuts don't touch.
func (d *Document) keepsCode(cuts []cut, after *Document) bool {
	rest := after.Fences
	for _, f := range d.Fences {
		i := sort.Search(len(cuts), func(i int) bool { return cuts[i].End > f.Span.Start })
		if i < len(cuts) && cuts[i].Start < f.Span.End {
			continue
		}
		found := slices.IndexFunc(rest, func(other *Fence) bool { return other.Text == f.Text })
		if found < 0 {
			return false
		}
		rest = rest[found+1:]
	}
	return true
}

// margin has the characters that can precede a block on its line, apart from list markers.
const margin = " \t>"

// applyCuts returns a text after merged cuts. A block that fills its lines is replaced by the separator. If that is
// empty, the lines disappear.
func applyCuts(file *source.File, cuts []cut, separator string) []byte {
	const maxMargin = 4 * maxDepth // bytes
	text := file.Text
	var out []byte
	at := 0
	for _, c := range cuts {
		out = append(out, text[at:max(at, c.Start)]...)
		at = max(at, c.End)
		if c.exact || c.with != "" {
			out = append(out, c.with...)
			continue
		}
		window := max(0, len(out)-maxMargin)
		beforeMargin := out[:window+len(bytes.TrimRight(out[window:], margin))]
		startsLine := len(beforeMargin) == 0 || bytes.HasSuffix(beforeMargin, []byte("\n"))
		next := skip(text, at, " \t")
		endsLine := next == len(text) || text[next] == '\n'
		switch {
		case c.isBlock && startsLine && endsLine && separator != "":
			out = append(out, separator...)
		case startsLine && endsLine:
			at = min(next+len("\n"), len(text))
			blankAbove := len(beforeMargin) == 0 || bytes.HasSuffix(beforeMargin, []byte("\n\n"))
			blankBelow := at == len(text) || text[at] == '\n'
			if c.isBlock && !blankAbove && !blankBelow {
				out = append(bytes.TrimRight(out, " \t"), '\n')
				continue
			}
			out = beforeMargin
			if blankAbove && at == len(text) {
				out = bytes.TrimSuffix(out, []byte("\n"))
			} else if blankAbove && blankBelow {
				at += len("\n")
			}
		case endsLine:
			out = bytes.TrimRight(out, " \t")
		case c.isBlock, !startsLine && bytes.HasSuffix(out, []byte(" ")):
			at = next
		}
	}
	return append(out, text[at:]...)
}

var (
	// invisibleRun matches characters without a glyph. Its group is one of the three flags that Unicode spells with
	// tag characters.
	invisibleRun = regexp.MustCompile(`(\x{1F3F4}\x{E0067}\x{E0062}` +
		`(?:\x{E0065}\x{E006E}\x{E0067}|\x{E0073}\x{E0063}\x{E0074}|\x{E0077}\x{E006C}\x{E0073})\x{E007F})|` +
		`[\p{Cf}\x00-\x08\x0B-\x1F\x7F-\x9F\x{034F}\x{115F}\x{1160}\x{17B4}\x{17B5}\x{180B}-\x{180F}\x{3164}` +
		`\x{FE00}-\x{FE0F}\x{FFA0}\x{E0000}-\x{E0FFF}]+`)
	// directionMarks only say on which side a neutral character belongs. Unlike overrides, they can't reverse words.
	directionMarks = []rune{'\u200E', '\u200F', '\u061C'}
)

// withoutInvisible removes the characters that can spell or reorder text. Emoji and many scripts need one or two
// joiners or selectors in a row, so those stay.
func withoutInvisible(text string) string {
	const longestNeeded = 2
	isUnsafe := func(r rune) bool { return plaintext.IsUnsafe(r) && !slices.Contains(directionMarks, r) }
	return invisibleRun.ReplaceAllStringFunc(text, func(run string) string {
		runes := []rune(run)
		isFlag := unicode.IsSymbol(runes[0])
		if isFlag || (len(runes) <= longestNeeded && !slices.ContainsFunc(runes, isUnsafe)) {
			return run
		}
		return ""
	})
}
