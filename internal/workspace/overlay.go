package workspace

import (
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing/fstest"

	"atelier/internal/base/memfs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
)

// An overlayFS shows a file system after some changes. It is immutable. The FileInfo of a changed
// file has no Sys value, which tells the loader to compare content instead of timestamps.
//
// A folder on disk stays visible after its last file is deleted, as it does after [Workspace.Apply].
type overlayFS struct {
	base    fs.FS
	changes []source.Change
	written fstest.MapFS
	upper   *memfs.FS // shows written
	deleted map[string]bool
	omitted map[string]bool // see [filetree.Checkout.Omitted]
}

// newOverlayFS applies changes to base. If a path occurs twice, the later change wins.
func newOverlayFS(base fs.FS, changes []source.Change) *overlayFS {
	o := &overlayFS{
		base:    base,
		changes: changes,
		written: fstest.MapFS{},
		deleted: map[string]bool{},
	}
	for _, c := range changes {
		switch {
		case !fs.ValidPath(c.Path) || c.Path == ".":
		case c.Delete:
			delete(o.written, c.Path)
			o.deleted[c.Path] = true
		default:
			delete(o.deleted, c.Path)
			o.written[c.Path] = &fstest.MapFile{Data: c.New, Mode: 0o644}
		}
	}
	if below, isOverlay := base.(*overlayFS); isOverlay {
		o.omitted = below.omitted
	}
	o.upper = memfs.New(o.written)
	return o
}

func (o *overlayFS) isEmpty() bool { return len(o.written)+len(o.deleted) == 0 }

// with returns the file system after further changes.
func (o *overlayFS) with(changes []source.Change) *overlayFS {
	return newOverlayFS(o.base, slices.Concat(o.changes, changes))
}

// layer returns the file system that is responsible for a path.
func (o *overlayFS) layer(name string) fs.FS {
	if o.written[name] != nil || o.deleted[name] {
		return o.upper
	}
	if o.upper.HasFolder(name) {
		if _, err := fs.Lstat(o.base, name); err != nil {
			return o.upper
		}
	}
	return o.base
}

// mergePaths applies the changes to a list of the files in base.
func (o *overlayFS) mergePaths(paths []string) []string {
	if o.isEmpty() {
		return paths
	}
	paths = xslices.Filter(paths, func(name string) bool { return !o.deleted[name] })
	paths = slices.AppendSeq(paths, maps.Keys(o.written))
	slices.Sort(paths)
	return slices.Compact(paths)
}

func (o *overlayFS) ReadFile(name string) ([]byte, error)   { return fs.ReadFile(o.layer(name), name) }
func (o *overlayFS) Lstat(name string) (fs.FileInfo, error) { return fs.Lstat(o.layer(name), name) }
func (o *overlayFS) ReadLink(name string) (string, error)   { return fs.ReadLink(o.layer(name), name) }

// Stat follows a symbolic link of the upper layer into both layers.
func (o *overlayFS) Stat(name string) (fs.FileInfo, error) {
	if file := o.written[name]; file != nil && file.Mode&fs.ModeSymlink != 0 {
		target, err := filetree.ResolveLinks(o, name)
		if err != nil {
			return nil, &fs.PathError{Op: "stat", Path: name, Err: err}
		}
		name = target
	}
	return fs.Stat(o.layer(name), name)
}

// ReadDir merges the listings of both layers.
func (o *overlayFS) ReadDir(dir string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(o.layer(dir), dir)
	if err != nil || o.isEmpty() {
		return entries, err
	}
	byName := map[string]fs.DirEntry{}
	if o.upper.HasFolder(dir) {
		written, _ := fs.ReadDir(o.upper, dir) // it has this folder
		for _, e := range written {
			byName[e.Name()] = e
		}
	}
	for _, e := range entries {
		if name := path.Join(dir, e.Name()); o.written[name] == nil && !o.deleted[name] {
			byName[e.Name()] = e
		}
	}
	compareNames := func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) }
	return slices.SortedFunc(maps.Values(byName), compareNames), nil
}

func (o *overlayFS) Open(name string) (fs.File, error) {
	file, err := o.layer(name).Open(name)
	if err != nil || o.isEmpty() {
		return file, err
	}
	if info, err := file.Stat(); err != nil || !info.IsDir() {
		return file, nil
	}
	entries, err := o.ReadDir(name)
	if err != nil {
		_ = file.Close()
		return nil, err
	}
	return &overlayDir{file, entries}, nil
}

// An overlayDir is an open folder with a merged listing.
type overlayDir struct {
	fs.File
	unread []fs.DirEntry
}

func (d *overlayDir) ReadDir(n int) ([]fs.DirEntry, error) {
	if n > 0 && len(d.unread) == 0 {
		return nil, io.EOF
	}
	if n <= 0 || n > len(d.unread) {
		n = len(d.unread)
	}
	entries := d.unread[:n:n]
	d.unread = d.unread[n:]
	return entries, nil
}
