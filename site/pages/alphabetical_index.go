package pages

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"atelier/site/catalog"
	"atelier/site/routes"
	"atelier/site/search"
)

// An indexPage is a page of the index from A to Z.
type indexPage struct {
	*frame
	// Initials lead to the first entry of each letter, which can be on another page.
	Initials []row
	Letters  groups[row]
}

// An indexEntry is a line of the index from A to Z.
type indexEntry struct {
	name, key, where, page, fragment string
}

// indexPage returns a page of the index, counted from 0.
func (s *builder) indexPage(number int) view {
	pages := s.index.Alphabet
	entries := s.alphabet()
	url := pages[number]
	v := &indexPage{frame: s.frame(url, "index", "Index from A to Z", "")}
	v.Lead = "Every document by name."
	if s.Corpus.HasDomains() {
		v.Lead = "Every principle and document by name."
	}
	if len(s.Corpus.AntiPatterns) > 0 || len(s.Corpus.Registers) > 0 {
		v.Lead = "Every principle, document, and register entry by name."
	}
	for i, e := range entries {
		name := initial(e.key)
		on := i * len(pages) / len(entries)
		if i == 0 || initial(entries[i-1].key) != name {
			v.Initials = append(v.Initials, row{Text: name, URL: routes.Relative(url, pages[on], "A-"+name)})
		}
		if on == number {
			link := routes.Relative(url, e.page, e.fragment)
			v.Letters.add("A-"+name, name, row{Text: e.name, URL: link, Below: e.where})
		}
	}
	if number > 0 {
		v.Previous = row{Text: fmt.Sprint("Page ", number), URL: pages[number-1]}
	}
	if number+1 < len(pages) {
		v.Next = row{Text: fmt.Sprint("Page ", number+2), URL: pages[number+1]}
	}
	return v
}

func (s *builder) indexEntries() []indexEntry {
	var out []indexEntry
	add := func(name, where, page, fragment string) {
		out = append(out, indexEntry{name, strings.Join(search.Words(name), " "), where, page, fragment})
	}
	for _, d := range s.Corpus.Documents {
		add(s.DocumentTitle(d), s.Place(d), s.DocumentURL(d), "")
	}
	for _, p := range s.Principles {
		if !p.IsDuplicate() {
			where := strings.TrimSpace(catalog.DomainTitle(p.Domain) + " " + catalog.ShownID(p))
			add(catalog.Brief(p.Title), where, routes.PrinciplePage(p), "")
		}
	}
	for _, named := range routes.Permalinks(s.Corpus) {
		switch a, e := named.AntiPattern, named.Entry; {
		case named.Principle != nil: // listed above
		case a != nil:
			add(catalog.PatternName(a), "Anti-pattern", s.PatternPage(a), a.ID)
		case e != nil:
			add(cmp.Or(e.Title, e.ID), e.ID, s.EntryPage(e), strings.ToLower(e.ID))
		default:
			add(named.Core.Title, named.Core.ID(), routes.CorePage(named.Core), "")
		}
	}
	slices.SortStableFunc(out, func(a, b indexEntry) int {
		byInitial := cmp.Compare(initial(a.key), initial(b.key))
		return cmp.Or(byInitial, compareNumbered(a.key, b.key), cmp.Compare(a.page, b.page))
	})
	return out
}

// compareNumbered compares strings in natural order, so "a-2" comes before "a-10".
func compareNumbered(a, b string) int {
	const digits = "0123456789"
	for a != "" && b != "" {
		numberA := a[:len(a)-len(strings.TrimLeft(a, digits))]
		numberB := b[:len(b)-len(strings.TrimLeft(b, digits))]
		if numberA == "" || numberB == "" {
			if a[0] != b[0] {
				return cmp.Compare(a[0], b[0])
			}
			a = a[1:]
			b = b[1:]
			continue
		}
		sizeA := strings.TrimLeft(numberA, "0")
		sizeB := strings.TrimLeft(numberB, "0")
		byLength := cmp.Compare(len(sizeA), len(sizeB))
		if c := cmp.Or(byLength, cmp.Compare(sizeA, sizeB), cmp.Compare(numberA, numberB)); c != 0 {
			return c
		}
		a = a[len(numberA):]
		b = b[len(numberB):]
	}
	return cmp.Compare(len(a), len(b))
}

// initial returns the letter that a name is listed under, or "0–9".
func initial(key string) string {
	if r, _ := utf8.DecodeRuneInString(key); unicode.IsLetter(r) {
		return string(unicode.ToUpper(r))
	}
	return "0–9"
}
