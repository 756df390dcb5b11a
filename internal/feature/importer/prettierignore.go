package importer

import (
	"bytes"
	"io/fs"
	"regexp"
	"slices"

	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
)

const prettierIgnore = ".prettierignore"

var (
	prettierFile = regexp.MustCompile(`^(\.prettierignore$|\.prettierrc|prettier\.config\.)`)
	ignoresCopy  = regexp.MustCompile(`(?m)^/?\.atelier(/imported)?[/*]*\s*$`)
)

// excludeFromPrettier returns the change that keeps Prettier from reformatting the pinned files.
// It returns nothing if the root doesn't use Prettier, or if its ignore file can't be read.
func excludeFromPrettier(root fs.FS) []source.Change {
	old, err := safefs.ReadIfExists(root, prettierIgnore)
	if err != nil || !usesPrettier(root) || ignoresCopy.Match(old) {
		return nil
	}
	text := string(old)
	newline := "\n"
	if bytes.Contains(old, []byte("\r\n")) {
		newline = "\r\n"
	}
	if len(old) > 0 && !bytes.HasSuffix(old, []byte("\n")) {
		text += newline
	}
	return []source.Change{{Path: prettierIgnore, Old: old, New: []byte(text + ".atelier/" + newline)}}
}

func usesPrettier(root fs.FS) bool {
	entries, _ := fs.ReadDir(root, ".")
	manifest, _ := safefs.ReadIfExists(root, "package.json")
	return bytes.Contains(manifest, []byte(`"prettier"`)) ||
		slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return prettierFile.MatchString(e.Name()) })
}
