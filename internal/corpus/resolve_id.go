package corpus

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"atelier/internal/base/fuzzy"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// IDs expands a mention such as `ATELIER-97..101`. It returns nil for a reversed or oversized
// range.
func IDs(m *parse.Mention) []string {
	if m.RangeEnd == 0 {
		return []string{m.Text}
	}
	if m.RangeEnd < m.Number || m.RangeEnd-m.Number >= parse.MaxRange || m.Excess {
		return nil
	}
	first, _ := m.RangeDigits()
	width := 0 // D-007..012 keeps its zeros
	if strings.HasPrefix(first, "0") {
		width = len(first)
	}
	var out []string
	for n := m.Number; n <= m.RangeEnd; n++ {
		out = append(out, fmt.Sprintf("%s-%0*d", m.Prefix, width, n))
	}
	return out
}

// id resolves a register id, or every id of a range.
func (r *resolver) id(m *parse.Mention) *Reference {
	knownPrefix := r.c.Defines(m.Prefix) || defaultPrefixes[m.Prefix]
	if !knownPrefix || r.notCitation(m) || r.tooShort(m) {
		return nil
	}
	return r.registered(m)
}

// MissingIDs returns the ids of a dangling reference that no register defines.
func (r *Reference) MissingIDs() []string {
	if r.Kind != ToID || r.Status != Dangling {
		return nil
	}
	return xslices.Filter(IDs(r.Mention), func(id string) bool { return r.From.corpus.idByName[id] == nil })
}

// registered looks up the ids of a mention in the registers.
func (r *resolver) registered(m *parse.Mention) *Reference {
	c := r.c
	ref := &Reference{Kind: ToID, Status: Unregistered}
	if _, ok := c.prefixes[m.Prefix]; !ok {
		return ref
	}
	ids := IDs(m)
	complete := len(ids) > 0
	for _, id := range ids {
		if e := c.idByName[id]; e == nil {
			complete = false
		} else if !slices.Contains(ref.Entries, e) {
			ref.Entries = append(ref.Entries, e)
		}
	}
	if len(ref.Entries) > 0 {
		e := ref.Entries[0]
		ref.Entry = e
		ref.Target = e.Register.Document
		ref.Path = e.Register.Document.Path
		ref.Anchor = strings.ToLower(e.ID)
	}
	ref.Status = Resolved
	if !complete {
		ref.Status = Dangling
		ref.Problem = NoTarget
	}
	if len(ids) == 1 && ref.Status == Dangling {
		ref.Correction = c.idWithNumber(m)
		r.suggestLater(ref, missingTarget{name: m.Text}, budgetPerDocument, func(budget suggestionBudget) string {
			return c.nearestID(m, budget)
		})
	}
	return ref
}

// readRequirements resolves the requirements listed in the front matter.
func (r *resolver) readRequirements() {
	d := r.d
	for _, m := range d.Front.Requirements {
		ref := r.registered(m)
		ref.From = d
		ref.Mention = m
		ref.Span = m.Span
		ref.Text = m.Text
		ref.Role = InFrontMatter
		d.Requirements = append(d.Requirements, ref)
	}
}

// idWithNumber returns the registered id that differs from a mention only in leading zeros, or "".
func (c *Corpus) idWithNumber(m *parse.Mention) string {
	entries := c.byPrefix[m.Prefix]
	i, found := slices.BinarySearchFunc(entries, m.Number, func(e *Entry, n int) int { return e.Mention.Number - n })
	if !found || entries[i].Mention.RangeEnd > 0 {
		return ""
	}
	return entries[i].ID
}

// nearestID returns the registered id with the closest number that is one typo away, or "".
func (c *Corpus) nearestID(m *parse.Mention, budget suggestionBudget) string {
	best := ""
	bestGap := math.MaxInt
	for _, e := range c.byPrefix[m.Prefix] {
		allowed := budget.spend(1)
		if !allowed {
			break
		}
		gap := max(e.Mention.Number-m.Number, m.Number-e.Mention.Number)
		if e.Mention.RangeEnd > 0 || gap >= bestGap {
			continue
		}
		if swapped(e.ID, m.Text) || fuzzy.EditDistance(e.ID, m.Text, 1) <= 1 {
			best = e.ID
			bestGap = gap
		}
	}
	return best
}

// EntryBefore returns the entry after which an unknown id belongs, or else the one with the
// lowest number. A register must have the id's prefix.
func (c *Corpus) EntryBefore(id string) *Entry {
	m := parse.ID(id)
	entries := c.byPrefix[m.Prefix]
	i, _ := slices.BinarySearchFunc(entries, m.Number, func(e *Entry, n int) int { return e.Mention.Number - n })
	return entries[max(0, i-1)]
}

// sortEntries lists the entries of each prefix by number.
func (c *Corpus) sortEntries() {
	c.byPrefix = map[string][]*Entry{}
	for _, r := range c.Registers {
		for _, e := range r.Entries {
			c.byPrefix[e.Mention.Prefix] = append(c.byPrefix[e.Mention.Prefix], e)
		}
	}
	for _, entries := range c.byPrefix {
		slices.SortStableFunc(entries, func(a, b *Entry) int { return a.Mention.Number - b.Mention.Number })
	}
}

// IDExtent returns the lowest and highest registered id with a prefix, or empty strings.
func (c *Corpus) IDExtent(prefix string) (first, last string) {
	lowest := 0
	highest := 0
	for _, e := range c.byPrefix[prefix] {
		ids := IDs(e.Mention)
		if len(ids) == 0 {
			continue // a range that runs backwards
		}
		if m := e.Mention; first == "" || m.Number < lowest {
			first = ids[0]
			lowest = m.Number
		}
		if n := max(e.Mention.Number, e.Mention.RangeEnd); last == "" || n > highest {
			last = ids[len(ids)-1]
			highest = n
		}
	}
	return first, last
}

// swapped reports whether two ids differ only by swapping two adjacent characters.
func swapped(a, b string) bool {
	if len(a) != len(b) {
		return false
	}
	for i := 0; i+1 < len(a); i++ {
		if a[i] != b[i] {
			return a[i] == b[i+1] && a[i+1] == b[i] && a[i+2:] == b[i+2:]
		}
	}
	return false
}

// JoinIDs lists ids and collapses consecutive ones, as in "D-102 to D-105 and D-110".
func JoinIDs(ids []string) string {
	var runs []string
	for i := 0; i < len(ids); {
		end := i
		for end+1 < len(ids) && follows(ids[end], ids[end+1]) {
			end++
		}
		switch end - i {
		case 0:
			runs = append(runs, ids[i])
		case 1:
			runs = append(runs, ids[i], ids[end])
		default:
			runs = append(runs, ids[i]+" to "+ids[end])
		}
		i = end + 1
	}
	return plaintext.List(runs, "and")
}

func follows(a, b string) bool {
	x := parse.ID(a)
	y := parse.ID(b)
	return x != nil && y != nil && x.Prefix == y.Prefix && y.Number == x.Number+1
}
