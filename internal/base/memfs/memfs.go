// Package memfs is a read-only file system in memory, for large trees.
//
// The standard library has only [fstest.MapFS], which searches all of its files to open a folder or to miss a file.
// So walking it takes quadratic time. This package hands each request to a small MapFS with only the files that matter.
package memfs

import (
	"io/fs"
	"path"
	"strings"
	"testing/fstest"
)

// An FS has files and symbolic links. Its folders are those above them.
type FS struct {
	// Files must not be changed.
	Files   fstest.MapFS
	folders map[string]fstest.MapFS // the direct entries of each folder, by their full paths
}

// New returns a file system with some files, by their paths.
func New(files fstest.MapFS) *FS {
	m := &FS{Files: files, folders: map[string]fstest.MapFS{}}
	for name, file := range files {
		m.list(name, file)
	}
	return m
}

// list adds a file or a folder to the entries of its parent.
func (m *FS) list(name string, file *fstest.MapFile) {
	parent := path.Dir(name)
	if !m.HasFolder(parent) {
		m.folders[parent] = fstest.MapFS{}
		if parent != "." && m.Files[parent] == nil {
			m.list(parent, &fstest.MapFile{Mode: fs.ModeDir | 0o555})
		}
	}
	m.folders[parent][name] = file
}

// HasFolder reports whether there are files below a path. It doesn't follow links.
func (m *FS) HasFolder(name string) bool { return m.folders[name] != nil }

// Open implements [fs.FS].
func (m *FS) Open(name string) (fs.File, error) {
	name = m.follow(name)
	return m.part(name).Open(name)
}

// Stat implements [fs.StatFS].
func (m *FS) Stat(name string) (fs.FileInfo, error) { return m.Lstat(m.follow(name)) }

// Lstat implements [fs.ReadLinkFS].
func (m *FS) Lstat(name string) (fs.FileInfo, error) {
	name = m.followFolders(name)
	return m.part(name).Lstat(name)
}

// ReadLink implements [fs.ReadLinkFS].
func (m *FS) ReadLink(name string) (string, error) {
	name = m.followFolders(name)
	return m.part(name).ReadLink(name)
}

// part returns the files that matter for a path whose folders aren't links.
func (m *FS) part(name string) fstest.MapFS {
	if file := m.Files[name]; file != nil {
		return fstest.MapFS{name: file}
	}
	return m.folders[name]
}

// followFolders is like follow, but keeps the last element of the path.
func (m *FS) followFolders(name string) string {
	if folder, base := path.Split(name); folder != "" && fs.ValidPath(name) {
		if folder = m.follow(path.Clean(folder)); folder == "" {
			return ""
		}
		return path.Join(folder, base)
	}
	return name
}

// follow resolves the symbolic links in a path. For an absolute link or a cycle, it returns "", which no file has.
func (m *FS) follow(name string) string {
	const maxLinks = 40 // as on Linux
	for range maxLinks {
		link := m.firstLink(name)
		if link == "" {
			return name
		}
		target := string(m.Files[link].Data)
		if path.IsAbs(target) {
			break
		}
		name = path.Join(path.Dir(link), target, name[len(link):])
	}
	return ""
}

// firstLink returns the shortest part of a path that is a symbolic link, or "".
func (m *FS) firstLink(name string) string {
	end := 0
	for element := range strings.SplitSeq(name, "/") {
		end += len(element)
		if file := m.Files[name[:end]]; file != nil && file.Mode.Type() == fs.ModeSymlink {
			return name[:end]
		}
		end++
	}
	return ""
}
