package rules

import (
	"path"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var linkNotPublished = &check.Rule{
	Name:     "link/not-published",
	Severity: diag.Warning,
	Summary:  "a link points to a file that isn't published on the site",
	Part: eachLink(func(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
		if ref.Fault != corpus.NotPublished {
			return nil
		}
		d := diag.At(ref.From.File, pathSpan(ref), writtenPath(ref)).Say("“%s” isn't published on the site: %s", ref.Path, ref.Withheld)
		switch {
		case c.Config.GitIgnores(ref.Path):
			return d.Help("add the file to git, or remove the link")
		case strings.EqualFold(path.Ext(ref.Path), ".md"):
			return d.Help("move the file into a collection, or link to its URL")
		}
		return d.Help("set site.repository so that the site can link to the file in your repository, or use a full URL")
	}),
}
