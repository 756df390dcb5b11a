package check

import (
	"cmp"
	"maps"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// A Base is the revision before a change.
type Base struct {
	// Corpus is loaded with the configuration of that revision.
	Corpus *corpus.Corpus
	// Baseline is the baseline of that revision, or nil.
	Baseline *Baseline
	// Flags are those that repeat the comparison on the command line, each after a space: " --since main -C docs".
	Flags string
	// OldPaths maps the current path of each renamed document to its path in Corpus.
	OldPaths map[string]string
}

// Document returns the earlier version of the document with a current path, or nil if the document is new.
func (b *Base) Document(name string) *corpus.Document {
	return b.Corpus.Document(cmp.Or(b.OldPaths[name], name))
}

// compareWithBase runs the chosen rules that compare a corpus with its base. Only the settings of the base
// apply to them, because a change must not be able to hide its own effect.
func (r *runner) compareWithBase(others Result) []*diag.Diagnostic {
	own := map[*diag.Diagnostic]bool{}
	all := slices.Clone(others.Diagnostics)
	for _, d := range r.runStage(StageChange) {
		setSeverity(r.Base.Corpus, d)
		if d.Severity != diag.Off && !r.Base.Corpus.Config.Ignored(d.Rule, d.File.Path) {
			all = append(all, d)
			own[d] = true
		}
	}
	if len(own) == 0 {
		return nil
	}
	hidden := r.hidden(others.Diagnostics)
	maps.Copy(hidden, own)
	return xslices.Filter(withhold(r.corpus, all, hidden), func(d *diag.Diagnostic) bool { return own[d] })
}
