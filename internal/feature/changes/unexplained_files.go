package changes

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// AddFiles ends the diff with those of the changed files that it doesn't mention yet. Use it for files
// other than documents, whose content a corpus doesn't have. The paths are relative to the root.
func (d *Diff) AddFiles(paths []string) {
	mentioned := map[string]bool{}
	for _, c := range d.Changes {
		for _, s := range []*Side{c.Before, c.After} {
			if s != nil {
				mentioned[s.Path] = true
			}
		}
	}
	for _, name := range paths {
		if !mentioned[name] {
			mentioned[name] = true
			d.Changes = append(d.Changes, fileChange(name, name))
		}
	}
	slices.SortStableFunc(d.Changes, compareChanges)
}

func fileChange(before, after string) *Change {
	return &Change{
		Kind:   File,
		Action: Changed,
		Name:   after,
		Before: &Side{Path: before, Line: 1},
		After:  &Side{Path: after, Line: 1},
	}
}

// explained returns the spans that the changes so far account for in each revision, by path.
func (c *comparison) explained() (before, after map[string][]source.Span) {
	before = map[string][]source.Span{}
	after = map[string][]source.Span{}
	for _, change := range c.Changes {
		if change.Kind == Reference {
			continue // the words around it may have changed too
		}
		if s := change.Before; s != nil {
			before[s.Path] = append(before[s.Path], s.explained)
		}
		if s := change.After; s != nil {
			after[s.Path] = append(after[s.Path], s.explained)
		}
	}
	return before, after
}

// compareRemainingText reports the documents that also differ outside the lines of the changes so far. So a
// reworded violation can't hide that the advice above it was reversed.
func (c *comparison) compareRemainingText() {
	explainedBefore, explainedAfter := c.explained()
	for old, now := range c.documents.now {
		if old.File.Text == now.File.Text {
			continue
		}
		before := remainingText(old, explainedBefore[old.Path])
		after := remainingText(now, explainedAfter[now.Path])
		// A document with problems may be too expensive to render.
		mayRender := len(old.Problems) == 0 && len(now.Problems) == 0
		sameContent := mayRender && (parse.SameContent(before, after) || parse.SameContent(c.rename(before), after))
		if !sameContent {
			c.add(fileChange(old.Path, now.Path))
		}
	}
}

var htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)

// remainingText returns a document without its generated blocks and the lines of some spans. It ends with all
// HTML comments, because no other change shows them.
func remainingText(d *corpus.Document, explained []source.Span) string {
	for _, g := range d.Generated {
		explained = append(explained, g.Span)
	}
	slices.SortFunc(explained, func(a, b source.Span) int { return a.Start - b.Start })
	file := d.File
	var b strings.Builder
	at := 0
	for _, span := range explained {
		if span.Len() == 0 {
			continue
		}
		start := file.LineSpan(file.Line(span.Start)).Start
		end := file.LineSpan(file.Line(span.End-1)).End + len("\n")
		b.WriteString(file.Text[at:max(at, start)])
		at = min(max(at, end), len(file.Text))
	}
	b.WriteString(file.Text[at:])
	return b.String() + "\n\n" + strings.Join(htmlComment.FindAllString(file.Text, -1), "\n")
}
