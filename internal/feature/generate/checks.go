package generate

import (
	"atelier/internal/base/diag"
	"atelier/internal/check"
)

// Checks are the rules for generated blocks and agent files.
var Checks = check.Catalog{
	Rules: []*check.Rule{
		{
			Name:     "generated/markers",
			Summary:  "the markers of a generated block are unpaired, misnamed, or misplaced",
			Severity: diag.Error,
			Tier:     diag.TierComparisons,
			Blocks:   check.Blocks{Matrix: check.Anywhere, Checklists: check.Anywhere},
			Document: unknownBlocks,
			Corpus:   generatedMarkers,

			MeansUnchecked: true,
		},
		{
			Name:     "generated/stale",
			Summary:  "a generated block is outdated",
			Severity: diag.Error,
			Tier:     diag.TierGenerated,
			Corpus:   generatedStale,
		},
		{
			Name:     "matrix/missing-domain",
			Summary:  "a hand-written matrix has no rows for a domain",
			Severity: diag.Error,
			Tier:     diag.TierLast,
			Corpus:   matrixMissingDomain,
		},
	},
	Extensions: map[string]func(*check.Pass){"trace/coverage-claim": outdatedText},
}
