package corpus

import (
	"bytes"
	"io/fs"
	"path"

	"atelier/internal/config"
)

// IsRoot reports whether a folder without a configuration is the root of a corpus: a
// domain is in one of the usual places, or the manifest lists one. Other projects have
// a folder "domains" and a MANIFEST.md too.
func IsRoot(fsys fs.FS) bool {
	cfg := config.Default()
	if manifest, _ := content(fsys, cfg.Manifest); bytes.Contains(manifest, []byte("first-principles")) {
		return true
	}
	for _, glob := range cfg.Collections {
		for _, below := range []string{"*", "*/*"} {
			if found, _ := fs.Glob(fsys, path.Join(collectionRoot(glob), below, cfg.Principles)); len(found) > 0 {
				return true
			}
		}
	}
	return false
}

// Strays are the paths of the files with the name for principles that belong to no
// collection, and so aren't read.
func (c *Corpus) Strays() []string { return c.tree.strays }
