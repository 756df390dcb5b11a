package parse

import (
	"sort"

	"atelier/internal/base/plaintext"
)

// An introduction applies to the items and rows from an offset on, up to the next introduction.
type introduction struct {
	start int
	lead  Lead
}

// introductions are sorted by offset.
type introductions []introduction

// introductions returns the paragraphs that a list or a table follows. Each heading adds an empty one.
func (d *Document) introductions() introductions {
	var found introductions
	var paragraph *Block
	for _, b := range d.Blocks {
		switch {
		case b.Kind == HeadingBlock:
			found = append(found, introduction{start: b.Span.Start})
			paragraph = nil
		case b.Item == nil && b.Kind == ParagraphBlock:
			isText := plaintext.HasAlphanumeric(b.Prose.Text) && !d.isDecoration(b)
			// A quotation after the introduction, or inside the list, is a remark.
			if isText && (b.Quote == 0 || isUnfinished(b.Prose.Text)) {
				paragraph = b
			}
		case paragraph != nil:
			found = append(found, introduction{paragraph.Span.End, d.asIntroduction(paragraph)})
			paragraph = nil
		}
	}
	return found
}

// asIntroduction returns a paragraph, or its last sentence if it is very long.
func (d *Document) asIntroduction(b *Block) Lead {
	const maxLength = 1000 // bytes, because some formats repeat it for each item
	text := b.Prose.Text
	words := Range{0, len(text)}
	if sentences := b.Prose.Sentences(); len(sentences) > 1 && len(text) > maxLength {
		words = sentences[len(sentences)-1]
	}
	if words.End-words.Start > maxLength {
		shortened := plaintext.Shorten(text[words.Start:words.End], maxLength)
		return Lead{Text: shortened, Markdown: Escape(shortened), Span: b.Span}
	}
	return d.leadIn(b, words, b.Span)
}

// at returns the introduction of the item or row at an offset, or the zero value.
func (list introductions) at(offset int) Lead {
	i := sort.Search(len(list), func(i int) bool { return list[i].start > offset })
	if i == 0 {
		return Lead{}
	}
	return list[i-1].lead
}
