package rules

import (
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var registerUndefinedID = &check.Rule{
	Name:     "register/undefined-id",
	Severity: diag.Error,
	Summary:  "a document names an id that no register defines",
	Part: func(p *check.Pass) {
		previous := map[string]*corpus.Entry{} // caches placeFor
		idReferences(p.Corpus, func(ref *corpus.Reference) {
			// A malformed range and a broken link have their own findings.
			if ref.Status != corpus.Dangling || len(ref.MissingIDs) == 0 || wrongRange(ref.Mention) != "" || inBrokenLink(ref) {
				return
			}
			id := ref.MissingIDs[0]
			if previous[id] == nil {
				previous[id] = placeFor(p.Corpus, id)
			}
			p.Report(undefinedID(p.Corpus, ref, previous[id]))
		})
	},
}

// undefinedID returns the finding for one citation. All citations of an id form one group.
func undefinedID(c *corpus.Corpus, ref *corpus.Reference, previous *corpus.Entry) *diag.Diagnostic {
	found := diag.At(ref.From.File, ref.Span, ref.Text).About(".").Say("no register defines “%s”", ref.Text).
		Help("correct the id, or add a row for it to %s", previous.Register.Document.Path)
	found.Group = strings.Clone(ref.MissingIDs[0])
	switch near := c.Entry(ref.Suggestion); {
	case ref.Mention.RangeEnd > 0:
		found.Say("the range “%s” includes %s, which no register defines", ref.Text, corpus.JoinIDs(ref.MissingIDs))
	case near != nil: // the fix is safe if only leading zeros differ
		return found.With(atEntry(near, "the closest match")).DidYouMean(near.ID).SafeIf(near.Mention.Number == ref.Mention.Number)
	}
	return found.With(atEntry(previous, "its row would be next to this one"))
}
