package check

import (
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/corpus"
)

// A Rule finds one kind of mistake.
type Rule struct {
	// Name is "group/what-it-flags". It is never reused for something else.
	Name string
	// Severity is the usual severity of the rule's findings. A single finding may be milder.
	Severity diag.Severity
	// CanFail means that some findings are errors, although Severity is lower.
	CanFail bool
	// Tier says which errors withhold the findings. A single finding may have another one.
	Tier diag.Tier
	// Blocks says which generators refuse to run after an error of the rule.
	Blocks Blocks
	// Summary is one lowercase sentence without a period.
	Summary string
	// Page is the Markdown documentation that explain, SARIF, and the site show.
	Page string
	// Document checks one document. It is called concurrently, in any order. It may be nil.
	Document DocumentFunc
	// Corpus runs once, after all documents. It may be nil.
	Corpus func(*Pass)
	// Stage says when Corpus runs.
	Stage Stage
	// OptIn means that the rule runs only if the configuration gives it a severity.
	OptIn bool
	// Heuristic marks a rule that guesses, and so is often wrong in trees without domains.
	Heuristic bool
	// MeansUnchecked marks a rule whose findings say that other checks are off, because atelier doesn't read a file
	// or a table. A baseline never accepts such a finding. See [MeansUnchecked].
	MeansUnchecked bool
	// Inputs returns the parts of a corpus that the rule needs, so that deleting one can be reported. It may be nil.
	Inputs func(*corpus.Corpus) []Input
}

// Blocks has, for each generator, the places at which an error would make its output wrong.
type Blocks struct{ Matrix, Checklists Reach }

// A Reach is a set of places in a corpus. Each one includes those before it.
type Reach uint8

// The reaches of errors.
const (
	Nowhere Reach = iota
	// InContent is the text that a generator uses: the traces for the matrix, and the documents with principles or
	// violations for the checklists.
	InContent
	// InFiles adds the rest of the files that it reads or writes.
	InFiles
	// Anywhere is the whole corpus, except for an ordinary page that can't be read.
	Anywhere
)

// An Input is a part of a corpus without which some rules have nothing to check.
type Input struct {
	// The description leaves out the path, so that moving it isn't a loss: "the manifest".
	What string
	Path string
}

// Group returns the part of the name before the slash.
func (r *Rule) Group() string {
	group, _, _ := strings.Cut(r.Name, "/")
	return group
}

// MaxSeverity returns the highest severity of the rule's findings, unless the settings choose one.
func (r *Rule) MaxSeverity() diag.Severity {
	if r.CanFail {
		return diag.Error
	}
	return r.Severity
}

// ListedSummary returns the summary for a list that shows [Rule.MaxSeverity].
func (r *Rule) ListedSummary() string {
	if r.CanFail {
		return r.Summary + " (usual severity: " + r.Severity.String() + ")"
	}
	return r.Summary
}

// A DocumentFunc is the part of a rule that checks one document.
type DocumentFunc func(*Pass, *corpus.Document)

// A Stage is a step of a check. A later stage can see the results of the earlier ones.
type Stage uint8

// The stages, in order.
const (
	// StageMain is for all ordinary rules.
	StageMain Stage = iota
	// StageSuppressions can call [Pass.Silences].
	StageSuppressions
	// StageBaseline sees which entries of [Pass.Baseline] were used.
	StageBaseline
	// StageChange compares the corpus with [Pass.Base]. It runs only if there is a base.
	StageChange
)

// enabled reports whether a configuration lets the rule run.
func (r *Rule) enabled(cfg *config.Config) bool {
	if severity, set := cfg.SeverityOf(r.Name); set {
		return severity != diag.Off
	}
	return !r.OptIn
}
