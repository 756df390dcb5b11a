package rules

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/source"
)

// coreList formats the numbers of cores: "C1, C2".
func coreList(numbers []int) string { return strings.Join(corpus.CoreIDs(numbers), ", ") }

// folded returns a text in lowercase with single spaces, for comparisons.
func folded(text string) string { return strings.ToLower(source.OneLine(text)) }

// inQuotes quotes a text for a message. It cuts a long text at the end of a word.
func inQuotes(text string) string {
	const longest = 80 // characters
	text = source.OneLine(text)
	if utf8.RuneCountInString(text) > longest {
		text = string([]rune(text)[:longest])
		if i := strings.LastIndexByte(text, ' '); i > 0 {
			text = text[:i]
		}
		text += " …"
	}
	return "“" + text + "”"
}

// changeTo is the title of a fix that replaces a text.
func changeTo(text string) string { return "change it to “" + text + "”" }

// orNearest returns "; did you mean “X”?" with the closest candidate, or "". A very short
// name is close to too many candidates.
func orNearest(name string, candidates []string) string {
	const shortest = 4
	if near := check.Nearest(name, candidates); near != "" && len(name) >= shortest {
		return fmt.Sprintf("; did you mean “%s”?", near)
	}
	return ""
}
