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

// A Kind is what a unit is.
type Kind string

// The kinds of units; the letters are those of the shards.
const (
	Document    Kind = "d" // a page and the text before its first heading
	Section     Kind = "s"
	Principle   Kind = "p"
	Core        Kind = "c"
	Violation   Kind = "v"
	AntiPattern Kind = "a"
	Entry       Kind = "i" // an id of a register
)

// A Page is a document that holds units.
type Page struct {
	// URL is relative to the site's root.
	URL string
	// Title is what the page is called, Place the domain it stands in or "".
	Title, Place string
}

// A Unit is what a search finds.
type Unit struct {
	Kind Kind
	// Address is where the unit is, relative to its page: "" is the page
	// itself, "#fragment" a place in it, "p4.html" a page beside it.
	Address string
	// Label is what a result shows; Excerpt the start of its text. Note is the strip of a
	// principle, and the domain of an anti-pattern.
	Label, Excerpt, Note string
	// IDs, Title, Headings and Body are the fields that are searched: the
	// exact names, its own words, what it stands under, the text with its
	// code.
	IDs                   []string
	Title, Headings, Body string
}

// The weights of the fields, and BM25's constants in thousandths.
const (
	weightID, weightTitle, weightHeadings = 12000, 6000, 3000
	saturation                            = 1200 // k1
	lengthShare                           = 750  // b, of the body's length
)

// A grade says in which field a unit has a term, and how often where that is
// the body. Grades are sorted so that frequent ones have short codes.
type grade uint8

const (
	bodyOnce grade = iota
	bodyOften
	headingsGrade
	titleGrade
	idGrade
	grades
)

// gradeFrequency are the weighted frequencies that a grade stands for, the
// body's still to be divided by the norm of its length.
var gradeFrequency = [grades]int{1000, 2500, weightHeadings, weightTitle, weightID}

// lengthClasses are steps of the length of a unit's body, in thousandths of
// the average; a length belongs to the first that is not below it, or the last.
var lengthClasses = [...]int{250, 500, 750, 1000, 1400, 2000, 3000, 5000}

// impact is the BM25F impact of a grade in a unit of a length class, in
// hundredths of the weight of the term.
func impact(g grade, length int) int {
	tf := gradeFrequency[g]
	if g <= bodyOften {
		tf = tf * 1000 / (1000 - lengthShare + lengthShare*lengthClasses[length]/1000)
	}
	return 100 * tf / (saturation + tf)
}

// A posting says that a unit has a term: the number of the unit, and three bits with the grade.
type posting uint32

func newPosting(unit int, g grade) posting { return posting(unit)<<3 | posting(g) }

func (p posting) unit() int    { return int(p >> 3) }
func (p posting) grade() grade { return grade(p & 7) }

// An indexed is what the index keeps of a unit.
type indexed struct {
	line       string // in its shard
	page, rank int
	length     int // the number of terms in its body
	titleParts int // the number of different parts of the words in its title
}

// An Index answers queries.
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

// Add adds a page with its units. The index keeps none of their memory.
func (x *Index) Add(p Page, units []*Unit) {
	for _, u := range units {
		length := x.addTerms(u.Body, bodyOnce)
		x.addTerms(u.Headings, headingsGrade)
		x.addTerms(u.Title, titleGrade)
		for _, id := range u.IDs {
			for word := range words(id) {
				x.addTerm(word, idGrade) // the parts of an id are other names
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

// finish sorts the units by the ranks of their kinds. The client recognizes rows by that, and
// units that are close together need fewer bits.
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

// rows is the number of units before the first that is a mere row of a table.
func (x *Index) rows() int {
	n := slices.IndexFunc(x.units, func(u indexed) bool { return u.rank == Violation.Rank() })
	if n < 0 {
		return len(x.units)
	}
	return n
}

const ranks = 3

// Rank is the place of units of a kind among the others: texts, then anti-patterns,
// then rows that name a matter without explaining it.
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

// foundByParts reports whether a term is a joined word that only the text of one or two units
// has. Such words would be a quarter of all terms, and a query finds them by their parts.
func foundByParts(term string, ps []posting) bool {
	return len(ps) <= 2 && onlyInBody(ps) && !isCode(term) && len(Parts(term)) > 1
}

// weight is the inverse document frequency of a term that n of all units hold.
func weight(all, n int) int { return 1 + quarterLog2(all, n) }

// spells reports whether a term is one that a misspelt word may have meant:
// letters alone, and used in several units or in a title.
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

// quarterLog2 is 4·log2(n/d) rounded down, for n ≥ d ≥ 1. It is computed with
// integers since the last bit of a logarithm differs between machines.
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

// compareUTF16 orders as JavaScript compares strings.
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
