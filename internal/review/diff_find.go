package review

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/corpus"
	"atelier/internal/source"
)

// Find returns the items that a diff shows evidence for, the strongest first. A change that
// only moves, renames, or formats code has no items.
func (d *Diff) Find(patterns []*Pattern) ([]*Item, error) {
	s := newSearch(maxSearchWork)
	files := map[string][]*changedFile{} // many patterns apply to the same files
	filesFor := func(texts ...string) []*changedFile {
		key := strings.Join(texts, "\n")
		if _, known := files[key]; !known {
			files[key] = slices.DeleteFunc(slices.Clone(d.files), func(f *changedFile) bool { return !f.isAny(texts) })
		}
		return files[key]
	}
	var out []*Item
	for _, p := range patterns {
		if p.With != "" && len(filesFor(p.With)) == 0 || p.Without != "" && len(filesFor(p.Without)) > 0 {
			continue
		}
		item := *p.item
		item.Evidence = s.evidence(p, filesFor(p.Files...))
		if e := item.Evidence; e != nil {
			e.Text = shorten(s.withoutSecrets(e.Text, patterns))
		}
		switch {
		case errors.Is(s.err, errBudget):
			return nil, tooLarge("takes too long to search")
		case s.err != nil:
			return nil, fmt.Errorf("a pattern of %s is broken: %w; run atelier check", item.ID, s.err)
		case item.Evidence != nil:
			out = append(out, &item)
		}
	}
	slices.SortStableFunc(out, func(a, b *Item) int { return cmp.Compare(b.Evidence.Score, a.Evidence.Score) })
	places := map[string][]string{} // an item can have several patterns
	for _, i := range out {
		places[i.ID] = append(places[i.ID], i.Evidence.Others...)
	}
	out = withoutRepeats(out)
	for _, i := range out {
		all := unique(places[i.ID])
		i.Evidence.Places, i.Evidence.Others = len(all), all[1:min(len(all), 1+mostOthers)]
	}
	return out, nil
}

// mostOthers is the number of places that an item names after the first.
const mostOthers = 3

// withoutSecrets cuts a line after the first bytes of a secret.
func (s *search) withoutSecrets(text string, patterns []*Pattern) string {
	for _, p := range patterns {
		if p.Secret && s.matchesText(s.expression(p.When), text) {
			at := s.expression(p.When).compiled.FindStringIndex(text)
			text = text[:min(at[0]+4, at[1])] + "…"
		}
	}
	return text
}

// score returns higher for rare patterns and for few places, because something that a change does
// everywhere is usually a habit of the project.
func (p *Pattern) score(places int) float64 {
	score := 1 / float64(places+1)
	if !p.Common {
		score++
	}
	return score
}

// withoutRepeats leaves out items that mean the same as an earlier item.
func withoutRepeats(items []*Item) []*Item {
	shown := map[string]bool{}
	return slices.DeleteFunc(items, func(i *Item) bool {
		ids := append([]string{i.ID}, i.Evidence.Same...)
		if slices.ContainsFunc(ids, func(id string) bool { return shown[id] }) {
			return true
		}
		for _, id := range ids {
			shown[id] = true
		}
		return false
	})
}

// evidence returns the first new place that a pattern finds, with all of them in Others, or nil.
func (s *search) evidence(p *Pattern, files []*changedFile) *Evidence {
	now := s.places(p, files, p.Removed)
	if len(now) == 0 {
		return nil
	}
	old := s.places(p, files, !p.Removed)
	if (p.Added || p.Removed) && len(now)-len(old) < max(1, p.Least) {
		return nil // the code is only rewritten
	}
	now, old = unpaired(now, old, withoutFormat)
	if !p.Renewed {
		now, old = unpaired(now, old, withoutNames)
	}
	now = slices.DeleteFunc(now, func(e *Evidence) bool {
		wrapped := !p.Renewed && len(old) > 0 && s.spend(len(e.otherSide)) && strings.Contains(e.otherSide, withoutFormat(e.Text))
		if wrapped {
			old = old[1:]
		}
		return wrapped
	})
	if len(now) < max(1, p.Least) {
		return nil
	}
	e := now[0]
	e.Score, e.Others = p.score(len(now)), source.Map(now, (*Evidence).place)
	e.Look, e.Breach, e.Fine, e.Same = p.Look, p.Breach, p.Fine, p.Same
	return e
}

// unpaired removes each pair of a new and an old place whose texts have the same key.
func unpaired(now, old []*Evidence, key func(string) string) (_, _ []*Evidence) {
	if len(now) == 0 || len(old) == 0 {
		return now, old
	}
	left := map[string]int{}
	for _, e := range old {
		left[key(e.Text)]++
	}
	take := func(e *Evidence) bool {
		k := key(e.Text)
		left[k]--
		return left[k] >= 0
	}
	now = slices.DeleteFunc(now, take)
	return now, source.Filter(old, take)
}

// nameOrString matches a message, another string, or a name with its qualifiers. Messages count
// as names, because they often change with them.
var nameOrString = regexp.MustCompile(`"[A-Z][a-z]+ [^"]*"|("[^"]*"|'[^']*')|[A-Za-z_]\w*(?:(?:\.|::)\w+)*`)

// withoutNames returns what stays of a line if it is formatted and gets other names.
func withoutNames(text string) string {
	return withoutFormat(nameOrString.ReplaceAllString(text, "_$1"))
}

// places returns the added or the removed lines that a pattern finds.
func (s *search) places(p *Pattern, files []*changedFile, removed bool) []*Evidence {
	var out []*Evidence
	for _, f := range files {
		for _, h := range f.hunks {
			if h.old == h.now && p.Inside == "" && p.Outside == "" {
				continue
			}
			lines, other := h.after, h.old
			if removed {
				lines, other = h.before, h.now
			}
			for _, l := range s.find(p, lines) {
				out = append(out, &Evidence{Path: f.path, Line: l.number, Text: strings.TrimSpace(l.text), otherSide: other})
			}
		}
	}
	return out
}

// printable replaces the characters of a diff that could end a line of output or disguise it.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return ' '
		} else if source.Harmful(r) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}

// shorten cuts a line of code so that it fits into a comment.
func shorten(text string) string {
	const most = 120
	text = printable(text)
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return text
}

// BreachedBy returns the principles of the patterns that apply to some files. Principles with
// more patterns come first.
func BreachedBy(patterns []*Pattern, paths []string) []*corpus.Principle {
	weight := map[*corpus.Principle]int{}
	var out []*corpus.Principle
	var files []*changedFile
	for _, path := range paths[:min(len(paths), maxDiffFiles)] {
		files = append(files, newPath(path))
	}
	for _, p := range patterns {
		if len(p.item.Principles) == 0 || !slices.ContainsFunc(files, func(f *changedFile) bool { return f.isAny(p.Files) }) {
			continue
		}
		first := p.item.Principles[0]
		if weight[first] == 0 {
			out = append(out, first)
		}
		weight[first]++
		if !slices.Contains(p.Files, codeFiles) && !slices.Contains(p.Files, "**") {
			weight[first] += 10 // a pattern for all code says less about these files
		}
	}
	slices.SortStableFunc(out, func(a, b *corpus.Principle) int { return weight[b] - weight[a] })
	return out
}
