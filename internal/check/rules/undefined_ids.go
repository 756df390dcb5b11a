package rules

import (
	"cmp"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// inBrokenLink reports whether an id is in the text of a broken link.
func inBrokenLink(ref *corpus.Reference) bool {
	if ref.Mention.Block == nil {
		return false
	}
	in, ok := ref.Mention.Block.Prose.InLink(ref.Mention.Start)
	if !ok || in.Link == nil {
		return false
	}
	link := ref.From.LinkReference(in.Link)
	return link != nil && link.Status == corpus.Dangling
}

// placeFor returns the entry with the next lower number than an id, or else the first entry.
func placeFor(c *corpus.Corpus, id string) *corpus.Entry {
	m := parse.ID(id)
	var first, before *corpus.Entry
	for _, r := range c.Registers {
		for _, e := range r.Entries {
			if e.Mention.Prefix != m.Prefix {
				continue
			}
			first = cmp.Or(first, e)
			if e.Mention.Number < m.Number && (before == nil || e.Mention.Number > before.Mention.Number) {
				before = e
			}
		}
	}
	return cmp.Or(before, first)
}
