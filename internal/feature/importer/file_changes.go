package importer

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"atelier/internal/base/lockfile"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
)

// gitignore overrides patterns of the repository, such as "data/", that would drop a domain.
const gitignore = "# Commit all imported files, even if a pattern further up matches them.\n!*/\n![!.]*\n"

// Changes returns the changes that replace the imported files of a root with the copy. Unless force
// is set, it is an error if that would discard an edit. A new revision alone changes nothing.
func (c *Copy) Changes(root fs.FS, force bool) ([]source.Change, error) {
	current, err := lockfile.ReadFiles(root)
	if err != nil {
		return nil, fmt.Errorf("%w; remove it, and run the command again", err)
	}
	old, err := lockfile.Parse(current[lockfile.Path])
	if err != nil && current[lockfile.Path] != nil && !force {
		return nil, fmt.Errorf("cannot read %s: %w; to replace the copy, add --force", lockfile.Path, err)
	}
	var out []source.Change
	var edited []string
	for _, name := range slices.Sorted(maps.Keys(current)) {
		if name == lockfile.Path || c.Lock.Pins(name, current[name]) { // an interrupted run may have written it
			continue
		}
		if !force && !old.Pins(name, current[name]) {
			edited = append(edited, name)
		}
		wanted := c.Files[name]
		out = append(out, source.Change{Path: name, Old: current[name], New: wanted, Delete: wanted == nil})
	}
	if len(edited) > 0 {
		return nil, editedError(old, edited)
	}
	for _, name := range slices.Sorted(maps.Keys(c.Files)) {
		if current[name] == nil {
			out = append(out, source.Change{Path: name, New: c.Files[name]})
		}
	}
	if old == nil || force { // otherwise, the user may have removed the line
		out = append(out, excludeFromPrettier(root)...)
	}
	if sameContent(old, c.Lock) {
		return out, nil
	}
	if _, err := fs.Lstat(root, lockfile.LocalPath(".gitignore")); errors.Is(err, fs.ErrNotExist) {
		out = append(out, source.Change{Path: lockfile.LocalPath(".gitignore"), New: []byte(gitignore)})
	}
	return append(out, source.Change{Path: lockfile.Path, Old: current[lockfile.Path], New: c.Lock.Encode()}), nil
}

// editedError names every file whose text --force would discard. The old lock may be nil.
func editedError(old *lockfile.Lock, names []string) error {
	var b strings.Builder
	for _, name := range names {
		what := "was edited"
		if old == nil || old.Files[lockfile.SourcePath(name)] == "" {
			what = "was added"
		}
		fmt.Fprintf(&b, "\n  %s %s", plaintext.SafeLine(name), what)
	}
	return fmt.Errorf("the copy has local changes; move your text out of it, "+
		"or add --force to discard all of them:%s", b.String())
}

// sameContent reports whether two locks differ at most in their revision. The old one may be nil.
func sameContent(old, now *lockfile.Lock) bool {
	if old == nil {
		return false
	}
	repinned := *old
	repinned.Revision = now.Revision
	return bytes.Equal(repinned.Encode(), now.Encode())
}
