package rules

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

// report is the finding of one citation with a wrong title.
func (b *titleBook) report(w *wrongTitle) *diag.Diagnostic {
	id, from := b.id(w.of.Number), w.ref.From
	cited := id
	if b.domain != nil && from.Domain != b.domain {
		cited = b.domain.Short + " " + id
	}
	written, right := inQuotes(w.Text), w.of.quoted
	d := diag.At(from.File, w.Span, cited+" "+w.Text).Say("%s is called %s here, but its title is %s", cited, written, right).
		Help("use the title from the heading").See(b.file, w.of.TitleSpan, cited+" is defined here")
	d.Fix = b.retitle(w)
	const borrowed = "%s is the title of %s, not %s; %[3]s is %s"
	switch elsewhere := b.principles[w.Text]; {
	case w.other != nil:
		other := b.id(w.other.Number)
		d.Say(borrowed, written, other, cited, right).Help("correct either the number or the title").
			See(b.file, w.other.TitleSpan, other+" is defined here").Suggest("cite "+other+", which has this title", w.ref.Mention.Span, other)
	case elsewhere != nil:
		d.Say(borrowed, written, elsewhere.Name(), cited, right).Help("cite “%s” instead, or correct the title", elsewhere.Name())
	case len(w.of.same) > 1:
		d.Help("%s and %s have the same title; give them different titles first", b.id(w.of.same[0].Number), b.id(w.of.same[1].Number))
		d.Fix = nil
	}
	return d
}

// retitle returns the fix that copies the heading's title, or nil if the wrong title
// contains markup. The fix is safe for a typo.
func (b *titleBook) retitle(w *wrongTitle) *diag.Fix {
	const longest = 300 // limits the memory for fixes of a hostile title
	if len(w.of.Title) > longest {
		return nil
	}
	edit, written := titleEdit(w)
	replaced := edit.File.Slice(edit.Span)
	if words(replaced) != words(written) {
		return nil
	}
	return &diag.Fix{
		Title: "change it to " + w.of.quoted, Edits: []diag.Edit{edit},
		Safe: corpus.NearTitle(w.Text, w.of.Title) && !goesOn(w.ref.Mention.Block.Prose, w.Claim) &&
			!strings.ContainsFunc(replaced, func(r rune) bool { return !unicode.IsLetter(r) }), // one word has a typo
	}
}

// words puts a text on one line and removes its quote markers.
func words(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || r == '>' }), " ")
}

// titleEdit replaces only the part of a title that differs, so that a wrapped title keeps
// its line breaks. It also returns the replaced text.
func titleEdit(w *wrongTitle) (e diag.Edit, replaced string) {
	written, right := w.Text, w.of.Title
	head := 0
	for head < len(written) && head < len(right) && written[head] == right[head] {
		head++
	}
	for head > 0 && (head < len(written) && !utf8.RuneStart(written[head]) || head < len(right) && !utf8.RuneStart(right[head])) {
		head--
	}
	tail := 0
	for tail < len(written)-head && tail < len(right)-head && written[len(written)-1-tail] == right[len(right)-1-tail] {
		tail++
	}
	for tail > 0 && !utf8.RuneStart(written[len(written)-tail]) {
		tail--
	}
	if head+tail == len(written) && head > 0 {
		// Text inserted at the end of a code span or of emphasis would come
		// after its mark.
		_, n := utf8.DecodeLastRuneInString(written[:head])
		head -= n
	}
	text := right[head : len(right)-tail]
	if !w.ref.Mention.InCode {
		text = parse.Escape(text)
	}
	span := w.ref.Mention.Block.Prose.Span(w.Start+head, w.Start+len(written)-tail)
	return diag.Edit{File: w.ref.From.File, Span: span, Text: text}, written[head : len(written)-tail]
}

// skipHeader reports whether a citation is in a header that derives from the wrong
// document. Its numbers and titles can't be compared with this domain.
func skipHeader(ref *corpus.Reference) bool {
	h := ref.From.Header
	if ref.Role != corpus.InHeader || h == nil || h.Base == nil || ref.From.Domain == nil {
		return false
	}
	base := ref.From.Reference(h.Base)
	return base == nil || base.Target != ref.From.Domain.First
}
