package safefs

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
)

// ErrChanged means that a file wasn't written because it changed after it was read.
var ErrChanged = errors.New("it changed while atelier was running, and nothing was written to it; " +
	"run the command again")

// TestHookBeforeExchange is called right before a file is replaced. Only tests set it, to save
// the file at the worst moment. It is exported because the tests of whole commands need it too.
var TestHookBeforeExchange = func(name string) {}

// Replace writes a file below root, whole or not at all. old is what the file contained
// when it was read, or nil if it didn't exist. If that's no longer true, the file stays as it
// is and the error is [ErrChanged].
//
// The new content is written to a temporary file in the same folder, which then takes the
// place of the file. Permissions are kept, and a symbolic link within root is
// followed. Files that aren't regular and read-only files are refused.
func Replace(root *os.Root, name string, old, content []byte) error {
	return inLockedDir(root, name, func(r *replacement) error {
		r.old = old
		r.new = content
		return r.run()
	})
}

// Overwrite is like [Replace] for a file whose content doesn't matter, such as a report.
// It holds neither the old nor the new content in memory.
func Overwrite(root *os.Root, name string, write func(io.Writer) error) error {
	return inLockedDir(root, name, func(r *replacement) error {
		err := r.writeTemp(write)
		if err == nil {
			err = r.Rename(r.temp, r.name)
		}
		if err != nil {
			_ = r.Remove(r.temp)
		}
		return err
	})
}

// inLockedDir follows the links of a path, and starts a replacement with the lock of its folder.
func inLockedDir(root *os.Root, name string, replace func(*replacement) error) error {
	target, err := followLinks(root, name)
	if err != nil {
		return err
	}
	folder, err := lockDir(root, path.Dir(target))
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", name, Cause(err))
	}
	defer folder.close()
	base := path.Base(target)
	if err := replace(&replacement{lockedDir: folder, name: base, temp: tempName(base, randomBytes())}); err != nil {
		return fmt.Errorf("cannot write %s: %w", name, Cause(err))
	}
	return nil
}

// A replacement is a file that gets new content.
type replacement struct {
	*lockedDir
	name     string // in the folder
	temp     string // the name of the temporary file
	old, new []byte
}

func (r *replacement) run() error {
	if _, err := r.mode(); err != nil {
		return err
	}
	current, err := ReadIfExists(r.FS(), r.name)
	switch {
	case err != nil:
		return err
	case current != nil && bytes.Equal(current, r.new):
		return nil
	case (current == nil) != (r.old == nil) || !bytes.Equal(current, r.old):
		return ErrChanged
	}
	writeNew := func(w io.Writer) error {
		_, err := w.Write(r.new)
		return err
	}
	if err := r.writeTemp(writeNew); err != nil {
		_ = r.Remove(r.temp)
		return err
	}
	if r.old == nil {
		return r.create()
	}
	return r.exchange()
}

// mode returns the permissions of the file, or of a new one.
func (r *replacement) mode() (fs.FileMode, error) {
	switch info, err := r.Lstat(r.name); {
	case errors.Is(err, fs.ErrNotExist):
		return 0o644, nil
	case err != nil:
		return 0, err
	case !info.Mode().IsRegular():
		return 0, errors.New("it isn't a regular file")
	case info.Mode().Perm()&0o222 == 0:
		return 0, errors.New("it is read-only; make it writable first")
	default:
		return info.Mode().Perm(), nil
	}
}

// writeTemp writes the temporary file, with the permissions of the file.
func (r *replacement) writeTemp(write func(io.Writer) error) error {
	mode, err := r.mode()
	if err != nil {
		return err
	}
	file, err := r.OpenFile(r.temp, os.O_CREATE|os.O_EXCL|os.O_WRONLY, mode)
	if err != nil {
		return fmt.Errorf("cannot create a file in its folder: %w", Cause(err))
	}
	err = write(file)
	if _, statErr := r.Lstat(r.name); statErr == nil {
		_ = file.Chmod(mode) // undo the umask, if the file system has permissions
	}
	if err == nil {
		err = file.Sync()
	}
	return cmp.Or(err, file.Close())
}

// create renames the temporary file, unless someone has created the file in the meantime.
func (r *replacement) create() error {
	TestHookBeforeExchange(r.name)
	err := r.Link(r.temp, r.name)
	switch {
	case errors.Is(err, fs.ErrExist):
		err = ErrChanged
	case err != nil: // a file system without hard links
		_, err = r.Lstat(r.name)
		if err == nil {
			err = ErrChanged
		} else {
			err = r.Rename(r.temp, r.name)
		}
	}
	_ = r.Remove(r.temp)
	return err
}

// exchange puts the new content in place. The file and the temporary file exchange their
// names in one step, so that a text saved until then is in the temporary file. Then
// that text, and not the new content, is put back.
func (r *replacement) exchange() error {
	temp := r.temp
	r.temp = tempName(r.name, append(fingerprint(r.old), fingerprint(r.new)...))
	if err := r.Rename(temp, r.temp); err != nil {
		_ = r.Remove(temp)
		return err
	}
	TestHookBeforeExchange(r.name)
	if err := r.swap(r.temp, r.name); err != nil {
		return r.compareAndRename()
	}
	if r.isUnmodified(r.temp, fingerprint(r.old)) {
		_ = r.Remove(r.temp) // or the next command does
		return nil
	}
	return r.restore(fingerprint(r.new))
}

// compareAndRename is [replacement.exchange] for systems that can't exchange names.
func (r *replacement) compareAndRename() error {
	current, err := ReadIfExists(r.FS(), r.name)
	if err == nil && (current == nil || !bytes.Equal(current, r.old)) {
		err = ErrChanged
	}
	if err == nil {
		err = r.Rename(r.temp, r.name)
	}
	if err != nil {
		_ = r.Remove(r.temp)
	}
	return err
}

// restore moves a person's text from the temporary file back to the file, which should have the
// fingerprint ours. If the person has saved again, the newest text stays in the file, and
// the earlier text is kept under another name.
func (r *replacement) restore(ours []byte) error {
	TestHookBeforeExchange(r.name)
	switch err := r.swap(r.temp, r.name); {
	case err == nil && !r.isUnmodified(r.temp, ours):
		_ = r.swap(r.temp, r.name)
	case err == nil, r.Link(r.temp, r.name) == nil: // the person may have removed the file
		_ = r.Remove(r.temp)
		return ErrChanged
	}
	return fmt.Errorf("it was saved more than once while atelier was running. "+
		"It has the newest text, and %s has an earlier version; compare the two, then delete the earlier version",
		r.keepCopy())
}

// keepCopy gives the temporary file a name that no command deletes, and returns that name.
func (r *replacement) keepCopy() string {
	kept := r.name + ".saved-" + hex.EncodeToString(randomBytes()[:4])
	if err := r.Rename(r.temp, kept); err != nil {
		return r.temp
	}
	return kept
}

// isUnmodified reports whether a file has the content with the fingerprint and nobody is
// writing to it.
func (f *lockedDir) isUnmodified(name string, sum []byte) bool {
	if info, err := f.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	file, err := f.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	if openForWriting(file) {
		return false
	}
	hash := sha256.New()
	_, err = file.WriteTo(hash)
	return err == nil && bytes.Equal(hash.Sum(nil)[:fingerprintSize], sum)
}

// fingerprintSize is the length in bytes of a hash in the name of a temporary file.
const fingerprintSize = 8

func fingerprint(content []byte) []byte {
	sum := sha256.Sum256(content)
	return sum[:fingerprintSize]
}

func randomBytes() []byte {
	var b [fingerprintSize]byte
	_, _ = rand.Read(b[:]) // never fails: crypto/rand ends the program instead
	return b[:]
}

// ReadIfExists returns the content of a regular file, or nil if there is none.
func ReadIfExists(fsys fs.FS, name string) ([]byte, error) {
	info, err := fs.Stat(fsys, name)
	if errors.Is(err, fs.ErrNotExist) || (err == nil && !info.Mode().IsRegular()) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return fs.ReadFile(fsys, name)
}
