// Package review turns the violations and anti-patterns of a corpus into review items:
// what a reviewer looks for in a change, with the breached principles and the source. It
// writes checklists and records who accepted which item.
package review

import (
	"fmt"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// A Kind says what an item was made from.
type Kind string

// The kinds of items.
const (
	Violation   Kind = "violation"
	AntiPattern Kind = "anti-pattern"
	Duty        Kind = "duty"
)

// An Item is one line of a checklist.
type Item struct {
	// ID is made from the domain, the primary principle and the first words of the violation
	// ("messaging/P6/unbounded-prefetch"), or kept from a sign-off. In that case, Alias is the id
	// that it would have otherwise.
	ID, Alias string
	Kind      Kind
	Domain    *corpus.Domain
	Document  *corpus.Document
	// Principles are the primary breaches, Secondary those that follow.
	Principles, Secondary []*corpus.Principle
	// Text is the violation, the summary of the anti-pattern, or the sentence
	// of the duty, with its lines joined.
	Text string
	// AntiPattern is the id of the anti-pattern that the item is, or "".
	AntiPattern string
	// Sources are the places that list the item.
	Sources []Source
	// Remark describes how these places differ.
	Remark string
	// Evidence is why the item matters for a change; nil without a diff.
	Evidence *Evidence

	stem string // what identifies the item within its principle
	// words are the text for lists, without the id of the anti-pattern.
	words []part
}

// Question asks for the item in the words of the corpus. If a change follows the rules,
// the answer is yes.
func (i *Item) Question() string {
	asked := "Does the change avoid this mistake: "
	if i.Kind == Duty {
		asked = "Does the change follow this rule: "
	}
	return asked + strings.TrimRight(i.Text, ".!?") + "?"
}

// A Source is a place in a document.
type Source struct {
	Path string
	Line int
}

// String returns "path#line".
func (s Source) String() string { return fmt.Sprintf("%s#%d", s.Path, s.Line) }

// Items returns the violations and anti-patterns of a corpus, in the order of domains,
// documents, and rows. Equal rows of a domain share one item, and so do an anti-pattern and
// the rows that name it. An accepted item has the id of its sign-off.
func Items(c *corpus.Corpus) []*Item {
	var items []*Item
	byKey := map[string]*Item{}
	for _, d := range c.Domains {
		for _, doc := range d.Documents {
			for _, v := range doc.StatedViolations() {
				if item := newItem(c, d, v); byKey[item.key()] == nil {
					byKey[item.key()] = item
					items = append(items, item)
				} else {
					byKey[item.key()].merge(item)
				}
			}
		}
	}
	for _, a := range c.AntiPatterns {
		item := fromAntiPattern(a)
		if item == nil {
			continue
		}
		if row := byKey[item.key()]; row != nil {
			row.Kind = AntiPattern
			row.Sources = append(row.Sources, item.Sources...)
			continue
		}
		byKey[item.key()] = item
		items = append(items, item)
	}
	Arrange(c, items)
	identify(c, items)
	return items
}

// Arrange sorts items by domain, and keeps their order within a domain.
func Arrange(c *corpus.Corpus, items []*Item) []*Item {
	place := map[*corpus.Domain]int{}
	for i, d := range c.Domains {
		place[d] = i - len(c.Domains) // documents outside the domains come last
	}
	slices.SortStableFunc(items, func(a, b *Item) int { return place[a.Domain] - place[b.Domain] })
	return items
}

// key is equal for rows that name the same anti-pattern, or have the same text before the parenthesis.
func (i *Item) key() string {
	if i.AntiPattern != "" {
		return i.Domain.Path + "\x00id\x00" + i.AntiPattern
	}
	return i.Domain.Path + "\x00" + leading(i.Text)
}

// leading returns a violation's text before its parenthesis, without regard to case
// and spaces.
func leading(text string) string {
	if i := strings.Index(text, " ("); i > 0 {
		text = text[:i]
	}
	return strings.ToLower(source.OneLine(text))
}

func newItem(c *corpus.Corpus, d *corpus.Domain, v *corpus.Violation) *Item {
	primary, secondary := v.Breaches()
	item := &Item{
		Kind: Violation, Domain: d, Document: v.Document, Principles: primary, Secondary: secondary, Text: source.OneLine(v.Text),
		Sources: []Source{{v.Document.Path, v.Document.File.Line(v.Span.Start)}},
	}
	item.stem = leading(item.Text)
	item.words = split(v.Text, v.Code, 0)
	if item.AntiPattern = c.AntiPatternOf(v); item.AntiPattern != "" {
		item.stem = strings.TrimPrefix(item.AntiPattern, d.Short+"-")
		item.words = unlabeled(item.words, item.AntiPattern)
	}
	return item
}

// merge adds the sources and principles of an equal row, and a remark if the rows differ.
func (i *Item) merge(other *Item) {
	if !slices.Equal(other.Principles, i.Principles) || !slices.Equal(other.Secondary, i.Secondary) {
		i.remark(fmt.Sprintf("%s breaches %s", other.Sources[0], breaches(other)))
	}
	if source.OneLine(other.Text) != source.OneLine(i.Text) {
		i.remark(fmt.Sprintf("%s says “%s”", other.Sources[0], other.Text))
	}
	i.Sources = append(i.Sources, other.Sources...)
	for _, p := range other.Principles {
		if !slices.Contains(i.Principles, p) {
			i.Principles = append(i.Principles, p)
		}
	}
	i.Secondary = slices.DeleteFunc(append(i.Secondary, other.Secondary...), func(p *corpus.Principle) bool { return slices.Contains(i.Principles, p) })
	i.Secondary = unique(i.Secondary)
}

// fromRegister reports whether a source is in a register outside the domain.
func (i *Item) fromRegister(path string) bool {
	return !slices.ContainsFunc(i.Domain.Documents, func(d *corpus.Document) bool { return d.Path == path })
}

func unique[T comparable](list []T) []T {
	var out []T
	seen := map[T]bool{}
	for _, element := range list {
		if !seen[element] {
			out, seen[element] = append(out, element), true
		}
	}
	return out
}

func (i *Item) remark(text string) {
	if i.Remark != "" {
		text = i.Remark + "; " + text
	}
	i.Remark = text
}

// breaches returns an item's principles for people: "P5, P6 and then P3".
func breaches(i *Item) string {
	text := strings.Join(ids(i.Principles), ", ")
	if text == "" {
		text = "no principle"
	}
	if len(i.Secondary) > 0 {
		text += " and then " + strings.Join(ids(i.Secondary), ", ")
	}
	return text
}

func ids(principles []*corpus.Principle) []string {
	out := make([]string, len(principles))
	for i, p := range principles {
		out[i] = p.ID()
	}
	return out
}

// fromAntiPattern returns the item of a registered anti-pattern, or nil if its domain is unknown.
func fromAntiPattern(a *corpus.AntiPattern) *Item {
	if a.Domain == nil {
		return nil
	}
	item := &Item{
		Kind: AntiPattern, Domain: a.Domain, Document: a.Document, Text: source.OneLine(a.Summary), AntiPattern: a.ID,
		Principles: targets(a.Breaches), Secondary: targets(a.Compounds),
		Sources: []Source{{a.Document.Path, a.Document.File.Line(a.Row.Span.Start)}},
		stem:    strings.TrimPrefix(a.ID, a.Domain.Short+"-"),
	}
	if a.Home != nil && a.Home.Target != nil {
		item.Document = a.Home.Target
	}
	if cell := a.Row.Cell("summary"); cell != nil {
		item.words = partsOf(cell.Prose, 0, len(cell.Prose.Text))
	}
	return item
}

func targets(refs []*corpus.Reference) []*corpus.Principle {
	var out []*corpus.Principle
	for _, ref := range refs {
		if ref.Principle != nil {
			out = append(out, ref.Principle)
		}
	}
	return unique(out)
}

// slugWords is how many words of a violation its id contains.
const slugWords = 6

// identify sets the id of each item. If ids collide, all of them get the name of their document,
// so that the order of documents doesn't matter. If they still collide, they get all their
// words. An accepted item keeps the id of its sign-off.
func identify(c *corpus.Corpus, items []*Item) {
	for _, i := range items {
		i.ID = i.prefix() + slug(i.stem, slugWords)
	}
	apart(items, func(i *Item) string { return i.ID + "@" + base(i.Document.Path) })
	apart(items, func(i *Item) string { return i.prefix() + slug(i.stem, len(i.stem)) + "@" + base(i.Document.Path) })
	seen := map[string]int{}
	for _, i := range items {
		if seen[i.ID]++; seen[i.ID] > 1 {
			i.ID = fmt.Sprintf("%s-%d", i.ID, seen[i.ID])
		}
	}
	if signoffs, err := SignoffsOf(c); err == nil { // else review/malformed-signoffs says what is wrong
		signoffs.adopt(c, items)
	}
}

// apart renames the items that share their id.
func apart(items []*Item, rename func(*Item) string) {
	count := map[string]int{}
	for _, i := range items {
		count[i.ID]++
	}
	shared := slices.DeleteFunc(slices.Clone(items), func(i *Item) bool { return count[i.ID] < 2 })
	for _, i := range shared {
		i.ID = rename(i)
	}
}

func base(path string) string {
	return strings.TrimSuffix(path[strings.LastIndexByte(path, '/')+1:], ".md")
}

// prefix returns the part of an id before its words.
func (i *Item) prefix() string {
	principle := "-"
	if len(i.Principles) > 0 {
		principle = i.Principles[0].ID()
		if d := i.Principles[0].Domain; d != i.Domain {
			principle = d.Short + "-" + principle
		}
	}
	prefix := i.Domain.Name + "/" + principle + "/"
	if i.Kind == Duty {
		prefix += "duty-"
	}
	return prefix
}

// trailing are words that are dropped from the end of an id.
var trailing = strings.Fields("after and apart as at before but by for from if in into no not is of on only or over than to until when where while whose with without")

// slug joins the first words of a text for an id. It skips articles and relative pronouns,
// because edits often add or remove them.
func slug(text string, most int) string {
	out := make([]string, 0, min(most, 16))
	for word := range strings.FieldsSeq(text) {
		switch word {
		case "a", "an", "the", "that", "which":
			continue
		}
		if word = strings.Trim(parse.Slug(word), "-_"); word == "" {
			continue
		}
		if out = append(out, word); len(out) == most {
			break
		}
	}
	for len(out) > 2 && slices.Contains(trailing, out[len(out)-1]) {
		out = out[:len(out)-1]
	}
	if len(out) == 0 {
		return "item"
	}
	return strings.Join(out, "-")
}
