package check

import (
	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
)

// A Result contains the findings of a check, with the configuration and suppressions applied.
type Result struct {
	Diagnostics []*diag.Diagnostic
	// Fingerprints has one entry for each of the Diagnostics.
	Fingerprints []string
	// Suppressed are the findings that a comment silences, with its reason.
	Suppressed []Suppressed
	// Baselined are the findings of Diagnostics that the baseline accepts.
	Baselined map[*diag.Diagnostic]bool
	// Found are the findings of the main stage, also those that are silenced or withheld.
	Found []*diag.Diagnostic
	// Unchecked are the findings that say that a check is off, also those that are silenced or withheld.
	Unchecked []*diag.Diagnostic
	// Ran has the names of the rules that are chosen and enabled.
	Ran map[string]bool
}

// A Suppressed finding is one that a comment in its document silences.
type Suppressed struct {
	*diag.Diagnostic
	Reason string
}

// Filter returns a result with only the findings for whose index keep returns true.
func (out Result) Filter(keep func(i int) bool) Result {
	kept := out
	kept.Diagnostics = nil
	kept.Fingerprints = nil
	for i, d := range out.Diagnostics {
		if keep(i) {
			kept.Diagnostics = append(kept.Diagnostics, d)
			kept.Fingerprints = append(kept.Fingerprints, out.Fingerprints[i])
		}
	}
	return kept
}

// Accepted returns the findings that the baseline accepts.
func (out Result) Accepted() []*diag.Diagnostic {
	return xslices.Filter(out.Diagnostics, func(d *diag.Diagnostic) bool { return out.Baselined[d] })
}

// IsErrorOrWarning reports whether a finding is an error or a warning.
func IsErrorOrWarning(d *diag.Diagnostic) bool { return d.Severity >= diag.Warning }
