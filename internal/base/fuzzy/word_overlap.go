// Package fuzzy finds similar strings.
package fuzzy

import (
	"cmp"
	"slices"
	"strings"

	"atelier/internal/base/xslices"
)

// Words returns the words of a text in lowercase, without surrounding punctuation.
func Words(text string) []string {
	words := strings.Fields(strings.ToLower(text))
	for i, word := range words {
		words[i] = strings.Trim(word, ".,;:!?()\"“”`*_|")
	}
	return words
}

// WordCounts says how often a text has each word.
type WordCounts struct {
	words map[string]int
	size  int
}

// CountWords counts the words of a text.
func CountWords(text string) WordCounts {
	b := WordCounts{words: map[string]int{}}
	for _, word := range Words(text) {
		b.words[word]++
		b.size++
	}
	return b
}

// CountEach returns the word counts of each item in a list.
func CountEach[T any](things []T, text func(T) string) []WordCounts {
	return xslices.Map(things, func(thing T) WordCounts { return CountWords(text(thing)) })
}

// Similarity returns the share of words that two texts have in common, from 0 to 1. It is the
// Sørensen–Dice coefficient.
func (b WordCounts) Similarity(other WordCounts) float64 {
	if b.size+other.size == 0 {
		return 0
	}
	common := 0
	for word, n := range b.words {
		common += min(n, other.words[word])
	}
	return 2 * float64(common) / float64(b.size+other.size)
}

// A Pair contains the indexes of two matching items.
type Pair struct {
	Before, After int
	similarity    float64
}

// maxPairs limits the comparisons in [MatchSimilar], which would otherwise be quadratic.
const maxPairs = 1 << 16

// MatchSimilar pairs the items of two lists of length n and m, best matches first. Each item is
// used at most once, and pairs that score below least are dropped. In long lists, only items at
// similar positions are compared.
func MatchSimilar(n, m int, least float64, similarity func(before, after int) float64) []Pair {
	var pairs []Pair
	for i := range n {
		from, to := candidates(i, n, m)
		for j := from; j < to; j++ {
			if l := similarity(i, j); l >= least {
				pairs = append(pairs, Pair{i, j, l})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b Pair) int { return cmp.Compare(b.similarity, a.similarity) })
	befores := map[int]bool{}
	afters := map[int]bool{}
	return slices.DeleteFunc(pairs, func(p Pair) bool {
		if befores[p.Before] || afters[p.After] {
			return true
		}
		befores[p.Before] = true
		afters[p.After] = true
		return false
	})
}

// candidates returns the range of the second list to compare with item i of the first.
func candidates(i, n, m int) (from, to int) {
	if n*m <= maxPairs {
		return 0, m
	}
	width := min(m, max(1, maxPairs/n))
	from = min(max(0, i*m/n-width/2), m-width)
	return from, from + width
}
