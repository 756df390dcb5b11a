package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var linkOutsideRoot = &check.Rule{
	Name:     "link/outside-root",
	Severity: diag.Error,
	Summary:  "a link or path points outside the corpus",
	Part: eachLink(func(_ *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
		if ref.Fault != corpus.Outside {
			return nil
		}
		d := atPath(ref).Help("link to a document in the corpus, or to the URL of a published page")
		switch {
		case ref.Path == "":
			return d.Say("“%s” points to a file on the author's computer", d.Target)
		case ref.Path == ".." || strings.HasPrefix(ref.Path, "../"):
			return d.Say("“%s” points to “%s”, which is outside the corpus", d.Target, ref.Path)
		}
		return d.Say("“%s” points outside the corpus through a symbolic link", d.Target).
			Help("replace the symbolic link with a copy of the file, or link to the URL of a published page")
	}),
}
