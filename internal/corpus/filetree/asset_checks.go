package filetree

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/safefs"
	"atelier/internal/base/svg"
)

// published lists the extensions of linked files that the site copies. Of these, only SVG can run
// scripts, so its content is checked. Unknown types are unsafe: browsers may treat them as HTML.
var published = []string{
	"png", "jpg", "jpeg", "gif", "webp", "avif", "apng", "bmp", "ico", "svg", "tif", "tiff",
	"pdf", "txt", "csv", "tsv", "json", "yaml", "yml",
	"woff", "woff2", "ttf", "otf",
	"mp3", "m4a", "ogg", "oga", "opus", "wav", "flac", "mp4", "m4v", "mov", "webm", "ogv",
	"zip", "gz", "tgz", "bz2", "xz", "zst", "7z", "tar",
	"docx", "xlsx", "pptx", "odt", "ods", "odp", "epub",
}

// MaxAssetSize is the size in bytes of the largest file that the site copies. GitHub
// refuses larger files, too.
const MaxAssetSize = 100 << 20

// AssetProblem returns the reason why the site doesn't copy an asset, or "".
func (t *Tree) AssetProblem(sel *Selection, name string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	why, known := t.assetProblems[name]
	if !known {
		why = t.checkAsset(sel, name)
		t.assetProblems[name] = why
	}
	return why
}

func (t *Tree) checkAsset(sel *Selection, name string) string {
	if why := ExclusionReason(sel, name); why != "" {
		return why
	}
	ending := strings.ToLower(strings.TrimPrefix(path.Ext(name), "."))
	switch {
	case sel.Omits(name):
		return "it isn't checked out"
	case ending == "":
		return "files without an extension are never published"
	case !slices.Contains(published, ending):
		return fmt.Sprintf(".%s files are never published", ending)
	}
	return t.ContentProblem(name)
}

// ContentProblem returns the reason why a file of an allowed type is unreadable or unsafe, or "".
func (t *Tree) ContentProblem(name string) string {
	_, err := safefs.StatFile(t.fsys, name, MaxAssetSize)
	if err == nil && strings.EqualFold(path.Ext(name), ".svg") {
		var content []byte
		content, err = safefs.ReadFile(t.fsys, name, svg.MaxSize)
		if err == nil {
			if unsafe := t.svgs.Check(content); unsafe != nil {
				return unsafe.Error()
			}
		}
	}
	var tooLarge *safefs.TooLargeError
	switch {
	case errors.As(err, &tooLarge):
		return fmt.Sprintf("it is larger than %d MiB", tooLarge.Limit>>20)
	case err != nil:
		return unreadable(name, err).Problems[0].Message
	}
	return ""
}
