package safefs

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// FoldName returns the same text for names that differ only in case or Unicode normalization.
func FoldName(name string) string { return strings.ToLower(strings.ToUpper(norm.NFC.String(name))) }

// Spell returns a clean path in fsys with each part spelled as its folder lists it. That changes the path only on a
// file system that ignores case, as those of macOS and Windows do by default. A part that doesn't exist stays as it is.
func Spell(fsys fs.FS, name string) string {
	spelled := "."
	for part := range strings.SplitSeq(name, "/") {
		spelled = path.Join(spelled, spellEntry(fsys, spelled, part))
	}
	return spelled
}

// RequireSpelling returns an error that names the right spelling, if [Spell] would change a path.
func RequireSpelling(fsys fs.FS, name string) error {
	if spelled := Spell(fsys, name); spelled != name {
		return fmt.Errorf("%s means %s here, because the file system ignores case; "+
			"use that spelling, or choose another path", name, spelled)
	}
	return nil
}

// spellAbsolute is like [Spell], for an absolute path of the operating system.
func spellAbsolute(name string) string {
	dir := filepath.Dir(name)
	if dir == name {
		return name
	}
	return filepath.Join(spellAbsolute(dir), spellEntry(os.DirFS(dir), ".", filepath.Base(name)))
}

// spellEntry returns the name under which a folder lists an entry.
func spellEntry(fsys fs.FS, dir, name string) string {
	for _, variant := range []string{strings.ToUpper(name), strings.ToLower(name), name} {
		if _, err := fs.Lstat(fsys, path.Join(dir, variant)); err != nil {
			return name // the case matters here, or the entry doesn't exist
		}
	}
	entries, _ := fs.ReadDir(fsys, dir) // without a listing, the name stays
	listed := name
	for _, entry := range entries {
		if entry.Name() == name {
			return name
		}
		if FoldName(entry.Name()) == FoldName(name) {
			listed = entry.Name()
		}
	}
	return listed
}
