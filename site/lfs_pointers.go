package site

import (
	"io"
	"maps"
	"slices"

	"atelier/internal/base/safefs"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
)

// lfsHeader starts each pointer file. See https://github.com/git-lfs/git-lfs/blob/main/docs/spec.md.
const lfsHeader = "version https://git-lfs.github.com/spec/"

// LFSPointers returns the sorted paths of the copied files that are only Git LFS pointers, as in a checkout that
// hasn't fetched them.
func (s *Site) LFSPointers() []string {
	return xslices.Filter(slices.Sorted(maps.Values(s.copied)), func(name string) bool {
		file, err := safefs.OpenFile(s.fsys, name, filetree.MaxAssetSize)
		if err != nil {
			return false // copying reports it
		}
		defer file.Close()
		start, _ := io.ReadAll(io.LimitReader(file, int64(len(lfsHeader))))
		return string(start) == lfsHeader
	})
}
