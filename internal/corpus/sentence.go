package corpus

import (
	"strings"

	"atelier/internal/parse"
)

// longestSentence is how far, in bytes, a sentence is followed on either side of
// a mention: a block of a hundred thousand mentions without a full stop must not
// be quoted a hundred thousand times.
const longestSentence = 2000

// wordStart is the first start of a word at or after an offset, which may lie
// outside of the text.
func wordStart(text string, at int) int {
	if at <= 0 {
		return 0
	}
	_, rest, _ := strings.Cut(text[min(at, len(text)):], " ")
	return len(text) - len(rest)
}

// Sentence is the sentence that a mention is in, for backlinks and the phase index.
func (c *Corpus) Sentence(m *parse.Mention) string {
	text, s := m.Block.Prose.Text, m.Block.Prose.Sentence(m.Start)
	start := max(s.Start, wordStart(text, m.Start-longestSentence))
	end := max(m.End, min(s.End, wordStart(text, m.End+longestSentence)))
	return strings.TrimSpace(text[start:end])
}
