package filetree

import (
	"bytes"
	"io/fs"
	"path"

	"atelier/internal/base/config"
)

// IsCorpusRoot reports whether a folder without a configuration is a corpus root. It must have or list a
// domain, because other projects can also have a "domains" folder or a MANIFEST.md.
func IsCorpusRoot(fsys fs.FS) bool {
	cfg := config.Default()
	manifest, _ := content(fsys, cfg.Manifest)
	if manifestContent.Match(manifest) && bytes.Contains(manifest, []byte("first-principles")) {
		return true
	}
	for _, glob := range cfg.Collections {
		for _, below := range []string{"*", "*/*"} {
			pattern := path.Join(CollectionRoot(glob), below, config.PrinciplesFile)
			if found, _ := fs.Glob(fsys, pattern); len(found) > 0 {
				return true
			}
		}
	}
	return false
}
