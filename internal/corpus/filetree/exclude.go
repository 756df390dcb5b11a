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
func Skips(cfg *config.Config, name string) bool {
	base := path.Base(name)
	if name == GitHubFolder {
		return false
	}
	if strings.HasPrefix(base, ".") || (strings.HasPrefix(base, "_") && !cfg.Plain) {
		return true
	}
	if base != "node_modules" && base != "vendor" {
		return false
	}
	for _, glob := range cfg.Collections {
		if root := CollectionRoot(glob); root != "." && strings.HasPrefix(name, root+"/") {
			return false
		}
	}
	return true
}

// Reads reports whether a file at this path would be read as a document.
func Reads(cfg *config.Config, name string) bool {
	skipped := UnreadReason(cfg, name) != ""
	if rest, found := strings.CutPrefix(name, GitHubFolder+"/"); found {
		skipped = config.Hidden(rest) || cfg.Excluded(name)
	}
	return !skipped && config.MatchDocument(cfg.Documents(), name)
}

// UnreadReason is like [ExclusionReason], but allows the roadmap and the phase file to be in a hidden folder.
func UnreadReason(cfg *config.Config, name string) string {
	if config.Hidden(name) && (name == cfg.Roadmap || name == cfg.Phase) {
		return settingsReason(cfg, name)
	}
	return ExclusionReason(cfg, name)
}

// ExclusionReason returns the reason why a path is neither read nor published, regardless
// of collections, or "". For example, .notes/a.md is hidden, and node_modules/a/README.md is in a skipped folder.
func ExclusionReason(cfg *config.Config, name string) string {
	if config.Hidden(name) {
		return "it is hidden or in a hidden folder"
	}
	for dir := path.Dir(name); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if Skips(cfg, dir) {
			return fmt.Sprintf("atelier skips folders named “%s”", path.Base(dir))
		}
	}
	return settingsReason(cfg, name)
}

// settingsReason returns why the settings or git leave out a path, or "".
func settingsReason(cfg *config.Config, name string) string {
	switch {
	case slices.ContainsFunc(cfg.Corpora, func(folder string) bool { return InFolder(name, folder) }):
		return "it is in a separate corpus"
	case config.Match(cfg.Exclude, name):
		return "the configuration excludes it"
	case cfg.Excluded(name):
		return "git ignores it"
	}
	return ""
}

// SkipReason returns why a file isn't read as a document, as a clause such as "git ignores it".
// It returns "" if the file is read.
func SkipReason(cfg *config.Config, name string) string {
	why := UnreadReason(cfg, name)
	if why == "" && !Reads(cfg, name) {
		return "it isn't in “collections” or “pages”"
	}
	return why
}

func (t *Tree) noteSkipped(cfg *config.Config, folder string) {
	encloses := func(glob string) bool { return strings.HasPrefix(folder, CollectionRoot(glob)+"/") }
	if !Skips(cfg, folder) {
		return
	}
	globs := cfg.Collections
	if strings.HasPrefix(path.Base(folder), "_") && cfg.IsOtherFolder(folder) {
		globs = cfg.Pages
	} else if !slices.ContainsFunc(globs, encloses) {
		return
	}
	entries, _ := fs.ReadDir(t.fsys, folder) // the folder is skipped either way
	isMarker := func(e fs.DirEntry) bool { return e.Name() == config.SiteMarker }
	isDocument := func(e fs.DirEntry) bool {
		name := path.Join(folder, e.Name())
		return source.IsMarkdown(name) && config.Match(globs, name) && !cfg.Excluded(name)
	}
	if slices.ContainsFunc(entries, isDocument) && !slices.ContainsFunc(entries, isMarker) {
		t.Skipped = append(t.Skipped, folder)
	}
}
