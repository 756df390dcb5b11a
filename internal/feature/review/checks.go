package review

import (
	"atelier/internal/base/diag"
	"atelier/internal/check"
)

// Checks are the rules for exceptions and for the ids of violations.
var Checks = check.Catalog{
	Rules: []*check.Rule{
		{
			Name:     "review/exception",
			Summary:  "an exception names an unknown violation or principle, or has expired",
			Severity: diag.Error,
			Tier:     diag.TierGenerated,
			Corpus:   reviewException,
		},
		{
			Name:     "violation/id-collision",
			Summary:  "two violations in one document have the same id",
			Severity: diag.Warning,
			Tier:     diag.TierLast,
			Document: violationIDCollision,
		},
	},
}
