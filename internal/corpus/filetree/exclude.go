package filetree

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
)

// Skips reports whether a folder is skipped. This applies to hidden folders except .github,
// dependencies outside a collection, and (in a corpus) names that start with an underscore.
// For example, it skips vendor and domains/_drafts, but not the domain in domains/vendor.
func Skips(sel *Selection, name string) bool {
	base := path.Base(name)
	if name == GitHubFolder {
		return false
	}
	if strings.HasPrefix(base, ".") || (strings.HasPrefix(base, "_") && !sel.Plain) {
		return true
	}
	if base != "node_modules" && base != "vendor" {
		return false
	}
	for _, glob := range sel.Collections {
		if root := CollectionRoot(glob); root != "." && strings.HasPrefix(name, root+"/") {
			return false
		}
	}
	return true
}

// Reads reports whether a file at this path would be read as a document.
func Reads(sel *Selection, name string) bool {
	skipped := UnreadReason(sel, name) != ""
	if rest, found := strings.CutPrefix(name, GitHubFolder+"/"); found {
		skipped = config.Hidden(rest) || sel.Excluded(name)
	}
	return !skipped && config.MatchDocument(sel.Documents(), name)
}

// UnreadReason is like [ExclusionReason], but allows the roadmap and the phase file to be in a hidden folder.
func UnreadReason(sel *Selection, name string) string {
	if config.Hidden(name) && (name == sel.Roadmap || name == sel.Phase) {
		return settingsReason(sel, name)
	}
	return ExclusionReason(sel, name)
}

// ExclusionReason returns the reason why a path is neither read nor published, regardless
// of collections, or "". For example, .notes/a.md is hidden, and node_modules/a/README.md is in a skipped folder.
func ExclusionReason(sel *Selection, name string) string {
	if config.Hidden(name) {
		return "it is hidden or in a hidden folder"
	}
	for dir := path.Dir(name); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if Skips(sel, dir) {
			return fmt.Sprintf("atelier skips folders named “%s”", path.Base(dir))
		}
	}
	return settingsReason(sel, name)
}

// settingsReason returns why the settings or git leave out a path, or "".
func settingsReason(sel *Selection, name string) string {
	switch {
	case slices.ContainsFunc(sel.Corpora, func(folder string) bool { return InFolder(name, folder) }):
		return "it is in a separate corpus"
	case config.Match(sel.Exclude, name):
		return "the configuration excludes it"
	case sel.Excluded(name):
		return "git ignores it"
	}
	return ""
}

// SkipReason returns why a file isn't read as a document, as a clause such as "git ignores it".
// It returns "" if the file is read.
func SkipReason(sel *Selection, name string) string {
	why := UnreadReason(sel, name)
	if why == "" && !Reads(sel, name) {
		return "it isn't in “collections” or “pages”"
	}
	return why
}

func (t *Tree) noteSkipped(sel *Selection, folder string) {
	encloses := func(glob string) bool { return strings.HasPrefix(folder, CollectionRoot(glob)+"/") }
	if !Skips(sel, folder) {
		return
	}
	globs := sel.Collections
	if strings.HasPrefix(path.Base(folder), "_") && sel.IsOtherFolder(folder) {
		globs = sel.Pages
	} else if !slices.ContainsFunc(globs, encloses) {
		return
	}
	entries, _ := fs.ReadDir(t.fsys, folder) // the folder is skipped either way
	isMarker := func(e fs.DirEntry) bool { return e.Name() == config.SiteMarker }
	isDocument := func(e fs.DirEntry) bool {
		name := path.Join(folder, e.Name())
		return source.IsMarkdown(name) && config.Match(globs, name) && !sel.Excluded(name)
	}
	if slices.ContainsFunc(entries, isDocument) && !slices.ContainsFunc(entries, isMarker) {
		t.Skipped = append(t.Skipped, folder)
	}
}
