package parse

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
)

// emptyComment is Markdown's way to separate two blocks, such as a list and the code block below it.
const emptyComment = "<!-- -->"

// CleanText returns the source for a copy that coding agents read: without invisible characters, and without the
// comments that [Document.WithoutComments] removes. HTML tags stay, because atelier can't tell what a style hides.
//
// It is an error if the copy would show other words than the document.
func (d *Document) CleanText() (string, error) {
	if d.body < 0 {
		return "", fmt.Errorf("%s can't be read as Markdown; run atelier check to see why", d.File.Path)
	}
	comments := d.removableComments()
	removed := d.without(comments, source.Span{End: len(d.File.Text)})
	// Without a comment between them, two blocks can run together.
	emptied := d.replaced(xslices.Map(comments, func(span source.Span) replacement {
		span.End = span.Start + len(strings.TrimRight(d.File.Slice(span), "\n"))
		return replacement{span, emptyComment}
	}))
	for _, text := range []string{removed, emptied} {
		text = withoutInvisible(text)
		if text == d.File.Text || Bytes(d.File.Path, []byte(text)).shownLetters() == d.shownLetters() {
			return text, nil
		}
	}
	return "", fmt.Errorf("%s has a comment or an invisible character that changes the text around it; remove it",
		d.File.Path)
}

// removableComments leaves out the comments that links need: "[top]: #" if it is used.
func (d *Document) removableComments() []source.Span {
	kept := map[source.Span]bool{}
	for _, l := range d.Links {
		if l.Definition != nil {
			kept[l.Definition.lines] = true
		}
	}
	return xslices.Filter(d.comments, func(span source.Span) bool { return !kept[span] })
}

// shownLetters returns the letters and digits of the prose, the HTML, and the code, with a line for each of the three.
func (d *Document) shownLetters() string {
	letters := func(texts []string) string {
		return strings.Map(func(r rune) rune {
			if alnum(r) {
				return r
			}
			return -1
		}, invisibleRun.ReplaceAllString(strings.Join(texts, ""), "")) + "\n"
	}
	return letters(xslices.Map(d.Blocks, func(b *Block) string { return b.Prose.Text })) +
		letters(xslices.Map(d.HTMLTexts, func(t HTMLText) string { return t.Text })) +
		letters(xslices.Map(d.Fences, func(f *Fence) string { return f.Text }))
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
