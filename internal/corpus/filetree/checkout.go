package filetree

import (
	"path"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
)

// A Checkout has the facts about a corpus root that come from git and the disk, and not from the settings. The zero
// value is a complete checkout at the top of a repository that ignores nothing. Paths start at the root.
type Checkout struct {
	// Folder is the path of the root in its repository, such as "docs/", or "".
	Folder string
	// GitIgnored are the files and folders that git ignores. They aren't read.
	GitIgnored map[string]bool
	// Omitted has the files that a sparse checkout leaves out, and the submodules that aren't checked out.
	Omitted map[string]bool
	// Corpora are the folders of a plain tree that are corpora of their own, unless the settings exclude them.
	Corpora []string
	// Files are all files of a plain tree. Set them with [Checkout.SetFiles].
	Files []string

	listed map[string]bool // the Markdown files among Files, and the folders above them; nil lists all
}

// A Selection decides which files are read.
type Selection struct {
	*config.Config
	Checkout
}

// Excluded reports whether the settings or git leave out a path. Such a file is neither read nor published.
func (s *Selection) Excluded(name string) bool {
	return config.Match(s.Exclude, name) || s.GitIgnores(name)
}

// AtRevision returns the selection for another revision, which has these files.
func (s *Selection) AtRevision(files []string) *Selection {
	other := *s
	other.Omitted = nil
	if s.Plain {
		other.SetFiles(files)
	}
	return &other
}

// SetFiles limits a plain tree to some files.
func (c *Checkout) SetFiles(files []string) {
	c.Files = files
	c.listed = map[string]bool{}
	for _, file := range files {
		if !source.IsMarkdown(file) {
			continue
		}
		for ; !c.listed[file]; file = path.Dir(file) {
			c.listed[file] = true // "." is above all
		}
	}
}

// Lists reports whether a file or folder may be read. Only [Checkout.SetFiles] leaves some out.
func (c *Checkout) Lists(name string) bool { return c.listed == nil || c.listed[name] }

// GitIgnores reports whether git ignores a path or a folder above it.
func (c *Checkout) GitIgnores(name string) bool { return hasPathOrFolder(c.GitIgnored, name) }

// Omits reports whether a path belongs to the repository, but isn't checked out.
func (c *Checkout) Omits(name string) bool { return hasPathOrFolder(c.Omitted, name) }

func hasPathOrFolder(paths map[string]bool, name string) bool {
	for at := name; len(paths) > 0 && at != "." && at != "/"; at = path.Dir(at) {
		if paths[at] {
			return true
		}
	}
	return false
}
