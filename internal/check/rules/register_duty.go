package rules

import (
	"slices"
	"sort"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// requiresCell is the place of the Requires cell of an entry.
func requiresCell(e *corpus.Entry) source.Span {
	if cell := e.Register.Table.Cell(e.Row, "Requires"); cell != nil {
		return cell.Span
	}
	return e.Mention.Span
}

// notInForce are the statuses of an id that doesn't apply yet, or no longer applies.
var notInForce = []string{"planned", "pending", "proposed", "draft", "rejected", "superseded", "withdrawn", "deprecated", "retired"}

// owed reports whether a duty is due: its id is in force, and a document has been written
// in its phase or later.
func owed(c *corpus.Corpus, e *corpus.Entry) bool {
	standing, _, _ := strings.Cut(folded(e.Status), " ")
	if slices.Contains(notInForce, strings.Trim(standing, ",;:")) {
		return false
	}
	since, ok := corpus.ParseSince(e.Since)
	if !ok || c.Manifest == nil {
		return true
	}
	return slices.ContainsFunc(c.Manifest.Rows, func(r *corpus.ManifestRow) bool {
		_, dated := corpus.ParseSince(r.SinceText)
		return dated && !r.Planned && r.Since.Compare(since) >= 0
	})
}

// dutiesMet returns the duties that a section meets, including its subsections.
func dutiesMet(d *corpus.Document, s *parse.Section) map[string]bool {
	i := sort.Search(len(d.Tables), func(i int) bool { return d.Tables[i].Span.Start >= s.Body.Start })
	fences := d.Fences[sort.Search(len(d.Fences), func(i int) bool { return d.Fences[i].Span.Start >= s.Body.Start }):]
	return map[string]bool{
		"table": i < len(d.Tables) && d.Tables[i].Span.Start < s.Body.End,
		"fence": slices.ContainsFunc(fences, func(f *parse.Fence) bool { return !f.Indented && f.Span.Start < s.Body.End }),
	}
}
