package source

import (
	"bytes"
	"io/fs"
	"slices"
)

// A Change creates, replaces, or deletes one file. A move is a deletion and a creation.
type Change struct {
	// Path is relative to the corpus root, with slashes.
	Path string
	// Old is the content that the change is based on, or nil if the file doesn't exist yet.
	Old []byte
	// New is the content after the change, unless Delete is set.
	New    []byte
	Delete bool
	// Unedited means that the change certainly removes only text that atelier generated.
	Unedited bool
	// Mode has the permissions of a moved file, or is 0.
	Mode fs.FileMode
}

// MergeChanges combines consecutive changes into one per file, in the order of first appearance.
// It leaves out files that end up as they were.
func MergeChanges(changes ...Change) []Change {
	var merged []Change
	index := map[string]int{}
	for _, c := range changes {
		if i, seen := index[c.Path]; seen {
			merged[i].New = c.New
			merged[i].Delete = c.Delete
			merged[i].Unedited = merged[i].Unedited && c.Unedited
		} else {
			index[c.Path] = len(merged)
			merged = append(merged, c)
		}
	}
	return slices.DeleteFunc(merged, func(c Change) bool {
		if c.Delete {
			return c.Old == nil
		}
		return c.Old != nil && bytes.Equal(c.Old, c.New)
	})
}

// BeforeMoves returns the changes to make if the files are moved afterward, instead of being deleted
// and created. moves maps old paths to new ones.
func BeforeMoves(changes []Change, moves map[string]string) []Change {
	origins := map[string]string{}
	for from, to := range moves {
		origins[to] = from
	}
	var inPlace, moved []Change
	for _, c := range changes {
		if from, found := origins[c.Path]; found {
			moved = append(moved, Change{Path: from, New: c.New})
		} else {
			inPlace = append(inPlace, c)
		}
	}
	return MergeChanges(append(inPlace, moved...)...)
}
