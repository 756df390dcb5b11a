package review

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// Explain returns the text of an item, its place, and the statement of its first principle.
func (i *Item) Explain() string {
	text := fmt.Sprintf("%s\n%s:%d\n", source.Wrap(i.ID+" — "+i.Text, 0, ""), i.Sources[0].Path, i.Sources[0].Line)
	for _, p := range i.Principles[:min(1, len(i.Principles))] {
		text += fmt.Sprintf("\nBreaches %s — %s\n  %s\n", p.Name(), p.Title, source.Wrap(p.Domain.First.StatementText(p.Definition), 2, "  "))
	}
	return text
}

// About lists the principles and items whose texts mention a phrase, or returns "".
func About(c *corpus.Corpus, items []*Item, phrase string) string {
	mention, err := regexp.Compile(`(?i)(^|\W)` + regexp.QuoteMeta(phrase) + `(s|es|ed|ing)?($|\W)`)
	if err != nil || !source.Says(phrase) {
		return ""
	}
	mentions := func(text string) bool {
		return strings.Contains(strings.ToLower(text), strings.ToLower(phrase)) && mention.MatchString(text) // the first test is faster
	}
	var principles []*corpus.Principle
	weight := map[*corpus.Principle]int{}
	for _, doc := range c.Documents {
		for _, b := range doc.Blocks {
			if doc.Domain != nil && mentions(b.Prose.Text) {
				for _, p := range principlesAround(doc, b, parse.Range{}) {
					principles = append(principles, p)
					weight[p]++
				}
			}
		}
	}
	principles = unique(principles)
	slices.SortStableFunc(principles, func(a, b *corpus.Principle) int { return weight[b] - weight[a] })
	found := source.Filter(items, func(i *Item) bool { return mentions(i.Text + " " + i.AntiPattern) })
	if len(principles) > 0 { // items often describe the same thing in other words
		found = append(found, source.Filter(items, func(i *Item) bool { return slices.Contains(i.Principles, principles[0]) })...)
	}
	return firstOf("Principles", source.Map(principles, func(p *corpus.Principle) string { return p.Name() + ": " + p.Title })) +
		firstOf("Review items", source.Map(unique(found), func(i *Item) string { return i.ID + ": " + i.Text }))
}

// firstOf returns the first entries of a list below a heading, or "".
func firstOf(heading string, entries []string) string {
	if len(entries) == 0 {
		return ""
	}
	shown := source.Map(entries[:min(len(entries), 8)], func(text string) string { return source.Wrap(text, 2, "    ") })
	return fmt.Sprintf("%s (%d of %d)\n  %s\n", heading, len(shown), len(entries), strings.Join(shown, "\n  "))
}
