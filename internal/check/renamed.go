package check

import (
	"fmt"
	"maps"
	"slices"
)

// A formerName is what became of a rule or group that no longer exists.
type formerName struct {
	// now is the rule that reports the same mistakes, or "" if the rule was removed.
	now string
	// because is the reason why the rule was removed.
	because string
}

const shownByCoverage = "the site's coverage page shows what is still missing"

// formerNames are the names that a configuration, a comment, a flag, or a baseline may
// still use.
var formerNames = map[string]formerName{
	"matrix":               {now: "generated"},
	"matrix/markers":       {now: "generated/markers"},
	"matrix/stale":         {now: "generated/stale"},
	"matrix/unknown-block": {now: "generated/unknown-block"},
	"review/markers":       {now: "generated/markers"},
	"review/stale":         {now: "generated/stale"},
	"review/unknown-block": {now: "generated/unknown-block"},

	"link/mutual":                    {now: "link/back-link"},
	"link/one-ended-acknowledgement": {now: "link/unused-acknowledgement"},
	"link/undefined-label":           {now: "link/malformed"},
	"link/unencoded":                 {now: "link/malformed"},
	"link/unfollowed-address":        {now: "link/malformed"},
	"manifest/unplaced-domain":       {now: "manifest/unlisted-document"},

	"anti-pattern/unused":              {because: shownByCoverage},
	"core/untraced":                    {because: shownByCoverage},
	"derivation/unannotated-principle": {because: shownByCoverage},
	"link/direction-claim":             {because: "link/back-link reports the links themselves"},
	"link/unbacked-cross-link":         {because: "a section doesn't need to repeat a cross-link from its heading"},

	"markdown/orphan-rows":         {now: "markdown/broken-table"},
	"markdown/ragged-row":          {now: "markdown/broken-table"},
	"markdown/swallowed-paragraph": {now: "markdown/broken-table"},
	"markdown/unescaped-pipe":      {now: "markdown/broken-table"},

	"roadmap/count-claim": {because: "it accepted almost any number"},
	"roadmap/phase-claim": {because: "it recognized only two kinds of sentences"},

	"suppression/misplaced":         {now: "suppression/malformed"},
	"suppression/no-reason":         {now: "suppression/malformed"},
	"suppression/unknown-directive": {now: "suppression/malformed"},
	"suppression/unknown-rule":      {now: "suppression/malformed"},
}

// Current returns the current name of a rule or group, or "" if it was removed. If the name
// is an old one, message says so.
func Current(name string) (now, message string) {
	former, old := formerNames[name]
	switch {
	case !old:
		return name, ""
	case former.now == "":
		return "", fmt.Sprintf("“%s” was removed because %s", name, former.because)
	}
	return former.now, fmt.Sprintf("“%s” is now “%s”", name, former.now)
}

// FormerNames returns the names of rules and groups that no longer exist.
func FormerNames() []string { return slices.Collect(maps.Keys(formerNames)) }
