package check

import (
	"fmt"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
)

// AtFile starts a finding about a whole file, which doesn't have to exist.
func AtFile(c *corpus.Corpus, name string) *diag.Diagnostic {
	if d := c.Document(name); d != nil {
		return diag.At(d.File, d.TitleOrStart(), name)
	}
	return diag.At(source.NewFile(name, nil), source.Span{}, name)
}

// AtSetting starts a finding about a key of the configuration file.
func AtSetting(cfg *config.Config, key, value string) *diag.Diagnostic {
	file, span := cfg.Location(key)
	return diag.At(file, span, key+" "+value)
}

// PlannedFor turns a finding into a warning if a phase, which may be nil, will fix it.
func PlannedFor(phase *corpus.RoadmapPhase, found *diag.Diagnostic) *diag.Diagnostic {
	if phase != nil {
		found.Planned = true
		found.Severity = diag.Warning
		found.Message += " (planned for " + phase.ID + ")"
		found.Hint += "; this is an error once " + phase.ID + " is complete"
	}
	return found
}

// OrNearest returns "; did you mean “X”?" with the closest candidate, or "". A very short
// name is close to too many candidates.
func OrNearest(name string, candidates []string) string {
	const shortest = 4
	if near := fuzzy.Nearest(name, candidates); near != "" && len(name) >= shortest {
		return fmt.Sprintf("; did you mean “%s”?", near)
	}
	return ""
}
