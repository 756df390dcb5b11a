package rules

import (
	"fmt"
	"path"
	"strings"
	"unicode"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var linkDangling = &check.Rule{
	Name:     "link/dangling",
	Severity: diag.Error,
	Summary:  "a link or path points to a file that doesn't exist",
	Part: eachLink(func(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
		switch {
		case ref.Status == corpus.Planned && ref.From.Kind != corpus.KindManifest:
			return plannedLink(c, ref)
		case ref.Status == corpus.Dangling && ref.Fault == corpus.NoTarget:
			return danglingLink(c, ref)
		}
		return nil
	}),
}

func danglingLink(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	written := writtenPath(ref)
	d := atPath(ref).About(ref.Path, c.Config.Manifest).Say("“%s” doesn't exist", written).Help("correct the path, or create the file")
	switch ext := path.Ext(ref.Path); {
	case ref.Unsure:
		d.Help("correct the path; if the target exists only on the published site, add it to uncheckedLinks in atelier.yaml")
	case c.Manifest != nil && (ref.Link == nil || ext == "" || strings.EqualFold(ext, ".md")):
		d.Help("correct the path, or list the document in the manifest as planned")
	}
	switch {
	case ref.Link == nil:
		d.Say("there is no document “%s”", written)
	case strings.HasPrefix(ref.Link.Destination, "[") && strings.Contains(ref.Link.Destination, "]("):
		return d.Say("the URL of this link is itself a link: %s", inQuotes(ref.Link.Destination)).Help("put only the URL in the parentheses")
	case written != ref.Path:
		d.Say("“%s” points to “%s”, which doesn't exist", written, ref.Path)
	}
	if hint := strayHint(written); hint != "" && ref.Link != nil {
		return d.Help("%s", hint)
	}
	if ref.Suggestion != "" {
		d.DidYouMean(pathTo(ref, ref.Suggestion))
	}
	if near := c.Document(ref.Suggestion); near != nil {
		d.With(shownTitle(near, "the closest match"))
	}
	return d
}

// strayHint returns the help for stray characters that turn a URL into a path, or "".
func strayHint(destination string) string {
	for _, r := range destination {
		if unicode.Is(unicode.Cf, r) {
			return fmt.Sprintf("remove the invisible character %U", r)
		}
	}
	for _, scheme := range []string{"https://", "http://"} {
		if at := strings.Index(destination, scheme); at > 0 {
			return fmt.Sprintf("remove “%s” before “%s”, because it turns the URL into a path", destination[:at], scheme)
		}
	}
	if strings.HasPrefix(destination, "(") {
		return "remove the second pair of parentheses"
	}
	return ""
}

// plannedLink uses the last tier, so that any other error in the link withholds its finding.
func plannedLink(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	d := atPath(ref).About(ref.Path, c.Config.Manifest).Help("write the document, or remove the link until it exists")
	d.Severity, d.Tier = diag.Warning, diag.Summaries
	if row := c.Manifest.RowOf(ref.Path); row != nil && row.SinceText != "" {
		return d.Say("“%s” is planned for %s, but doesn't exist yet", d.Target, row.SinceText).With(shownRow(c, row, "its row in the manifest"))
	}
	return d.Say("“%s” is planned, but doesn't exist yet", d.Target)
}
