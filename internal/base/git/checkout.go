package git

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing/fstest"

	"atelier/internal/base/xslices"
)

// A Checkout lists the paths at which the disk doesn't show what git records. They are relative to the folder.
type Checkout struct {
	// Links are the symbolic links that git wrote as files, as it does without core.symlinks.
	Links []string
	// Omitted are the files that a sparse checkout leaves out.
	Omitted []IndexEntry
	// EmptySubmodules are the submodules that aren't checked out.
	EmptySubmodules []string
}

// An IndexEntry is a file in git's index.
type IndexEntry struct{ Path, mode, id string }

// Checkout compares the index with the disk. A file that the user deleted or replaced isn't listed.
func (r *Repository) Checkout(ctx context.Context) (Checkout, error) {
	var c Checkout
	out, err := r.run(ctx, "ls-files", "-t", "--stage", "-z")
	for line := range strings.SplitSeq(string(out), "\x00") {
		meta, name, _ := strings.Cut(line, "\t")
		fields := strings.Fields(meta) // status, mode, id, stage
		if len(fields) != 4 || !fs.ValidPath(name) {
			continue
		}
		entry := IndexEntry{name, fields[1], fields[2]}
		isSkipped := fields[0] == "S"
		switch {
		case entry.mode == modeSubmodule && !r.isCheckedOut(name):
			c.EmptySubmodules = append(c.EmptySubmodules, name)
		case isSkipped && !r.isOnDisk(name):
			c.Omitted = append(c.Omitted, entry)
		case entry.mode == modeLink && r.isLinkAsFile(ctx, name):
			c.Links = append(c.Links, name)
		}
	}
	return c, err
}

func (r *Repository) isOnDisk(name string) bool {
	_, err := os.Lstat(filepath.Join(r.dir, name))
	return err == nil
}

// isLinkAsFile reports whether a link of the index is a regular file that git would commit as a link. With
// core.symlinks, such a file is the user's replacement for the link.
func (r *Repository) isLinkAsFile(ctx context.Context, name string) bool {
	info, err := os.Lstat(filepath.Join(r.dir, name))
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	if r.symlinks == "" {
		out, _ := r.run(ctx, "config", "--type=bool", "--default=true", "core.symlinks")
		r.symlinks = strings.TrimSpace(string(out))
	}
	return r.symlinks == "false"
}

// maxOmittedSize limits the bytes that [Repository.ReadOmitted] keeps in memory.
const maxOmittedSize = 256 << 20

// ReadOmitted returns the files of [Checkout.Omitted]. Links and the files that read selects have their content,
// unless a partial clone lacks it or it is too large. All others have [fs.ModeIrregular], so that reading fails.
func (r *Repository) ReadOmitted(
	ctx context.Context, entries []IndexEntry, read func(string) bool,
) (fstest.MapFS, error) {
	files := fstest.MapFS{}
	var wanted []IndexEntry
	var ids []string
	for _, e := range entries {
		files[e.Path] = &fstest.MapFile{Mode: fs.ModeIrregular}
		if e.mode == modeLink || read(e.Path) {
			wanted = append(wanted, e)
			ids = append(ids, e.id)
		}
	}
	if len(wanted) == 0 {
		return files, nil
	}
	// Only this form of the command never fetches what a partial clone lacks.
	list, err := r.run(ctx, "cat-file", "--batch-all-objects", "--unordered",
		"--batch-check=%(objectname) %(objectsize)")
	if err != nil {
		return nil, err
	}
	slices.Sort(ids)
	sizes := map[string]int{}
	for line := range strings.Lines(string(list)) {
		id, size, _ := strings.Cut(strings.TrimSpace(line), " ")
		if _, isWanted := slices.BinarySearch(ids, id); isWanted {
			sizes[id], _ = strconv.Atoi(size)
		}
	}
	var available []IndexEntry
	total := 0
	for _, e := range wanted {
		if size, exists := sizes[e.id]; exists && size <= MaxFileSize && total < maxOmittedSize {
			available = append(available, e)
			total += size
		}
	}
	contents, err := r.blobs(ctx, xslices.Map(available, func(e IndexEntry) string { return e.id }))
	for i, content := range contents {
		file := &fstest.MapFile{Data: content, Mode: 0o644}
		if available[i].mode == modeLink {
			file.Mode = fs.ModeSymlink
		}
		files[available[i].Path] = file
	}
	return files, err
}
