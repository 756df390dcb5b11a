package corpus

import (
	"cmp"
	"strings"
	"unicode"
)

// lettersOf are the letters and digits of a name, in lower case: those of "Getting Started"
// and "getting-started" are the same.
func lettersOf(name string) string {
	return keepLower(name, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) })
}

// keepLower returns the characters of text for which keep is true, in lowercase.
func keepLower(text string, keep func(rune) bool) string {
	return strings.Map(func(r rune) rune {
		if !keep(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}

// withoutNumber are the letters of a name without the number that it starts with, which
// only sorts files and headings: "01-setup", "2. Setup".
func withoutNumber(name string) string {
	letters := lettersOf(name)
	return cmp.Or(strings.TrimLeft(letters, "0123456789"), letters)
}

// letterSet are names by their letters, each with an anchor or "".
type letterSet struct {
	known    map[string]string
	byLength map[int][]string
}

func newLetterSet() letterSet { return letterSet{map[string]string{}, map[int][]string{}} }

// longestName is the number of letters that a name has at most. The lines of a document are
// longer.
const longestName = 200

// add takes in a name that is new, as it is and without the number that it starts with.
func (s letterSet) add(name, anchor string) {
	for _, letters := range []string{lettersOf(name), withoutNumber(name)} {
		if _, known := s.known[letters]; !known && letters != "" && len(letters) <= longestName {
			s.known[letters] = anchor
			s.byLength[len(letters)] = append(s.byLength[len(letters)], letters)
		}
	}
}

func (s letterSet) has(name string) bool {
	_, known := s.known[lettersOf(name)]
	return known
}

// misspelled reports whether a name is nearly one of the set. Most short names are two
// letters apart, so only missing and added letters count there.
func (s letterSet) misspelled(name string, left *guesses) bool {
	const shortest, short, typo = 5, 8, 2
	letters := lettersOf(name)
	if len(letters) < shortest {
		return false
	}
	for length := len(letters) - typo; length <= len(letters)+typo; length++ {
		if length == len(letters) && length < short {
			continue
		}
		for _, known := range s.byLength[length] {
			if *left == 0 {
				return false
			}
			if left.distance(known, letters, typo) <= typo && SameNumbers(known, letters) {
				return true
			}
		}
	}
	return false
}
