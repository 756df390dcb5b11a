package filetree

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"sync"

	"atelier/internal/base/diag"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// Read returns the content of a file, or else an empty document with a finding.
func (t *Tree) Read(name string) ([]byte, *parse.Document) { return content(t.fsys, name) }

// A textFile is the result of [Tree.File].
type textFile struct {
	file     *source.File
	problems []*diag.Diagnostic
}

// File returns a text file, or else the findings that say why it can't be read. If the file doesn't exist, both
// are nil. It reads each file only once.
func (t *Tree) File(name string) (*source.File, []*diag.Diagnostic) {
	if isFolder, exists := t.List(path.Dir(name))[path.Base(name)]; !exists || isFolder {
		return nil, nil
	}
	read, _ := t.textFiles.LoadOrStore(name, sync.OnceValue(func() textFile { return t.readText(name) }))
	result := read.(func() textFile)()
	return result.file, result.problems
}

func (t *Tree) readText(name string) textFile {
	data, problem := t.Read(name)
	switch {
	case problem != nil:
		return textFile{problems: problem.Problems}
	case source.Invalid(data) >= 0:
		return textFile{problems: parse.Bytes(name, data).Problems}
	}
	return textFile{file: source.NewFile(name, data)}
}

// content reads a file. On failure, it returns an empty document with a finding.
func content(fsys fs.FS, name string) ([]byte, *parse.Document) {
	data, err := safefs.ReadFile(fsys, name, parse.MaxFileSize)
	if err != nil {
		return nil, unreadable(name, err)
	}
	return data, nil
}

// unreadable converts a read error into an empty document with a finding.
func unreadable(name string, err error) *parse.Document {
	reason := err
	if pathError, ok := errors.AsType[*fs.PathError](err); ok {
		reason = pathError.Err
	}
	message := fmt.Sprintf("the file can't be read: %v", reason)
	hint := "fix or remove the file"
	var tooLarge *safefs.TooLargeError
	switch {
	case errors.As(err, &tooLarge):
		return parse.TooLarge(name, tooLarge.Size)
	case errors.Is(err, safefs.ErrLink):
		message = "this is a symbolic link, which atelier never follows"
		hint = "replace the link with the file itself"
	case errors.Is(err, safefs.ErrNotRegular):
		message = "this isn't a regular file"
		hint = "remove it, or replace it with a regular file"
	case errors.Is(err, fs.ErrNotExist):
		message = "the file no longer exists"
		hint = "run the command again"
	case errors.Is(err, fs.ErrPermission):
		return parse.Excludable(name, "the file can't be read: permission denied", "make the file readable (chmod)")
	}
	return parse.Unreadable(name, message, hint)
}

// FS returns the file system that the tree lists.
func (t *Tree) FS() fs.FS { return t.fsys }
