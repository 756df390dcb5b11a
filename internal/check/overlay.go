package check

import (
	"bytes"
	"io/fs"
	"slices"
)

// overlay is a file system in which some files have another content. The metadata of such a
// file is hidden: a [corpus.Loader] compares it to find out whether a file has changed.
type overlay struct {
	fs.FS
	files map[string][]byte
}

// Open implements [fs.FS].
func (o *overlay) Open(name string) (fs.File, error) {
	file, err := o.FS.Open(name)
	content, replaced := o.files[name]
	if err != nil || !replaced {
		return file, err
	}
	return &replacedFile{file, bytes.NewReader(content)}, nil
}

// Stat implements [fs.StatFS].
func (o *overlay) Stat(name string) (fs.FileInfo, error) {
	info, err := fs.Stat(o.FS, name)
	return o.describe(name, info), err
}

// Lstat implements [fs.ReadLinkFS].
func (o *overlay) Lstat(name string) (fs.FileInfo, error) {
	info, err := fs.Lstat(o.FS, name)
	return o.describe(name, info), err
}

// ReadLink implements [fs.ReadLinkFS].
func (o *overlay) ReadLink(name string) (string, error) { return fs.ReadLink(o.FS, name) }

// ReadDir implements [fs.ReadDirFS].
func (o *overlay) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(o.FS, name)
	entries = slices.Clone(entries)
	for i, e := range entries {
		path := e.Name()
		if name != "." {
			path = name + "/" + path
		}
		if _, replaced := o.files[path]; replaced {
			entries[i] = replacedEntry{e, o, path}
		}
	}
	return entries, err
}

// describe is what an overlay says about a file. A symbolic link is described as
// it is.
func (o *overlay) describe(name string, info fs.FileInfo) fs.FileInfo {
	content, replaced := o.files[name]
	if !replaced || info == nil || !info.Mode().IsRegular() {
		return info
	}
	return replacedInfo{info, int64(len(content))}
}

type replacedEntry struct {
	fs.DirEntry
	overlay *overlay
	path    string
}

func (e replacedEntry) Info() (fs.FileInfo, error) {
	info, err := e.DirEntry.Info()
	return e.overlay.describe(e.path, info), err
}

type replacedInfo struct {
	fs.FileInfo
	size int64
}

func (i replacedInfo) Size() int64 { return i.size }
func (i replacedInfo) Sys() any    { return nil }

type replacedFile struct {
	fs.File
	content *bytes.Reader
}

func (f *replacedFile) Read(b []byte) (int, error) { return f.content.Read(b) }

func (f *replacedFile) Stat() (fs.FileInfo, error) {
	info, err := f.File.Stat()
	if err != nil {
		return nil, err
	}
	return replacedInfo{info, f.content.Size()}, nil
}
