package safefs

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"syscall"
)

// Errors for files that atelier refuses to read.
var (
	ErrLink       = errors.New("it is a symbolic link")
	ErrNotRegular = errors.New("it is not a regular file")
)

// MaxFileSize is the size in bytes of the largest file that [ReadFile] accepts under any limit.
const MaxFileSize = 64 << 20

// A TooLargeError is the error for a file above the limit.
type TooLargeError struct {
	Size, Limit int64 // in bytes
}

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("its size (%d bytes) exceeds the limit of %d bytes", e.Size, e.Limit)
}

// StatFile returns the file info. It fails unless the file is regular and has at most limit bytes.
func StatFile(fsys fs.FS, name string, limit int64) (fs.FileInfo, error) {
	info, err := fs.Lstat(fsys, name)
	if err == nil {
		err = checkRegular(info)
	}
	if err == nil && info.Size() > limit {
		err = &TooLargeError{info.Size(), limit}
	}
	return info, err
}

// OpenFile opens a regular file with at most limit bytes.
func OpenFile(fsys fs.FS, name string, limit int64) (fs.File, error) {
	if _, err := StatFile(fsys, name, limit); err != nil {
		return nil, err
	}
	return fsys.Open(name)
}

// ReadFile returns the content of a regular file with at most limit bytes.
func ReadFile(fsys fs.FS, name string, limit int64) ([]byte, error) {
	if _, err := StatFile(fsys, name, limit); err != nil {
		return nil, err
	}
	content, err := fs.ReadFile(fsys, name)
	if err == nil && int64(len(content)) > limit { // it has grown
		return nil, &TooLargeError{int64(len(content)), limit}
	}
	return content, err
}

func checkRegular(info fs.FileInfo) error {
	switch {
	case info.Mode()&fs.ModeSymlink != 0:
		return ErrLink
	case info.IsDir():
		return syscall.EISDIR
	case !info.Mode().IsRegular():
		return ErrNotRegular
	}
	return nil
}

// ReadNamed reads a file given on the command line. It may be a pipe, as in “--baseline
// <(command)”.
func ReadNamed(name string) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readAll(file, name)
}

// readAll returns the content of a file up to [MaxFileSize].
func readAll(file fs.File, name string) ([]byte, error) {
	size := int64(0)
	if info, err := file.Stat(); err == nil {
		size = min(max(info.Size(), 0), MaxFileSize)
	}
	b := bytes.NewBuffer(make([]byte, 0, size+bytes.MinRead))
	_, err := b.ReadFrom(io.LimitReader(file, MaxFileSize+1))
	content := b.Bytes()
	if err == nil && len(content) > MaxFileSize {
		err = &fs.PathError{Op: "read", Path: name, Err: fmt.Errorf("it is larger than %d MiB", MaxFileSize>>20)}
	}
	return content, err
}

type rootFS struct{ root *os.Root }

// RootFS returns a file system that opens only regular files and folders. It never follows a
// symbolic link or blocks on a pipe.
func RootFS(root *os.Root) fs.FS { return rootFS{root} }

// Open implements [fs.FS]. If somebody saves the file at that moment, it opens the new one.
func (t rootFS) Open(name string) (fs.File, error) {
	const attempts = 100
	var file fs.File
	var err error
	for range attempts {
		file, err = t.open(name)
		if !errors.Is(err, errReplaced) {
			break
		}
	}
	return file, err
}

var errReplaced = errors.New("it was replaced while atelier was opening it")

// open opens a file without blocking, because it may be a pipe, and then checks its type.
func (t rootFS) open(name string) (fs.File, error) {
	fail := func(err error) (fs.File, error) { return nil, &fs.PathError{Op: "open", Path: name, Err: err} }
	if !fs.ValidPath(name) {
		return fail(fs.ErrInvalid)
	}
	file, err := t.root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	if err == nil && !info.IsDir() {
		err = checkRegular(info)
		if err == nil {
			err = t.checkNoLinks(name, info)
		}
	}
	if err != nil {
		_ = file.Close()
		return fail(err)
	}
	return file, nil
}

// checkNoLinks returns an error if an open file was reached through a symbolic link.
func (t rootFS) checkNoLinks(name string, opened fs.FileInfo) error {
	info, err := t.root.Lstat(name)
	if err != nil {
		return err
	}
	for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
		above, err := t.root.Lstat(dir)
		if err != nil {
			return err
		}
		if above.Mode()&fs.ModeSymlink != 0 {
			return ErrLink
		}
	}
	switch {
	case info.Mode()&fs.ModeSymlink != 0:
		return ErrLink
	case !os.SameFile(info, opened):
		return errReplaced
	}
	return nil
}

// ReadFile implements [fs.ReadFileFS].
func (t rootFS) ReadFile(name string) ([]byte, error) {
	file, err := t.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return readAll(file, name)
}

// ReadDir implements [fs.ReadDirFS].
func (t rootFS) ReadDir(name string) ([]fs.DirEntry, error) { return fs.ReadDir(t.root.FS(), name) }

// Stat implements [fs.StatFS].
func (t rootFS) Stat(name string) (fs.FileInfo, error) { return fs.Stat(t.root.FS(), name) }

// Lstat implements [fs.ReadLinkFS].
func (t rootFS) Lstat(name string) (fs.FileInfo, error) { return fs.Lstat(t.root.FS(), name) }

// ReadLink implements [fs.ReadLinkFS].
func (t rootFS) ReadLink(name string) (string, error) { return fs.ReadLink(t.root.FS(), name) }
