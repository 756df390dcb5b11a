package changes

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/textdiff"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// Agents read an adopted document as a whole. So a changed word outside its rules matters as much as one inside.

// An excerpt is a paragraph, a heading, a table row, a code block, or a line of the front matter.
type excerpt struct {
	span source.Span
	text string
}

// compareTextAroundRules reports the excerpts of adopted documents that changed, and that no other change shows.
func (c *comparison) compareTextAroundRules() {
	explainedBefore, explainedAfter := c.explained()
	text := func(p *excerpt) string { return p.text }
	for old, now := range c.documents.now {
		if len(old.Selected) == 0 || len(now.Selected) == 0 || old.File.Text == now.File.Text {
			continue
		}
		m := newMatch(excerpts(old), excerpts(now)).by(text)
		m.removed = outsideRules(old, m.removed, explainedBefore[old.Path])
		m.added = outsideRules(now, m.added, explainedAfter[now.Path])
		m.byWords(text, alike, nil)
		for before, after := range m.now {
			c.compareExcerpt(old, now, before, after)
		}
		for _, before := range m.removed {
			c.compareExcerpt(old, now, before, nil)
		}
		for _, after := range m.added {
			c.compareExcerpt(old, now, nil, after)
		}
	}
}

// compareContexts reports the adopted rules that moved below another heading or introduction, such as from "Avoid" to
// "Do". It skips the rules whose heading was only reworded, because the diff shows that once.
func (c *comparison) compareContexts() {
	contexts := func(revision *corpus.Corpus) map[string]bool {
		all := map[string]bool{}
		for _, p := range selectedRules(revision) {
			all[p.Context()] = true
		}
		return all
	}
	existed := contexts(c.Old)
	exists := contexts(c.New)
	for old, now := range c.principles.now {
		was := old.Context()
		is := now.Context()
		if was != is && (exists[was] || existed[is]) {
			c.changed(Changed, target{Principle: old}, target{Principle: now}, under(was), under(is))
		}
	}
}

func under(context string) string { return "under " + cmp.Or(context, "no heading") }

// compareExcerpt reports an excerpt as reworded. One that was added or removed is nil on the other side.
func (c *comparison) compareExcerpt(old, now *corpus.Document, before, after *excerpt) {
	sideOf := func(d *corpus.Document, p, other *excerpt, otherDocument *corpus.Document) *Side {
		if p == nil {
			return &Side{Path: d.Path, Line: min(otherDocument.File.Line(other.span.Start), d.File.Lines())}
		}
		return side(d, p.span, p.text)
	}
	was := sideOf(old, before, after, now)
	is := sideOf(now, after, before, old)
	if !c.same(was.Text, is.Text) {
		words := textdiff.Words(was.Text, is.Text)
		c.add(&Change{Kind: Document, Action: Reworded, Name: now.Path, Before: was, After: is, Words: words})
	}
}

// excerpts returns the text of a document outside its generated blocks, in no particular order.
func excerpts(d *corpus.Document) (all []*excerpt) {
	add := func(span source.Span, text string) {
		text = plaintext.OneLine(text)
		if text != "" {
			all = append(all, &excerpt{span, text})
		}
	}
	for line := 2; line < d.File.Line(d.Front.Span.End-1); line++ {
		add(d.File.LineSpan(line), d.File.Slice(d.File.LineSpan(line)))
	}
	prose := func(b *parse.Block) string { return b.Prose.Text }
	for _, b := range slices.Concat(d.Blocks, d.HTMLBlocks) {
		switch row := b.TableRow(); {
		case b.Generated:
		case row == nil:
			add(b.Span, prose(b))
		case b.Column == 0:
			add(row.Span, strings.Join(xslices.Map(row.Cells, prose), " | "))
		}
	}
	for _, f := range d.Fences {
		add(f.Span, f.Text)
	}
	return all
}

// outsideRules returns the excerpts that overlap neither a rule nor one of the explained spans.
func outsideRules(d *corpus.Document, list []*excerpt, explained []source.Span) []*excerpt {
	covered := xslices.Filter(explained, func(s source.Span) bool { return s.Len() > 0 })
	for _, p := range d.Selected {
		covered = append(covered, p.TitleSpan, p.Statement)
	}
	slices.SortFunc(covered, func(a, b source.Span) int { return cmp.Compare(a.Start, b.Start) })
	for i := 1; i < len(covered); i++ { // so that the ends are sorted too
		covered[i].End = max(covered[i].End, covered[i-1].End)
	}
	return xslices.Filter(list, func(p *excerpt) bool {
		i := sort.Search(len(covered), func(i int) bool { return covered[i].End > p.span.Start })
		return i == len(covered) || covered[i].Start >= p.span.End
	})
}
