package lockfile

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"atelier/internal/base/config"
	"atelier/internal/base/safefs"
)

// ReadFiles returns the content of the files in [Dir], including the lock file, by their path from the
// root. It skips hidden files, which editors and file managers leave behind. A symbolic link is an
// error, and so is a folder that exceeds the limits. If there is no such folder, the result is empty.
func ReadFiles(fsys fs.FS) (map[string][]byte, error) {
	for _, dir := range []string{path.Dir(Dir), Dir} {
		if info, err := fs.Lstat(fsys, dir); errors.Is(err, fs.ErrNotExist) {
			return nil, nil
		} else if err != nil || !info.IsDir() {
			return nil, fmt.Errorf("%s isn't a regular folder", dir)
		}
	}
	files := map[string][]byte{}
	room := int64(MaxSize)
	err := fs.WalkDir(fsys, Dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || config.Hidden(SourcePath(name)) {
			return err
		}
		if len(files) > maxFiles {
			return fmt.Errorf("%s has more than %d files", Dir, maxFiles)
		}
		content, err := safefs.ReadFile(fsys, name, room)
		if err != nil {
			return fmt.Errorf("cannot read %s: %w", name, safefs.Cause(err))
		}
		files[name] = append([]byte{}, content...)
		room = room - int64(len(content))
		return nil
	})
	return files, err
}

// Pins reports whether the lock lists a file with this content. The lock may be nil.
func (l *Lock) Pins(name string, content []byte) bool {
	return l != nil && l.Files[SourcePath(name)] == Hash(content)
}
