package safefs

import (
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"time"
)

// tempName names the temporary file for a file. The mark is random while the temporary file is
// being written. After that, it is the fingerprints of the old and the new content.
func tempName(name string, mark []byte) string {
	return "." + name + "." + hex.EncodeToString(mark) + ".atelier"
}

// MaxNameLength limits the bytes of a written file's base name. File systems allow 255, and the
// name of the temporary file is longer.
const MaxNameLength = 255 - len("...atelier") - 4*fingerprintSize

var tempNamePattern = regexp.MustCompile(`^\.(.+)\.([0-9a-f]{16})([0-9a-f]{16})?\.atelier$`)

// Recover removes the temporary files that killed processes left in one folder below root. If such a
// file has text that a person saved, it gets a visible name, which goes to warn, as failures do.
// It never replaces the file that it is named after, because it may come from a hostile commit.
func Recover(root *os.Root, name string, warn func(string, ...any)) {
	f, err := lockDir(root, name)
	if err != nil {
		return // a write to this folder reports the error
	}
	defer f.close()
	entries, _ := fs.ReadDir(f.FS(), ".")
	for _, e := range entries {
		parts := tempNamePattern.FindStringSubmatch(e.Name())
		if parts == nil || !e.Type().IsRegular() {
			continue
		}
		if mayBeInUse := f.lock == nil && !abandoned(e); mayBeInUse {
			continue
		}
		r := &replacement{lockedDir: f, name: parts[1], temp: e.Name()}
		if err := r.recover(parts[2], parts[3]); err != nil {
			warn("%s: %v", path.Join(name, r.name), err)
		}
	}
}

// abandoned reports whether a temporary file is so old that its command must have ended.
func abandoned(e fs.DirEntry) bool {
	info, err := e.Info()
	return err == nil && time.Since(info.ModTime()) > time.Hour
}

// recover cleans up after a killed command. old and new are the
// fingerprints in the name of its temporary file.
func (r *replacement) recover(old, new string) error {
	before, _ := hex.DecodeString(old) // the pattern accepts nothing else
	after, _ := hex.DecodeString(new)
	if new == "" || r.isUnmodified(r.temp, before) || r.isUnmodified(r.temp, after) {
		return r.Remove(r.temp)
	}
	return fmt.Errorf("%s may have text that was saved during an interrupted command; "+
		"compare the two, then delete that copy", r.keepCopy())
}

// IsTempFile reports whether a base name belongs to a temporary file of this package.
func IsTempFile(name string) bool { return tempNamePattern.MatchString(name) }
