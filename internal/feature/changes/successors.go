package changes

import (
	"strings"

	"atelier/internal/base/fuzzy"
	"atelier/internal/base/plaintext"
	"atelier/internal/corpus"
)

// Successors maps the principles of an old revision to the same principles in a new one, whatever their names are now.
// It is stricter than a diff, which may show a replaced rule as a reworded one. So it leaves out a principle if its
// title and its text both changed much.
func Successors(before, after *corpus.Corpus) map[*corpus.Principle]*corpus.Principle {
	c := &comparison{Diff: &Diff{Old: before, New: after}, documents: matchDocuments(before, after)}
	successors := c.matchPrinciples().now
	for old, now := range successors {
		if !isSameRule(old, now) {
			delete(successors, old)
		}
	}
	return successors
}

func isSameRule(old, now *corpus.Principle) bool {
	was := old.Document.StatementText(old.Definition)
	is := now.Document.StatementText(now.Definition)
	if strings.EqualFold(plaintext.OneLine(old.Title), plaintext.OneLine(now.Title)) || (was != "" && was == is) {
		return true
	}
	similarity := fuzzy.CountWords(old.Title + " " + was).Similarity(fuzzy.CountWords(now.Title + " " + is))
	return similarity >= nearlySame || (similarity >= alike && qualifiedID(old) == qualifiedID(now))
}
