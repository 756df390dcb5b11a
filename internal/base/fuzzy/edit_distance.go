package fuzzy

import (
	"unicode"
	"unicode/utf8"
)

// maxCompared limits the runes between the first and the last difference, because time is quadratic in them.
const maxCompared = 300

// EditDistance returns the case-insensitive Levenshtein distance in runes. A result above bound may
// not be exact. If the first and the last difference are over 300 runes apart, the result is bound+1.
func EditDistance(a, b string, bound int) int {
	if more := utf8.RuneCountInString(a) - utf8.RuneCountInString(b); more > bound || -more > bound {
		return bound + 1
	}
	ra := appendLower(make([]rune, 0, 64), a)
	rb := appendLower(make([]rune, 0, 64), b)
	// Skip the common prefix and suffix, which are often long in paths.
	for len(ra) > 0 && len(rb) > 0 && ra[0] == rb[0] {
		ra = ra[1:]
		rb = rb[1:]
	}
	for len(ra) > 0 && len(rb) > 0 && ra[len(ra)-1] == rb[len(rb)-1] {
		ra = ra[:len(ra)-1]
		rb = rb[:len(rb)-1]
	}
	if min(len(ra), len(rb)) > maxCompared {
		return bound + 1
	}
	row := make([]int, 0, 64)
	for j := range len(rb) + 1 {
		row = append(row, j)
	}
	for i, ca := range ra {
		previous := row[0]
		row[0] = i + 1
		least := row[0]
		for j, cb := range rb {
			cost := previous
			if ca != cb {
				cost++
			}
			previous = row[j+1]
			row[j+1] = min(cost, row[j]+1, previous+1)
			least = min(least, row[j+1])
		}
		if least > bound {
			return bound + 1
		}
	}
	return row[len(rb)]
}

func appendLower(runes []rune, text string) []rune {
	for _, r := range text {
		runes = append(runes, unicode.ToLower(r))
	}
	return runes
}
