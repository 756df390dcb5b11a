package review

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/corpus"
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
	return withoutRepeats(out), nil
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

// evidence returns the first new place that a pattern finds. It returns nil if the change
// removes as many places as it adds, because then the code has only moved or has new names.
func (s *search) evidence(p *Pattern, files []*changedFile) *Evidence {
	now := s.places(p, files, p.Removed)
	if len(now) == 0 {
		return nil
	}
	old := s.places(p, files, !p.Removed)
	added := len(now) - len(old)
	known := map[string]int{}
	for _, e := range old {
		known[e.Text]++
	}
	now = slices.DeleteFunc(now, func(e *Evidence) bool {
		known[e.Text]--
		return known[e.Text] >= 0
	})
	if p.Renewed {
		added = len(now)
	}
	if added < max(1, p.Least) {
		return nil
	}
	e := now[0]
	e.Text, e.Places, e.Score = shorten(e.Text), added, p.score(added)
	e.Look, e.Breach, e.Fine, e.Same = p.Look, p.Breach, p.Fine, p.Same
	return e
}

// places returns the added or the removed lines that a pattern finds.
func (s *search) places(p *Pattern, files []*changedFile, removed bool) []*Evidence {
	var out []*Evidence
	for _, f := range files {
		for _, h := range f.hunks {
			lines := h.after
			if removed {
				lines = h.before
			}
			for _, l := range s.find(p, lines) {
				out = append(out, &Evidence{Path: f.path, Line: l.number, Text: strings.TrimSpace(l.text)})
			}
		}
	}
	return out
}

// shorten cuts a line of code so that it fits into a comment.
func shorten(text string) string {
	const most = 120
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
