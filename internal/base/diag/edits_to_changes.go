package diag

import (
	"maps"
	"slices"

	"atelier/internal/base/source"
)

// Changes applies edits in memory, as [Apply] does. It returns one change per file, sorted by path.
func Changes(edits []Edit) []source.Change {
	byPath := map[string][]Edit{}
	for _, e := range edits {
		byPath[e.File.Path] = append(byPath[e.File.Path], e)
	}
	var changes []source.Change
	for _, path := range slices.Sorted(maps.Keys(byPath)) {
		file := byPath[path][0].File
		content, _ := Apply(file, byPath[path])
		changes = append(changes, source.Change{Path: path, Old: file.Content(), New: content})
	}
	return changes
}

// AppendInsertion adds an insertion to a list of edits. If the list has one for the same place, it
// extends that one, because [Apply] would skip the second.
func AppendInsertion(edits []Edit, e Edit) []Edit {
	samePlace := func(other Edit) bool { return other.File == e.File && other.Span == e.Span }
	if i := slices.IndexFunc(edits, samePlace); i >= 0 {
		edits[i].Text += e.Text
		return edits
	}
	return append(edits, e)
}
