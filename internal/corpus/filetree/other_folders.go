package filetree

import (
	"io/fs"
	"path"
	"slices"

	"atelier/internal/base/config"
)

// isSeparate reports whether a folder that no setting names is a built site or a corpus of its own. It records
// such a corpus.
func (t *Tree) isSeparate(cfg *config.Config, folder string) bool {
	if cfg.Plain || !cfg.IsOtherFolder(folder) { // the settings of a plain tree already exclude them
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
	if isCorpus && !cfg.Excluded(folder) && !cfg.Excluded(path.Join(folder, config.FileName)) {
		t.Corpora = append(t.Corpora, folder)
	}
	return isCorpus
}

// addHiddenRoadmap adds the roadmap if it is in a hidden folder, which the walk doesn't enter.
func (t *Tree) addHiddenRoadmap(cfg *config.Config) {
	name := cfg.Roadmap
	if !config.Hidden(name) || UnreadReason(cfg, name) != "" || slices.Contains(t.Documents, name) {
		return
	}
	if info, err := fs.Lstat(t.fsys, name); err == nil && !info.IsDir() {
		t.document(name, fs.FileInfoToDirEntry(info))
	}
}
