package check

import (
	"testing"

	"atelier/internal/corpus"
)

func TestCachedValuesOfOneTypeStayApart(t *testing.T) {
	calls := 0
	count := func(*corpus.Corpus) int { calls++; return calls }
	first, second := NewShared(count), NewShared(count)
	p := &Pass{runner: &runner{}}
	if got := [3]int{first.Get(p), second.Get(p), first.Get(p)}; got != [3]int{1, 2, 1} {
		t.Errorf("the shared values are %v", got)
	}
	path := NewPerDocument(func(_ *Pass, d *corpus.Document) string { return d.Path })
	if got := path.Get(p, &corpus.Document{Path: "a"}) + path.Get(p, &corpus.Document{Path: "b"}); got != "ab" {
		t.Errorf("the values of two documents are %q", got)
	}
}
