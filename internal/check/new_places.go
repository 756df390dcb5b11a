package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// This file decides which findings are new, and at which place to show them.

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

// findAges sets the ages of findings, and points each new one at its new place.
func (r *runner) findAges(found []*diag.Diagnostic) {
	if r.Baseline == nil && r.Base == nil {
		return
	}
	places := placesOf(r.corpus, found, moves{})
	accepted := r.Baseline.Fingerprints()
	twins := map[string][]*place{}
	for i, d := range found {
		for _, p := range places[i] {
			twins[p.key] = append(twins[p.key], p)
			if accepted[p.fingerprint] && !MeansUnchecked(r.corpus, r.all, d) {
				p.age = ageAccepted
				r.Baseline.used[p.fingerprint] = Mistake{d.Rule, p.File.Path, p.Name}
			} else if r.Known[p.fingerprint] >= d.Severity {
				p.age = ageKnown
			}
		}
	}
	if r.Base != nil && len(r.Base.OldPaths) > 0 {
		r.followMoves(found, places)
	}
	for _, group := range twins {
		r.matchTwins(group)
	}
	for i, d := range found {
		r.ages[d] = slices.MinFunc(places[i], compareAges).age
		if r.ages[d] == ageNew {
			r.showNewPlace(d, places[i])
		}
	}
}

func compareAges(a, b *place) int { return cmp.Compare(a.age, b.age) }

// followMoves sets the ages of the places that only a move makes new.
func (r *runner) followMoves(found []*diag.Diagnostic, places [][]*place) {
	wasAccepted := r.Base.Baseline.Fingerprints()
	for i, before := range placesOf(r.corpus, found, newMoves(r.Base.OldPaths)) {
		for j, old := range before {
			switch p := places[i][j]; {
			case p.age != ageNew, p.fingerprint == old.fingerprint:
			case r.Known[old.fingerprint] >= found[i].Severity:
				p.age = ageKnown
			case wasAccepted[old.fingerprint] && r.Baseline != nil && r.Baseline.IsInRoot:
				p.age = ageMoved
				r.Baseline.moved[old.fingerprint] = p.entry(found[i].Rule)
			}
		}
	}
}

// matchTwins corrects the ages of twins. Their fingerprints count from the top, so they only tell how many twins are
// old. Those in unchanged text are the first to be old. If that doesn't decide it, the others are candidates.
func (r *runner) matchTwins(twins []*place) {
	ages := xslices.Map(twins, func(p *place) age { return p.age })
	old := slices.Index(ages, ageNew)
	if old <= 0 {
		return
	}
	changed := slices.DeleteFunc(slices.Clone(twins), r.isUnchanged)
	unchanged := xslices.Filter(twins, r.isUnchanged)
	for i, p := range slices.Concat(unchanged, changed) {
		p.age = ages[i]
		if len(unchanged) < old {
			p.candidates = changed
		}
	}
}

// maxCandidates limits the candidates that a finding lists.
const maxCandidates = 20

// showNewPlace moves a finding to its first new place, preferably in changed text, because that is the one to fix.
func (r *runner) showNewPlace(d *diag.Diagnostic, all []*place) {
	places := xslices.Filter(all, func(p *place) bool { return p.age == ageNew })
	if changed := slices.DeleteFunc(slices.Clone(places), r.isUnchanged); len(changed) > 0 {
		places = changed
	}
	first := places[0]
	if len(places) < len(all) {
		d.MoveTo(first.Place)
	}
	if first.candidates == nil {
		return
	}
	var positions []string
	for _, p := range first.candidates[:min(len(first.candidates), maxCandidates)] {
		at := p.File.Position(p.Span.Start)
		positions = append(positions, fmt.Sprint(at.Line, ":", at.Column))
		if p != first {
			d.See(p.File, p.Span, "this place may be the new one")
		}
	}
	d.Message += fmt.Sprintf("; atelier can't tell which of %d places is new (%s)",
		len(first.candidates), strings.Join(positions, ", "))
	d.Hint = "find the new place with git diff, then " + d.Hint
	d.Fix = nil // it may change the old place, and keep the new one
}

// isUnchanged reports whether a place is in a paragraph or a table row that the base has too.
func (r *runner) isUnchanged(p *place) bool {
	now := r.corpus.Document(p.File.Path)
	if r.Base == nil || now == nil {
		return false
	}
	if r.unchanged[now] == nil {
		r.unchanged[now] = unchangedLines(r.Base.Document(now.Path), now)
	}
	return r.unchanged[now][p.File.Line(p.Span.Start)]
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

// helpWithMoves replaces the help of the moved findings. The first one gets the fix for all of them.
func (r *runner) helpWithMoves(found []*diag.Diagnostic) {
	isMoved := func(d *diag.Diagnostic) bool { return r.ages[d] == ageMoved && (r.InScope == nil || r.InScope(d)) }
	for i, d := range xslices.Filter(found, isMoved) {
		*d = diag.Diagnostic{Rule: d.Rule, Severity: d.Severity, File: d.File, Span: d.Span, Message: d.Message}
		d.Help("the baseline accepted this before a file moved; to keep it accepted, run %s", r.newPass().FixCommand())
		if i == 0 {
			d.Fix = r.Baseline.moveEntries()
		}
	}
}
