package diag

import (
	"cmp"
	"slices"
	"strings"

	"atelier/internal/base/source"
)

// Apply returns the original bytes of a file with the edits applied, and the edits that it
// applied. It skips edits that overlap an earlier edit or belong to another file.
// Inserted text gets the file's line endings.
func Apply(file *source.File, edits []Edit) ([]byte, []Edit) {
	content := file.Content()
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b Edit) int {
		return cmp.Or(
			cmp.Compare(a.Span.Start, b.Span.Start),
			cmp.Compare(a.Span.End, b.Span.End),
			cmp.Compare(a.Text, b.Text),
		)
	})
	var out []byte
	var made []Edit
	at := 0
	var last *Edit
	for _, e := range edits {
		overlaps := last != nil && (e.Span.Start < last.Span.End || e.Span == last.Span)
		if e.File != file || overlaps {
			continue
		}
		start := file.Original(e.Span.Start)
		end := file.Original(e.Span.End)
		out = append(out, content[at:start]...)
		out = append(out, strings.ReplaceAll(e.Text, "\n", file.LineEnd)...)
		at = end
		made = append(made, e)
		last = &e
	}
	return append(out, content[at:]...), made
}
