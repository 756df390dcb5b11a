package rules

import (
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

// unfollowedAddress checks that an external link has a scheme that the site supports.
func unfollowedAddress(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	l := ref.Link
	if l == nil || ref.Status != corpus.External || corpus.Follows(l.Destination) || l.Kind == parse.HTMLLink {
		return nil
	}
	found := diag.At(ref.From.File, l.Span, l.Destination).Help("use an http, https, or mailto URL, or remove the link")
	switch scheme := corpus.Scheme(l.Destination); {
	case scheme == "ftp":
		return found.Say("browsers no longer open “ftp” links")
	case scheme != "": // it may work on a site that another tool builds
		return found.Say("the site doesn't support “%s” links, so readers see plain text", scheme).InfoIf(!c.HoldsDomains())
	case ref.Fault != corpus.NoScheme:
		return nil
	}
	scheme := "https://"
	if strings.Contains(l.Destination, "@") {
		scheme = "mailto:"
	}
	found.Severity = diag.Info
	return found.Say("“%s” has no scheme, so browsers treat it as a file name", l.Destination).
		Help("change it to “%s”", scheme+l.Destination).Suggest("add the scheme", point(l.Span.Start), scheme)
}
