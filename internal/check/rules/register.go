package rules

import (
	"fmt"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

// idReferences calls report for every register id in the documents and their front matter.
func idReferences(c *corpus.Corpus, report func(*corpus.Reference)) {
	for _, d := range c.Documents {
		for _, refs := range [][]*corpus.Reference{d.Requirements, d.References} {
			for _, ref := range refs {
				if ref.Kind == corpus.ToID && !ref.Generated {
					report(ref)
				}
			}
		}
	}
}

// wrongRange says what is wrong with the form of a range of ids, or returns "".
func wrongRange(m *parse.Mention) string {
	switch {
	case m.RangeEnd == 0:
	case m.RangeEnd < m.Number:
		return "ends before it starts"
	case m.RangeEnd == m.Number:
		return "contains only one id"
	case m.RangeEnd-m.Number >= parse.MaxRange:
		return fmt.Sprintf("exceeds the limit of %d ids", parse.MaxRange)
	case m.Excess:
		return "is ignored, because earlier ranges in this document already contain thousands of ids"
	}
	return ""
}

// atEntry is the row of a registered id as the other end of a finding.
func atEntry(e *corpus.Entry, message string) diag.Related {
	return diag.Related{File: e.Register.Document.File, Span: e.Mention.Span, Message: message}
}

// mostPlaces limits the related places of a finding.
const mostPlaces = 10
