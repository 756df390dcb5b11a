package refactor

import (
	"atelier/internal/base/diag"
	"atelier/internal/check"
)

// Checks are the rules for former names.
var Checks = check.Catalog{
	Rules: []*check.Rule{
		{
			Name:     "former/cited",
			Summary:  "a document cites something that was renamed or retired",
			Severity: diag.Error,
			Tier:     diag.TierRows,
			Document: formerCited,
		},
		{
			Name:     "former/invalid-row",
			Summary:  "a row in the table of former names leads nowhere",
			Severity: diag.Error,
			Tier:     diag.TierRows,
			Corpus:   formerInvalidRow,
		},
	},
}
