package search

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf16"
)

// A Kind is the type of a unit.
type Kind string

// The kinds of units, with the letters that the shards use.
const (
	Document    Kind = "d" // a page and the text before its first heading
	Section     Kind = "s"
	Principle   Kind = "p"
	Core        Kind = "c"
	Violation   Kind = "v"
	AntiPattern Kind = "a"
	Entry       Kind = "i" // an id of a register
)

// A Page is a document that contains units.
type Page struct {
	// URL is relative to the site's root.
	URL string
	// Place is the title of the page's domain, or "".
	Title, Place string
}

// A Unit is a possible search result.
type Unit struct {
	Kind Kind
	// Address is relative to the unit's page, such as "", "#fragment", or "p4.html".
	Address string
	// Label is the title of the result, and Excerpt is the start of its text. Note is the strip of a principle or
	// the domain of an anti-pattern.
	Label, Excerpt, Note string
	// These fields are searched. Headings has the enclosing headings, and Body includes code.
	IDs                   []string
	Title, Headings, Body string
}

// The weights of the fields, and BM25's constants in thousandths.
const (
	weightID, weightTitle, weightHeadings = 12000, 6000, 3000
	saturation                            = 1200 // k1
	lengthShare                           = 750  // b, for the length of the body
)

// A grade records the best field that contains a term. Common grades come first and get shorter codes.
type grade uint8

const (
	bodyOnce grade = iota
	bodyOften
	headingsGrade
	titleGrade
	idGrade
	grades
)

// gradeFrequency has the weighted term frequency of each grade, before length normalization.
var gradeFrequency = [grades]int{1000, 2500, weightHeadings, weightTitle, weightID}

// lengthClasses are upper bounds for the length of a body, in thousandths of the average length.
var lengthClasses = [...]int{250, 500, 750, 1000, 1400, 2000, 3000, 5000}

// impact returns the BM25F impact of a grade for a length class, as a percentage of the term's weight.
func impact(g grade, length int) int {
	tf := gradeFrequency[g]
	if g <= bodyOften {
		tf = tf * 1000 / (1000 - lengthShare + lengthShare*lengthClasses[length]/1000)
	}
	return 100 * tf / (saturation + tf)
}

// A posting records that a unit contains a term. It has the unit's number and three bits for the grade.
type posting uint32

func newPosting(unit int, g grade) posting { return posting(unit)<<3 | posting(g) }

func (p posting) unit() int    { return int(p >> 3) }
func (p posting) grade() grade { return grade(p & 7) }

// An is the part of a unit that the index keeps.
type indexed struct {
	line       string // in its shard
	page, rank int
	length     int // the number of terms in its body
	titleParts int // the number of different parts of the words in its title
}

// An Index collects units and encodes them for the client.
type Index struct {
	pages []Page
	units []indexed
	// terms are sorted by UTF-16 code units, as the client compares them.
	terms    []string
	postings map[string]*[]posting
	synonyms map[string][]string
	finished sync.Once
}

// New returns an empty index. Synonyms are other names for words, in addition to the built-in ones.
func New(synonyms map[string][]string) *Index {
	return &Index{postings: map[string]*[]posting{}, synonyms: synonyms}
}

// Add adds a page with its units. The index copies the strings that it keeps.
func (x *Index) Add(p Page, units []*Unit) {
	for _, u := range units {
		length := x.addTerms(u.Body, bodyOnce)
		x.addTerms(u.Headings, headingsGrade)
		x.addTerms(u.Title, titleGrade)
		for _, id := range u.IDs {
			for word := range words(id) {
				x.addTerm(word, idGrade) // only the whole id, not its parts
			}
		}
		x.units = append(x.units, indexed{unitLine(u), len(x.pages), u.Kind.Rank(), length, countParts(u.Title)})
	}
	x.pages = append(x.pages, Page{p.URL, strings.Clone(p.Title), strings.Clone(p.Place)})
}

// addTerms adds the terms of a text to the next unit, and returns their number.
func (x *Index) addTerms(text string, g grade) (n int) {
	for term := range Terms(text) {
		x.addTerm(term, g)
		n++
	}
	return n
}

// addTerm adds a term to the next unit. If the unit has the term already, the later grade counts.
func (x *Index) addTerm(term string, g grade) {
	list, unit := x.postings[term], len(x.units)
	switch {
	case list == nil:
		x.postings[strings.Clone(term)] = &[]posting{newPosting(unit, g)}
	case (*list)[len(*list)-1].unit() != unit:
		*list = append(*list, newPosting(unit, g))
	default:
		(*list)[len(*list)-1] = newPosting(unit, max(g, bodyOften))
	}
}

// finish sorts the units by rank. The client uses this order to recognize rows, and it also saves bits.
func (x *Index) finish() {
	units, place := make([]indexed, 0, len(x.units)), make([]int, len(x.units))
	for rank := range ranks {
		for i, u := range x.units {
			if u.rank == rank {
				place[i], units = len(units), append(units, u)
			}
		}
	}
	x.units = units
	for term, list := range x.postings {
		if foundByParts(term, *list) {
			continue
		}
		x.terms = append(x.terms, term)
		var byRank [ranks][]posting // each stays sorted
		for _, p := range *list {
			unit := place[p.unit()]
			rank := units[unit].rank
			byRank[rank] = append(byRank[rank], newPosting(unit, p.grade()))
		}
		*list = slices.Concat(byRank[:]...)
	}
	slices.SortFunc(x.terms, compareUTF16)
}

// averageLength returns the average number of terms in the body of a unit, at least 1.
func (x *Index) averageLength() int {
	total := 0
	for _, u := range x.units {
		total += u.length
	}
	return max(1, total/max(1, len(x.units)))
}

// rows returns the position of the first unit that is a table row.
func (x *Index) rows() int {
	n := slices.IndexFunc(x.units, func(u indexed) bool { return u.rank == Violation.Rank() })
	if n < 0 {
		return len(x.units)
	}
	return n
}

const ranks = 3

// Rank orders the kinds: prose first, then anti-patterns, then other table rows.
func (k Kind) Rank() int {
	switch k {
	case Violation, Entry:
		return 2
	case AntiPattern:
		return 1
	}
	return 0
}

// countParts returns the number of different word parts in a text.
func countParts(text string) int {
	var all []string
	for word := range words(text) {
		all = append(all, Parts(word)...)
	}
	slices.Sort(all)
	return len(slices.Compact(all))
}

func lengthClass(length, average int) int {
	for i, most := range lengthClasses {
		if 1000*length <= most*average {
			return i
		}
	}
	return len(lengthClasses) - 1
}

// foundByParts reports whether a term is a compound that occurs only in the bodies of one or two units. Such
// words would be a quarter of all terms, and queries find them by their parts.
func foundByParts(term string, ps []posting) bool {
	return len(ps) <= 2 && onlyInBody(ps) && !isCode(term) && len(Parts(term)) > 1
}

// weight returns the inverse document frequency of a term that occurs in n units.
func weight(all, n int) int { return 1 + quarterLog2(all, n) }

// spells reports whether to offer a term as a correction. It must have only letters, and be common or in a
// title.
func (x *Index) spells(term string) bool {
	if len(term) < 4 || !letters(term) {
		return false
	}
	ps := *x.postings[term]
	return len(ps) >= 8 || slices.ContainsFunc(ps, func(p posting) bool { return p.grade() >= titleGrade })
}

func letters(word string) bool {
	return strings.IndexFunc(word, func(r rune) bool { return !unicode.IsLetter(r) }) < 0
}

// quarterLog2 returns 4·log2(n/d) rounded down, for n ≥ d ≥ 1. It uses integers, because floating-point
// logarithms differ between machines.
func quarterLog2(n, d int) int {
	x := uint64(n) << 32 / uint64(d)
	whole := bits.Len64(x) - 33
	x >>= whole // between 1 and 2, with 32 fractional bits
	out := whole
	for range 2 {
		x = (x >> 2) * (x >> 2) >> 28
		out <<= 1
		if x >= 2<<32 {
			x >>= 1
			out++
		}
	}
	return out
}

// compareUTF16 compares strings as JavaScript does.
func compareUTF16(a, b string) int {
	for i := range min(len(a), len(b)) {
		if a[i] >= 0x80 || b[i] >= 0x80 {
			return slices.Compare(utf16.Encode([]rune(a)), utf16.Encode([]rune(b)))
		}
	}
	return cmp.Compare(a, b)
}

func onlyInBody(ps []posting) bool {
	return !slices.ContainsFunc(ps, func(p posting) bool { return p.grade() > bodyOften })
}
