package corpus

import (
	"cmp"
	"strings"
	"unicode"
)

// lettersOf returns the lowercase letters and digits of a name, so "Set Up" matches "set-up".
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

// withoutNumber is like lettersOf, but drops a leading number, as in "01-setup" or "2. Setup".
func withoutNumber(name string) string {
	letters := lettersOf(name)
	return cmp.Or(strings.TrimLeft(letters, "0123456789"), letters)
}

// letterSet maps the letters of names to an anchor or "".
type letterSet struct {
	known    map[string]string
	byLength map[int][]string
}

func newLetterSet() letterSet { return letterSet{map[string]string{}, map[int][]string{}} }

// longestName limits the length of a name, so that long lines aren't stored.
const longestName = 200

// add stores a new name both with and without its leading number.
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

// misspelled reports whether a name is a typo of one in the set. Many short names are similar, so
// for them only missing or extra letters count.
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
