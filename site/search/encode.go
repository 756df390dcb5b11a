package search

import (
	"bytes"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"atelier/internal/source"
)

// The index consists of classic scripts, because a page that is opened from disk can load them. Each script
// calls atelierSearch with its name and one string:
//
//	index     the pages, and the layout of the other shards
//	t0, t1, … sorted terms, with the units that contain them
//	u0, u1, … the text of results, unitsPerShard units each
//	spelling  the words for typo correction
//
// Numbers are packed into characters of [alphabet], which keeps them small after gzip. Term lists are sorted
// and front-coded: a capital letter encodes the length of the prefix shared with the previous term.

// A Shard is one script of the index.
type Shard struct {
	Name string
	Text string
}

// Script returns the shard as a classic script.
func (s Shard) Script() []byte {
	return fmt.Appendf(nil, "atelierSearch(%q,%s)\n", s.Name, quote(s.Text))
}

const (
	separator     = "~" // between terms and bits, which never contain it
	unitsPerShard = 32
	shardBytes    = 3400
)

// quote returns a JavaScript string literal. The encoder escapes U+2028 and U+2029.
func quote(text string) string {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(text) // a string always encodes
	return strings.TrimSuffix(b.String(), "\n")
}

// Shards returns all scripts of the index, starting with the directory. You can't add pages afterward.
func (x *Index) Shards() iter.Seq[Shard] {
	x.finished.Do(x.finish)
	return func(yield func(Shard) bool) {
		terms, firsts := x.termShards()
		for _, shard := range slices.Concat([]Shard{{"index", x.directory(firsts)}}, terms, []Shard{{"spelling", x.spellingShard()}}) {
			if !yield(shard) {
				return
			}
		}
		for i := 0; i < len(x.units); i += unitsPerShard {
			if !yield(Shard{"u" + strconv.Itoa(i/unitsPerShard), unitShard(x.units[i:min(i+unitsPerShard, len(x.units))])}) {
				return
			}
		}
	}
}

// directory returns the "index" shard. Line 1 has the first term of each term shard. Line 2 has packed
// numbers: unit counts, impacts, the maximum frequency for each weight, and each unit's page, length class,
// and title size. Line 3 has the synonyms. The remaining lines list the pages, grouped by domain.
func (x *Index) directory(firsts []string) string {
	var w bitWriter
	w.gamma(unitsPerShard)
	w.gamma(len(x.units) + 1)
	w.gamma(x.rows() + 1)
	for g := range grades {
		for length := range lengthClasses {
			w.bits(impact(g, length), 7)
		}
	}
	heaviest := weight(max(1, len(x.units)), 1)
	w.gamma(heaviest + 1)
	for n, at := len(x.units), 1; at <= heaviest; at++ {
		for n > 0 && weight(len(x.units), n) < at {
			n--
		}
		w.gamma(n + 1)
	}
	page, average := 0, x.averageLength()
	for _, u := range x.units {
		w.gamma((u.page-page+len(x.pages))%len(x.pages) + 1)
		page = u.page
		w.bits(lengthClass(u.length, average), 3)
		w.gamma(u.titleParts + 1)
	}
	lines := []string{strings.Join(firsts, " "), w.String(), x.synonymLine()}
	for i, p := range x.pages {
		if i == 0 || p.Place != x.pages[i-1].Place {
			lines = append(lines, "\t"+source.OneLine(p.Place))
		}
		lines = append(lines, p.URL+"\t"+source.OneLine(p.Title))
	}
	return strings.Join(lines, "\n")
}

func (x *Index) termShards() (out []Shard, firsts []string) {
	var terms strings.Builder
	var lists bitWriter
	previous := ""
	flush := func() {
		if terms.Len() > 0 {
			out = append(out, Shard{"t" + strconv.Itoa(len(out)), terms.String() + separator + lists.String()})
			terms.Reset()
			lists = bitWriter{}
			previous = ""
		}
	}
	for _, term := range x.terms {
		if terms.Len()+len(lists.out) > shardBytes {
			flush()
		}
		if previous == "" {
			firsts = append(firsts, term)
		}
		previous = writeTerm(&terms, previous, term)
		x.writePostings(&lists, *x.postings[term])
	}
	flush()
	return out, firsts
}

// writePostings writes the units that contain a term, followed by all grades other than bodyOnce.
func (x *Index) writePostings(w *bitWriter, ps []posting) {
	units := make([]int, len(ps))
	var other []int
	for i, p := range ps {
		units[i] = p.unit()
		if p.grade() != bodyOnce {
			other = append(other, i)
		}
	}
	w.gamma(len(ps))
	w.interpolative(units, 0, len(x.units)-1)
	w.below(len(other), len(ps)+1)
	w.interpolative(other, 0, len(ps)-1)
	for _, i := range other {
		for range ps[i].grade() - 1 {
			w.bits(1, 1)
		}
		if ps[i].grade() < grades-1 {
			w.bits(0, 1)
		}
	}
}

// writeTerm writes a front-coded term and returns it. Only ASCII prefixes are shared, because they have the
// same length in Go and JavaScript.
func writeTerm(b *strings.Builder, previous, term string) string {
	kept := 0
	for kept < min(len(previous), len(term), 25) && previous[kept] == term[kept] && term[kept] < 0x80 {
		kept++
	}
	b.WriteByte(byte('A' + kept))
	b.WriteString(term[kept:])
	return term
}

// ViolationAddress is the prefix of a violation's anchor.
const ViolationAddress = "#a-violation-"

// unitShard returns one line per unit.
func unitShard(units []indexed) string {
	lines := make([]string, len(units))
	for i, u := range units {
		lines[i] = u.line
	}
	return strings.Join(lines, "\n")
}

// unitLine encodes the kind, label, excerpt, address, and note of a unit. A dot replaces an address that the
// client can derive from the label. Trailing empty fields are omitted.
func unitLine(u *Unit) string {
	address := u.Address
	if number, ok := strings.CutPrefix(u.Address, ViolationAddress); ok && u.Kind == Violation {
		address = number
	} else if u.Address == expectedAddress(u) {
		address = "."
	}
	line := string(u.Kind) + source.OneLine(u.Label) + "\t" + source.OneLine(u.Excerpt) + "\t" + address + "\t" + source.OneLine(u.Note)
	return strings.TrimSuffix(strings.TrimSuffix(line, "\t"), "\t.")
}

// expectedAddress returns the address that the client derives from a unit's label.
func expectedAddress(u *Unit) string {
	first, _, _ := strings.Cut(strings.ToLower(source.OneLine(u.Label)), " ")
	switch u.Kind {
	case Document:
		return ""
	case Principle, Core:
		return first + ".html"
	case AntiPattern, Entry:
		return "#" + first
	}
	return "#" + strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || inWord(r):
			return unicode.ToLower(r)
		}
		return -1
	}, source.OneLine(u.Label))
}

// spellingShard encodes the words for typo correction, with the number of units that contain each word.
func (x *Index) spellingShard() string {
	var terms strings.Builder
	var counts bitWriter
	previous := ""
	for _, term := range x.terms {
		if !x.spells(term) {
			continue
		}
		previous = writeTerm(&terms, previous, term)
		counts.gamma(len(*x.postings[term]))
	}
	return terms.String() + separator + counts.String()
}
