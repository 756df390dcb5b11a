package known

import (
	"cmp"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// An age says whether a place existed before. A finding has the lowest age of its places.
type age uint8

const (
	ageNew age = iota
	// ageMoved means that the baseline of the base accepts the place, but under a path from before a move.
	ageMoved
	// ageKnown means that the base has the place.
	ageKnown
	// ageAccepted means that the baseline has the place.
	ageAccepted
)

// FindAges sets the ages of findings, and points each new one at its new place. Their severities must be
// final.
func (j *Judge) FindAges(found []*diag.Diagnostic) {
	if j.baseline == nil && j.base == nil {
		return
	}
	places := placesOf(j.corpus, found, moves{})
	accepted := j.baseline.Fingerprints()
	twins := map[string][]*place{}
	for i, d := range found {
		for _, p := range places[i] {
			twins[p.key] = append(twins[p.key], p)
			if accepted[p.fingerprint] && j.canAccept(d) {
				p.age = ageAccepted
				j.baseline.used[p.fingerprint] = Mistake{d.Rule, p.File.Path, p.Name}
			} else if j.base.has(p.fingerprint, d.Severity) {
				p.age = ageKnown
			}
		}
	}
	if j.base != nil && len(j.base.OldPaths) > 0 {
		// A text with a file's new name may follow the move, or may have had that name before, for another file.
		j.followMoves(found, places, moves{oldPaths: j.base.OldPaths})
		j.followMoves(found, places, newMoves(j.base.OldPaths))
	}
	for _, group := range twins {
		j.matchTwins(group)
	}
	for i, d := range found {
		j.ages[d] = slices.MinFunc(places[i], compareAges).age
		if j.ages[d] == ageNew {
			j.showNewPlace(d, places[i])
		}
	}
}

func compareAges(a, b *place) int { return cmp.Compare(a.age, b.age) }

// followMoves sets the ages of the places that only a move makes new.
func (j *Judge) followMoves(found []*diag.Diagnostic, places [][]*place, m moves) {
	wasAccepted := j.base.Baseline.Fingerprints()
	for i, before := range placesOf(j.corpus, found, m) {
		for k, old := range before {
			switch p := places[i][k]; {
			case p.age != ageNew, p.fingerprint == old.fingerprint:
			case j.base.has(old.fingerprint, found[i].Severity):
				p.age = ageKnown
			case wasAccepted[old.fingerprint] && j.baseline != nil && j.baseline.IsInRoot:
				p.age = ageMoved
				j.baseline.moved[old.fingerprint] = p.entry(found[i].Rule)
			}
		}
	}
}

// matchTwins corrects the ages of twins. Their fingerprints count from the top, so they only tell how many twins are
// old. Those in unchanged text are the first to be old. If that doesn't decide it, the others are candidates.
func (j *Judge) matchTwins(twins []*place) {
	ages := xslices.Map(twins, func(p *place) age { return p.age })
	old := slices.Index(ages, ageNew)
	if old <= 0 {
		return
	}
	changed := slices.DeleteFunc(slices.Clone(twins), j.isUnchanged)
	unchanged := xslices.Filter(twins, j.isUnchanged)
	for i, p := range slices.Concat(unchanged, changed) {
		p.age = ages[i]
		if len(unchanged) < old {
			p.candidates = changed
		}
	}
}

// showNewPlace moves a finding to its first new place, preferably in changed text, because that is the one to fix.
func (j *Judge) showNewPlace(d *diag.Diagnostic, all []*place) {
	places := xslices.Filter(all, func(p *place) bool { return p.age == ageNew })
	if changed := slices.DeleteFunc(slices.Clone(places), j.isUnchanged); len(changed) > 0 {
		places = changed
	}
	first := places[0]
	if len(places) < len(all) {
		d.MoveTo(first.Place)
	}
	if first.candidates != nil {
		j.doubts[d] = first
	}
}

// isUnchanged reports whether a place is in a paragraph or a table row that the base has too.
func (j *Judge) isUnchanged(p *place) bool {
	now := j.corpus.Document(p.File.Path)
	if j.base == nil || now == nil {
		return false
	}
	if j.unchanged[now] == nil {
		j.unchanged[now] = unchangedLines(j.base.Document(now.Path), now)
	}
	return j.unchanged[now][p.File.Line(p.Span.Start)]
}

// unchangedLines returns the numbers of the lines whose paragraph an old version, which may be nil, has at least as
// often. Wrapping doesn't count.
func unchangedLines(old, now *corpus.Document) map[int]bool {
	lines := map[int]bool{}
	if old == nil {
		return lines
	}
	before := paragraphsOf(old)
	for text, spans := range paragraphsOf(now) {
		for _, span := range spans {
			for line := now.File.Line(span.Start); line <= now.File.Line(span.End); line++ {
				lines[line] = len(spans) <= len(before[text])
			}
		}
	}
	return lines
}

// paragraphsOf returns the paragraphs of a document by their source text. Any other line counts as a paragraph.
func paragraphsOf(d *corpus.Document) map[string][]source.Span {
	spans := map[string][]source.Span{}
	for line := 1; line <= d.File.Lines(); line++ {
		span := d.File.LineSpan(line)
		if b := d.BlockAt(span.End); b != nil && b.Span.End > span.End {
			line = d.File.Line(b.Span.End)
			span.End = d.File.LineSpan(line).End
		}
		text := plaintext.OneLine(d.File.Slice(span))
		spans[text] = append(spans[text], span)
	}
	return spans
}
