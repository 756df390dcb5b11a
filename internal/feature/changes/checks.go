package changes

import (
	"embed"

	"atelier/internal/base/diag"
	"atelier/internal/check"
)

//go:embed doc/*.md
var rulePages embed.FS

// Checks are the rules for a change, which compare a corpus with its base.
var Checks = check.Catalog{
	Pages: rulePages,
	Rules: []*check.Rule{
		{
			Name:     "change/deleted-input",
			Summary:  "a change deletes a document that other rules depend on",
			Severity: diag.Error,
			Tier:     diag.TierIndependent,
			Stage:    check.StageChange,
			Corpus:   changeDeletedInput,
		},
		{
			Name:     "change/redirected-citation",
			Summary:  "an unchanged citation now names another principle",
			Severity: diag.Error,
			Tier:     diag.TierComparisons,
			Stage:    check.StageChange,
			Corpus:   changeRedirectedCitation,
		},
		{
			Name:     "change/weakened-check",
			Summary:  "a change may make atelier check less than before",
			Severity: diag.Warning,
			Tier:     diag.TierIndependent,
			Stage:    check.StageChange,
			Corpus:   changeWeakenedCheck,
		},
	},
}
