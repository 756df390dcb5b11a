package diag

import (
	"maps"
	"slices"
	"strings"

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
		change := source.Change{Path: path, New: content}
		if !file.IsNew {
			change.Old = file.Content()
		}
		changes = append(changes, change)
	}
	return changes
}

// JoinInsertions makes one edit of the insertions at each place, because [Apply] would skip all but one of them.
func JoinInsertions(insertions []Edit) []Edit {
	var joined []Edit
	texts := map[Edit][]string{} // by the edit without its text
	for _, e := range insertions {
		place := Edit{File: e.File, Span: e.Span}
		if texts[place] == nil {
			joined = append(joined, place)
		}
		texts[place] = append(texts[place], e.Text)
	}
	for i, place := range joined {
		joined[i].Text = strings.Join(texts[place], "")
	}
	return joined
}
