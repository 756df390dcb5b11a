// Package known decides which findings are new. A finding isn't new if a [Baseline] accepts it, or if the [Base] of a
// change already has it.
//
// Both identify each place of a finding by its fingerprint, which doesn't depend on line numbers. Two things disturb
// fingerprints. A move changes the path of a place. Twins, which are equal mistakes in one file, are numbered from the
// top, so a new one can take the fingerprint of an old one.
//
// A [Judge] works in two steps. [Judge.FindAges] decides, and [Judge.Explain] changes help and fixes afterward.
package known

import (
	"fmt"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// A Judge decides which findings of one check are new.
type Judge struct {
	corpus    *corpus.Corpus
	baseline  *Baseline
	base      *Base
	canAccept func(*diag.Diagnostic) bool

	ages      map[*diag.Diagnostic]age
	doubts    map[*diag.Diagnostic]*place       // the shown place of each finding whose new twin is unknown
	unchanged map[*corpus.Document]map[int]bool // [unchangedLines]
}

// NewJudge returns the judge for a check of a corpus. The baseline and the base may be nil. canAccept reports whether a
// baseline may accept a finding. The judge records in the baseline which of its entries are used.
func NewJudge(c *corpus.Corpus, baseline *Baseline, base *Base, canAccept func(*diag.Diagnostic) bool) *Judge {
	if baseline != nil {
		baseline.used = map[string]Mistake{}
		baseline.moved = map[string]BaselineEntry{}
	}
	return &Judge{
		corpus:    c,
		baseline:  baseline,
		base:      base,
		canAccept: canAccept,
		ages:      map[*diag.Diagnostic]age{},
		doubts:    map[*diag.Diagnostic]*place{},
		unchanged: map[*corpus.Document]map[int]bool{},
	}
}

// IsNew reports whether a finding has a place that neither the baseline nor the base has.
func (j *Judge) IsNew(d *diag.Diagnostic) bool { return j.ages[d] == ageNew }

// IsAccepted reports whether the baseline has all places of a finding.
func (j *Judge) IsAccepted(d *diag.Diagnostic) bool { return j.ages[d] == ageAccepted }

// IsInBase reports whether the base has each place of a finding that the baseline lacks.
func (j *Judge) IsInBase(d *diag.Diagnostic) bool { return j.ages[d] == ageKnown }

// Explain changes the help and the fixes of the findings that twins or a move affect. Call it last, so that nothing
// restores a fix that it removes. fixCommand is the command that applies safe fixes.
func (j *Judge) Explain(found []*diag.Diagnostic, fixCommand string) {
	for _, d := range found {
		if shown := j.doubts[d]; shown != nil {
			listCandidates(d, shown)
		}
	}
	moved := xslices.Filter(found, func(d *diag.Diagnostic) bool { return j.ages[d] == ageMoved })
	for i, d := range moved {
		*d = diag.Diagnostic{Rule: d.Rule, Severity: d.Severity, File: d.File, Span: d.Span, Message: d.Message}
		d.Help("the baseline accepted this before a file moved; to keep it accepted, run %s", fixCommand)
		d.Fix = &diag.Fix{Title: "update the paths in the baseline", Safe: true}
		if i == 0 { // the edit has the whole baseline, and cures all of them
			d.Fix.Edits = []diag.Edit{j.baseline.moveEntries()}
		}
	}
}

// maxCandidates limits the candidates that a finding lists.
const maxCandidates = 20

// listCandidates says that the new place of a finding is unknown.
func listCandidates(d *diag.Diagnostic, shown *place) {
	var positions []string
	for _, p := range shown.candidates[:min(len(shown.candidates), maxCandidates)] {
		at := p.File.Position(p.Span.Start)
		positions = append(positions, fmt.Sprint(at.Line, ":", at.Column))
		if p != shown {
			d.See(p.File, p.Span, "this place may be the new one")
		}
	}
	d.Message += fmt.Sprintf("; atelier can't tell which of %d places is new (%s)",
		len(shown.candidates), strings.Join(positions, ", "))
	d.Hint = "find the new place with git diff, then " + d.Hint
	d.Fix = nil // it may change the old place, and keep the new one
}
