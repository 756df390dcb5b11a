package check

import (
	"fmt"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/corpus"
)

// Grouped merges each group of findings into one finding with related locations, for display.
// Suppressions, baselines, and fixes need the separate findings.
func (out Result) Grouped() Result {
	groups := map[string][]*diag.Diagnostic{}
	key := func(d *diag.Diagnostic) string { return fmt.Sprint(d.Rule, "\x00", d.Group, "\x00", d.Planned) }
	for _, d := range out.Diagnostics {
		if d.Group != "" && !out.Baselined[d] {
			groups[key(d)] = append(groups[key(d)], d)
		}
	}
	first := map[*diag.Diagnostic]bool{}
	for _, group := range groups {
		first[primaryFinding(group)] = true
	}
	joined := out.Filter(func(i int) bool {
		d := out.Diagnostics[i]
		return d.Group == "" || out.Baselined[d] || first[d]
	})
	for i, d := range joined.Diagnostics {
		if group := groups[key(d)]; len(group) > 1 && !out.Baselined[d] {
			joined.Diagnostics[i] = join(d, group)
		}
	}
	return joined
}

// Mistakes returns what a report would show for some findings: one per group, and no follow-ups. It is the
// unit in which all commands count a baseline, although the file has an entry for each place.
func Mistakes(c *corpus.Corpus, findings []*diag.Diagnostic) []*diag.Diagnostic {
	shown := withhold(c, findings, nil)
	return Result{Diagnostics: shown, Fingerprints: make([]string, len(shown))}.Grouped().Diagnostics
}

// primaryFinding returns the finding at which a group is shown: the first in the file with the
// definition, which the author probably has open, or else the first.
func primaryFinding(group []*diag.Diagnostic) *diag.Diagnostic {
	for _, d := range group {
		if len(d.Related) > 0 && d.Related[0].File == d.File {
			return d
		}
	}
	return group[0]
}

// maxPlaces limits the locations that a finding lists. The message still counts them all.
const maxPlaces = 1000

// join returns a copy of first with the locations of the other findings.
func join(first *diag.Diagnostic, group []*diag.Diagnostic) *diag.Diagnostic {
	d := *first
	d.Message += " (and " + plaintext.Count(len(group)-1, "more place") + ")"
	d.Related = slices.Clone(d.Related)
	for _, other := range group[:min(len(group), maxPlaces)] {
		if other == first {
			continue
		}
		message := "and here"
		if other.Message != first.Message {
			message = other.Message
		}
		d.Related = append(d.Related, diag.Related{File: other.File, Span: other.Span, Message: message})
	}
	d.Fix = JoinFixes(group)
	return &d
}

// JoinFixes merges the fixes of a group. It returns nil if there aren't any.
func JoinFixes(group []*diag.Diagnostic) *diag.Fix {
	fix := &diag.Fix{Safe: true}
	places := 0
	for _, d := range group {
		if d.Fix == nil {
			fix.Safe = false
			continue
		}
		places++
		if places == 1 {
			fix.Title = d.Fix.Title
		} else if fix.Title != d.Fix.Title {
			fix.Title = "fix each occurrence"
		}
		fix.Safe = fix.Safe && d.Fix.Safe
		fix.Edits = append(fix.Edits, d.Fix.Edits...)
	}
	if places == 0 {
		return nil
	}
	fix.Title = fmt.Sprintf("%s (%d of %d places)", fix.Title, places, len(group))
	return fix
}
