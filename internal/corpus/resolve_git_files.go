package corpus

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
)

// A RepositoryFS is a file system that can ask git about its repository. With another kind of file
// system, links that leave the root aren't resolved.
type RepositoryFS interface {
	fs.FS
	// WouldIgnore reports which of the paths git ignores, even if they don't exist.
	WouldIgnore(paths []string) map[string]bool
	// RepositoryFiles returns the sorted paths of all files from the top of the repository, or nil.
	RepositoryFiles() []string
}

// A fileList is a result of [RepositoryFS.RepositoryFiles].
type fileList []string

// listRepository returns nil if the corpus isn't part of a repository.
func (c *Corpus) listRepository() fileList {
	if git, ok := c.tree.FS().(RepositoryFS); ok {
		if files := fileList(git.RepositoryFiles()); files.has(path.Clean(c.Checkout.Folder)) {
			return files
		}
	}
	return nil
}

// has reports whether a clean path is a file or a folder.
func (l fileList) has(name string) bool {
	_, isFile := slices.BinarySearch(l, name)
	i, _ := slices.BinarySearch(l, name+"/")
	return isFile || name == "." || (i < len(l) && strings.HasPrefix(l[i], name+"/"))
}

// lacks reports whether a path is certainly missing. The list doesn't cover the content of
// submodules and symbolic links.
func (l fileList) lacks(name string) bool {
	for i, c := range name {
		if c != '/' {
			continue
		}
		if _, opaque := slices.BinarySearch(l, name[:i]); opaque {
			return false
		}
	}
	return len(l) > 0 && !l.has(name)
}

// outsideTarget resolves a link that leaves the corpus root. It uses only the names that git lists.
func (r *resolver) outsideTarget(ref *Reference, name string) {
	full := r.repositoryPath(name)
	switch {
	case !leavesRoot(ref.Path) || leavesRoot(full): // through a symbolic link, or out of the repository
	case r.c.repository() != nil && r.c.repository().has(full):
		*ref = Reference{Status: Resolved, Path: ref.Path, UnpublishedReason: "it is outside the corpus"}
	case r.c.repository().lacks(full):
		ref.Problem = NoTarget
	case !r.c.IsStrict(r.d.Path):
		ref.Unverifiable = true
	}
}

// IsOnlyLocal reports whether an existing file or folder is missing from other clones.
func (c *Corpus) IsOnlyLocal(name string, isFolder bool) bool {
	if c.Checkout.GitIgnores(name) {
		return true
	}
	// The configuration doesn't list hidden files, and git doesn't store empty folders.
	inDoubt := config.Hidden(name) || (isFolder && !c.containsFile(name))
	return inDoubt && c.repository().lacks(path.Join(c.Checkout.Folder, name))
}

func (c *Corpus) containsFile(folder string) bool {
	for _, isFolder := range c.tree.List(folder) {
		if !isFolder {
			return true
		}
	}
	return false
}
