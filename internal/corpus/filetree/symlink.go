package filetree

import (
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/parse"
)

// atelier never reads through a symbolic link, because a committed link could expose a local file
// such as .git/config. A target is only read and published under its own path.

// maxLinks limits a chain of symbolic links, which may be circular.
const maxLinks = 40

// Resolve resolves the symbolic links in a path, which doesn't have to exist. The error is ErrOutside if
// a link leaves the tree, and ErrLinkCycle for a cycle.
func (t *Tree) Resolve(name string) (string, error) { return resolve(t.fsys, name, t.entry) }

// ResolveLinks is like [Tree.Resolve], for any file system.
func ResolveLinks(fsys fs.FS, name string) (string, error) {
	return resolve(fsys, name, func(dir, name string) (exists, link bool) {
		info, err := fs.Lstat(fsys, path.Join(dir, name))
		return err == nil, err == nil && info.Mode()&fs.ModeSymlink != 0
	})
}

func resolve(fsys fs.FS, name string, entry func(dir, name string) (exists, link bool)) (string, error) {
	real := "."
	rest := strings.Split(name, "/")
	followed := 0
	for len(rest) > 0 {
		part := rest[0]
		rest = rest[1:]
		switch part {
		case "", ".":
			continue
		case "..":
			if real == "." {
				return name, ErrOutside
			}
			real = path.Dir(real)
			continue
		}
		at := child(real, part)
		exists, link := entry(real, part)
		if !exists {
			if name := path.Join(at, path.Join(rest...)); name != ".." && !strings.HasPrefix(name, "../") {
				return name, nil
			}
			return name, ErrOutside
		}
		if !link {
			real = at
			continue
		}
		followed++
		if followed > maxLinks {
			return name, ErrLinkCycle
		}
		target, err := fs.ReadLink(fsys, at)
		if err != nil || path.IsAbs(target) || filepath.IsAbs(target) {
			return name, ErrOutside
		}
		rest = append(strings.Split(filepath.ToSlash(target), "/"), rest...)
	}
	return real, nil
}

// entry reports whether a folder has an entry, and whether that is a symbolic link.
func (t *Tree) entry(dir, name string) (exists, link bool) {
	_, exists = t.List(dir)[name]
	t.mu.Lock()
	defer t.mu.Unlock()
	return exists, t.links[child(dir, name)]
}

// reportSymlinks reports symbolic links to documents or domains that aren't read under their own path.
// For example, domains/api/a.md may link to another document, but not to a file outside the root.
func (t *Tree) reportSymlinks(sel *Selection) {
	globs := sel.NamedDocuments()
	var missing []string
	for _, name := range t.linked {
		real, err := t.Resolve(name)
		exists, folder, _ := t.Find(real)
		_, found := slices.BinarySearch(t.Documents, real)
		message := ""
		hint := "replace the link with the file itself"
		switch {
		case config.MatchDocument(globs, name):
			switch {
			case found && config.MatchDocument(globs, real):
				continue
			case err == ErrOutside:
				message = "this symbolic link points outside the corpus"
				hint = "replace the link with a copy of its target"
			case err == ErrLinkCycle:
				message = "this is a circular symbolic link"
				hint = "replace the link with the file itself, or remove it"
			case !exists:
				message = "this is a broken symbolic link"
				hint = "restore the target, or remove the link"
			default:
				message = "this is a symbolic link, which atelier never follows"
			}
			t.Unreadable[name] = parse.Unreadable(name, message, hint)
			missing = append(missing, name)
		case !config.Match(globs, config.PrinciplesOf(name)):
			continue
		case err == ErrOutside && (path.Ext(name) != "" || !config.Match(sel.Collections, config.PrinciplesOf(name))):
			continue // probably a link to a file: a domain is named like a folder
		case err == nil && (!exists || !folder || t.reads(real)):
			continue
		default:
			t.problem(name, "this is a symbolic link to a folder, so its documents are skipped",
				"replace the link with the folder itself")
		}
	}
	t.Documents = append(t.Documents, missing...)
	slices.Sort(t.Documents)
}

// reads reports whether a folder contains any document.
func (t *Tree) reads(folder string) bool {
	at, _ := slices.BinarySearch(t.Documents, folder+"/")
	return at < len(t.Documents) && InFolder(t.Documents[at], folder)
}

// The errors of [Tree.Resolve].
var (
	ErrOutside   = errors.New("the path leaves the root")
	ErrLinkCycle = errors.New("the symbolic links form a cycle")
)
