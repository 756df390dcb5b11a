// Package siterules contains the check rules of the site. They don't need to build it.
package siterules

import (
	"atelier/internal/base/diag"
	"atelier/internal/check"
)

// Checks are the rules for the URLs and the navigation of the site.
var Checks = check.Catalog{
	Rules: []*check.Rule{
		{
			Name:     "site/address-taken",
			Summary:  "the URL of a document, file, or alias is already in use",
			Severity: diag.Warning,
			CanFail:  true,
			Tier:     diag.TierIndependent,
			Corpus:   siteAddressTaken,
		},
		{
			Name:     "site/dangling-nav-entry",
			Summary:  "an entry of the navigation leads to no document",
			Severity: diag.Error,
			Tier:     diag.TierIndependent,
			Corpus:   siteDanglingNavEntry,
		},
	},
}
