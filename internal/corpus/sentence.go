package corpus

import (
	"strings"

	"atelier/internal/parse"
)

// SentenceRange is where in the text of its block the sentence of a mention
// starts and ends; of a very long one the part around the mention.
func SentenceRange(m *parse.Mention) (start, end int) {
	text := m.Block.Prose.Text
	s := m.Block.Prose.Sentence(m.Start)
	return max(s.Start, wordStart(text, m.Start-longestSentence)), max(m.End, min(s.End, wordStart(text, m.End+longestSentence)))
}

// longestSentence is how far, in bytes, a sentence is followed on either side of a mention. A
// block of a hundred thousand mentions without a full stop must not be quoted a hundred
// thousand times.
const longestSentence = 2000

// wordStart is the first start of a word at or after an offset, which may lie
// outside of the text.
func wordStart(text string, at int) int {
	if at <= 0 {
		return 0
	}
	if at >= len(text) {
		return len(text)
	}
	if i := strings.IndexByte(text[at:], ' '); i >= 0 {
		return at + i + 1
	}
	return len(text)
}

// Sentence is the sentence that a mention is in, for backlinks and the phase index.
func (c *Corpus) Sentence(m *parse.Mention) string {
	start, end := SentenceRange(m)
	return strings.TrimSpace(m.Block.Prose.Text[start:end])
}
