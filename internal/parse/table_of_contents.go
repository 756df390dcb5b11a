package parse

import (
	"strings"
	"unicode"
)

// IsContentsEntry reports whether a block has nothing but links within the repository, like an entry of a table of
// contents. Numbers and punctuation don't count.
func (b *Block) IsContentsEntry() bool {
	text := b.Prose.Text
	at := 0
	for _, link := range b.Prose.Links() {
		if !isLocal(link) || strings.ContainsFunc(text[at:max(at, link.Start)], unicode.IsLetter) {
			return false
		}
		at = max(at, link.End)
	}
	return at > 0 && !strings.ContainsFunc(text[at:], unicode.IsLetter)
}

func isLocal(link Inline) bool {
	return link.Link != nil && !strings.Contains(link.Link.Destination, "//")
}

// contentsSections returns the sections that are a table of contents, without their subsections. The heading
// "Contents" counts only with an item that starts with a link, because it may also be about the contents of something.
func (d *Document) contentsSections() map[*Section]bool {
	hasEntry := map[*Section]bool{}
	for _, b := range d.Blocks {
		if links := b.Prose.Links(); b.Item != nil && len(links) > 0 && links[0].Start == 0 && isLocal(links[0]) {
			hasEntry[b.Section] = true
		}
	}
	found := map[*Section]bool{}
	for _, s := range d.Sections {
		switch strings.ToLower(strings.TrimFunc(s.Text, func(r rune) bool { return !unicode.IsLetter(r) })) {
		case "table of contents", "table of content", "toc":
			found[s] = true
		case "contents", "content", "index":
			found[s] = hasEntry[s]
		}
	}
	return found
}
