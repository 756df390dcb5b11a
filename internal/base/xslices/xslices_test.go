package xslices

import (
	"strings"
	"testing"
)

func TestBetween(t *testing.T) {
	words := []string{"a", "be", "do", "cat"}
	length := func(word string) int { return len(word) }
	for _, c := range []struct {
		start, end int
		want       string
	}{
		{0, 9, "a be do cat"},
		{2, 3, "be do"},
		{2, 2, ""},
		{3, 1, ""},
	} {
		if got := strings.Join(Between(words, c.start, c.end, length), " "); got != c.want {
			t.Errorf("from %d to %d: got %q, want %q", c.start, c.end, got, c.want)
		}
	}
}
