package filetree

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/safefs"
)

// isSeparate reports whether a folder that no setting names is a built site or a corpus of its own. It records
// such a corpus.
func (t *Tree) isSeparate(sel *Selection, folder string) bool {
	if sel.Plain || !sel.IsOtherFolder(folder) { // the settings of a plain tree already exclude them
		return false
	}
	entries := t.List(folder)
	if _, isSite := entries[config.SiteMarker]; isSite {
		return true
	}
	_, isCorpus := entries[config.FileName]
	_, hasManifest := entries["MANIFEST.md"]
	if !isCorpus && (hasManifest || entries["domains"] || entries["languages"]) {
		sub, err := fs.Sub(t.fsys, folder)
		isCorpus = err == nil && IsCorpusRoot(sub)
	}
	switch settings := path.Join(folder, config.FileName); {
	case !isCorpus:
	case sel.Excluded(folder), sel.Excluded(settings):
		t.Ignored = append(t.Ignored, folder, settings) // so that the glob matches something
	default:
		t.Corpora = append(t.Corpora, folder)
	}
	return isCorpus
}

// addHiddenRoadmap adds the roadmap if it is in a hidden folder, which the walk doesn't enter.
func (t *Tree) addHiddenRoadmap(sel *Selection) {
	name := sel.Roadmap
	if !config.Hidden(name) || UnreadReason(sel, name) != "" || slices.Contains(t.Documents, name) {
		return
	}
	switch info, err := fs.Lstat(t.fsys, name); {
	case err != nil, info.IsDir():
	case lacksContent(sel, name, info.Mode()):
		t.Ignored = append(t.Ignored, name)
	default:
		t.document(name, fs.FileInfoToDirEntry(info))
	}
}

// HiddenRoadmaps returns the files in hidden folders that are named like the roadmap, unless the settings say which
// file the roadmap is.
func (t *Tree) HiddenRoadmaps(sel *Selection) (names []string) {
	if sel.Plain || sel.Origins["roadmap"] != "" {
		return nil
	}
	for _, folder := range t.hidden {
		left := 10_000 // entries, because a hidden folder may be the cache of a tool
		_ = fs.WalkDir(t.fsys, folder, func(name string, entry fs.DirEntry, err error) error {
			left--
			switch {
			case left < 0:
				return fs.SkipAll
			case err != nil:
			case entry.IsDir() && (safefs.IsGitDir(entry.Name()) || sel.GitIgnores(name)):
				return fs.SkipDir
			case entry.Type().IsRegular() && strings.EqualFold(entry.Name(), sel.Roadmap) && !sel.Excluded(name):
				names = append(names, name)
			}
			return nil
		})
	}
	return names
}
