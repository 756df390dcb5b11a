package check

import (
	"context"
	"fmt"
	"io/fs"
	"slices"

	"atelier/internal/config"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

// maxRounds bounds how often fixes are applied: a fix may make room for
// another, and two rules that undo each other must not run for ever.
const maxRounds = 10

// A Fixed is a tree after its safe fixes.
type Fixed struct {
	// Files are the new contents by path, of the files that changed, and Before
	// what these files contained when they were read.
	Files, Before map[string][]byte
	// Corpus and Outcome are those of the tree after the fixes.
	Corpus  *corpus.Corpus
	Outcome Outcome
}

// Fix applies the safe fixes of a tree in memory, round after round until none is left. In each
// round, wanted selects the findings to fix by index. Findings that a baseline accepts are left
// alone.
func Fix(ctx context.Context, fsys fs.FS, cfg *config.Config, all []*Rule, o Options, wanted func(*corpus.Corpus, Outcome) func(i int) bool) (*Fixed, error) {
	f := &Fixed{Files: map[string][]byte{}, Before: map[string][]byte{}}
	loader := corpus.Loader{Edited: f.Files}
	for round := 0; ; round++ {
		var err error
		if f.Corpus, err = loader.Load(ctx, fsys, cfg); err != nil {
			return nil, err
		}
		f.Outcome = Check(f.Corpus, all, o)
		edits := safeEdits(f.Outcome, wanted(f.Corpus, f.Outcome))
		if len(edits) == 0 {
			return f, nil
		}
		if round == maxRounds {
			return nil, fmt.Errorf("the fixes still change the files after %d rounds, so nothing was written; run the command without --fix", maxRounds)
		}
		for path, list := range edits {
			file := list[0].File
			if _, ok := f.Before[path]; !ok {
				f.Before[path] = file.Content()
			}
			f.Files[path], _ = diag.Apply(file, list)
		}
	}
}

// safeEdits are the edits of safe fixes by path. The edits of a fix are made
// together or not at all: a fix that meets another one waits for the next round.
func safeEdits(out Outcome, wanted func(i int) bool) map[string][]diag.Edit {
	edits := map[string][]diag.Edit{}
	for i, d := range out.Diagnostics {
		if d.Fix == nil || !d.Fix.Safe || out.Baselined[d] || !wanted(i) || meets(edits, d.Fix.Edits) {
			continue
		}
		for _, e := range d.Fix.Edits {
			if !slices.Contains(edits[e.File.Path], e) {
				edits[e.File.Path] = append(edits[e.File.Path], e)
			}
		}
	}
	return edits
}

// meets reports whether an edit overlaps one that is chosen already.
func meets(chosen map[string][]diag.Edit, edits []diag.Edit) bool {
	for _, e := range edits {
		for _, other := range chosen[e.File.Path] {
			if other != e && e.Span.Start <= other.Span.End && other.Span.Start <= e.Span.End {
				return true
			}
		}
	}
	return false
}
