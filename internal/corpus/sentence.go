package corpus

import (
	"strings"

	"atelier/internal/parse"
)

// longestSentence limits the bytes quoted on each side of a mention, to avoid quadratic output.
const longestSentence = 2000

// wordStart returns the start of the next word after an offset, clamped to the text.
func wordStart(text string, at int) int {
	if at <= 0 {
		return 0
	}
	_, rest, _ := strings.Cut(text[min(at, len(text)):], " ")
	return len(text) - len(rest)
}

// Sentence returns the sentence around a mention, shortened if it is very long.
func (c *Corpus) Sentence(m *parse.Mention) string {
	text, s := m.Block.Prose.Text, m.Block.Prose.Sentence(m.Start)
	start := max(s.Start, wordStart(text, m.Start-longestSentence))
	end := max(m.End, min(s.End, wordStart(text, m.End+longestSentence)))
	return strings.TrimSpace(text[start:end])
}
