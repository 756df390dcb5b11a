package roadmap

import (
	"atelier/internal/base/diag"
	"atelier/internal/check"
)

// Checks are the rules for the roadmap and phase.json.
var Checks = check.Catalog{
	Rules: []*check.Rule{
		{
			Name:     "roadmap/missing-deliverable",
			Summary:  "a completed phase in the roadmap names a file that doesn't exist",
			Severity: diag.Error,
			Tier:     diag.TierLast,
			Document: missingDeliverables,
		},
		{
			Name:     "roadmap/status-mismatch",
			Summary:  "the roadmap and phase.json disagree about what is complete",
			Severity: diag.Error,
			Tier:     diag.TierRows,
			Corpus:   roadmapStatusMismatch,
			Inputs:   inputs,
		},
		{
			Name:     "roadmap/uncovered-requirement",
			Summary:  "a requirement has no phase, or is still open in a completed phase",
			Severity: diag.Warning,
			Tier:     diag.TierLast,
			Corpus:   roadmapUncoveredRequirement,
		},
		{
			Name:     "roadmap/unknown-phase",
			Summary:  "the manifest names a phase that isn't in the roadmap",
			Severity: diag.Error,
			Tier:     diag.TierLinks, // it explains findings about the order
			Corpus:   roadmapUnknownPhase,
		},
		{
			Name:      "roadmap/unread-phase",
			Summary:   "a phase in the roadmap has no milestone or no number",
			Severity:  diag.Warning,
			Tier:      diag.TierLast,
			Heuristic: true, // other projects have roadmaps in their own format
			Document:  roadmapUnreadPhase,

			MeansUnchecked: true,
		},
	},
	Extensions: map[string]func(*check.Pass){
		"format/contradiction": contradictions,
		"source/unreadable":    unreadableState,
	},
}
