package parse

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"atelier/internal/base/source"
)

// Slug returns GitHub's anchor for a heading. It lowercases the text, turns spaces into hyphens,
// and removes punctuation other than hyphens and connectors such as "_". Unlike GitHub, it reads only
// the first 500 bytes, because thousands of pages may link to one heading.
func Slug(text string) string {
	text = text[:min(len(text), 500)]
	var b strings.Builder
	b.Grow(len(text))
	for _, r := range text {
		switch {
		case 'a' <= r && r <= 'z', '0' <= r && r <= '9', r == '_':
			b.WriteByte(byte(r))
		case 'A' <= r && r <= 'Z':
			b.WriteByte(byte(r - 'A' + 'a'))
		case r == ' ' || r == '-':
			b.WriteByte('-')
		case r < utf8.RuneSelf: // punctuation
		case r == 'İ': // the only letter whose lowercase form has two code points
			b.WriteString("i\u0307")
		case unicode.In(r, unicode.L, unicode.M, unicode.Nd, unicode.Nl, unicode.Pc, unicode.Other_Alphabetic):
			b.WriteRune(unicode.ToLower(r))
		}
	}
	return b.String()
}

// Anchors are the ids of one page. The checker and the site share them, so a fragment that
// passes the check works on the page.
type Anchors struct {
	// Repeats is set if a heading's id was already taken.
	Repeats bool

	ids    []string
	places []source.Span
	sorted []int32 // indexes of ids, by their lowercase form and then by the id itself

	// taken has the last number that was appended to each id. It is nil after the parse.
	taken map[string]int
}

// heading returns a new id for a heading: its slug, with "-1", "-2", and so on if that is
// taken. If nothing is left of the text, as in "## $?", the slug is "section".
func (a *Anchors) heading(text string, at source.Span) string {
	slug := cmp.Or(Slug(text), "section")
	id := slug
	for a.isTaken(id) {
		a.Repeats = true
		a.taken[slug]++
		id = slug + "-" + strconv.Itoa(a.taken[slug])
	}
	a.add(id, at)
	return id
}

func (a *Anchors) isTaken(id string) bool {
	_, taken := a.taken[id]
	return taken
}

// add records an id, unless it is empty or taken.
func (a *Anchors) add(id string, at source.Span) {
	if id == "" || a.isTaken(id) {
		return
	}
	a.taken[id] = 0
	a.ids = append(a.ids, id)
	a.places = append(a.places, at)
}

// finish makes the ids ready for searching.
func (a *Anchors) finish() {
	a.taken = nil
	a.sorted = make([]int32, len(a.ids))
	for i := range a.sorted {
		a.sorted[i] = int32(i)
	}
	slices.SortFunc(a.sorted, func(i, j int32) int { return a.compare(i, a.ids[j]) })
}

func (a *Anchors) compare(i int32, id string) int {
	if a.ids[i] == id {
		return 0
	}
	return cmp.Or(a.compareFold(i, id), strings.Compare(a.ids[i], id))
}

// compareFold compares ids without regard to case. It stops at the first difference,
// because ids can be very long.
func (a *Anchors) compareFold(i int32, id string) int {
	for _, own := range a.ids[i] {
		other, size := utf8.DecodeRuneInString(id)
		if size == 0 {
			return 1
		}
		if own != other && unicode.ToLower(own) != unicode.ToLower(other) {
			return cmp.Compare(unicode.ToLower(own), unicode.ToLower(other))
		}
		id = id[size:]
	}
	return -len(id)
}

// Lookup returns the location of an id.
func (a *Anchors) Lookup(id string) (source.Span, bool) {
	if i, found := slices.BinarySearchFunc(a.sorted, id, a.compare); found {
		return a.places[a.sorted[i]], true
	}
	return source.Span{}, false
}

// Fold returns an id that differs from the given one only in case, or "".
func (a *Anchors) Fold(id string) string {
	if i, found := slices.BinarySearchFunc(a.sorted, id, a.compareFold); found {
		return a.ids[a.sorted[i]]
	}
	return ""
}

// All returns the ids in the order of the page.
func (a *Anchors) All() []string { return a.ids }
