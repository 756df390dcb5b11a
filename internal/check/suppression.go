package check

import (
	"math"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// suppressionIndex indexes suppression comments by document and rule, because there can be many.
type suppressionIndex map[suppressionKey][]suppressedRange

type suppressionKey struct {
	document *corpus.Document
	rule     string
}

// A suppressedRange is the range that a comment silences. In a sorted list, last is the greatest end so far.
type suppressedRange struct {
	*parse.Ignore
	start, last int
}

// of returns the first comment that silences a finding, or nil. The comment must have a reason.
func (s suppressionIndex) of(c *corpus.Corpus, d *diag.Diagnostic) *parse.Ignore {
	doc := c.Document(d.File.Path)
	if doc == nil || doc.File != d.File {
		return nil
	}
	key := suppressionKey{doc, d.Rule}
	reaches, known := s[key]
	if !known {
		reaches = reachesOf(doc, d.Rule)
		s[key] = reaches
	}
	return commentAt(reaches, d.Span.Start)
}

// Ignored returns a function that reports whether a comment silences a rule at an offset of a document.
func Ignored(d *corpus.Document, rule string) func(offset int) bool {
	reaches := reachesOf(d, rule)
	return func(offset int) bool { return commentAt(reaches, offset) != nil }
}

// commentAt returns the first comment whose range has an offset, or nil.
func commentAt(reaches []suppressedRange, offset int) *parse.Ignore {
	i, _ := slices.BinarySearchFunc(reaches, offset, func(r suppressedRange, at int) int { return r.last - at })
	if i < len(reaches) && reaches[i].start <= offset {
		return reaches[i].Ignore
	}
	return nil
}

func reachesOf(doc *corpus.Document, rule string) []suppressedRange {
	var out []suppressedRange
	for _, ig := range doc.Ignores {
		switch {
		case ig.Rule != rule || ig.Reason == "":
		case ig.Whole:
			out = append(out, suppressedRange{ig, 0, math.MaxInt})
		case ig.Target.Len() > 0:
			out = append(out, suppressedRange{ig, ig.Target.Start, ig.Target.End})
		}
	}
	slices.SortStableFunc(out, func(a, b suppressedRange) int { return a.start - b.start })
	for i := 1; i < len(out); i++ {
		out[i].last = max(out[i].last, out[i-1].last)
	}
	return out
}
