package source

import (
	"path"
	"slices"
	"strings"
)

// IndexNames are the names of a Markdown file that represents its folder, in order of preference. They are in
// lowercase, and have no extension.
var IndexNames = []string{"readme", "index"}

// IndexName returns the entry of [IndexNames] that the file at a path has, in any capitalization, or else "".
func IndexName(file string) string {
	name := strings.ToLower(TrimMarkdownExt(path.Base(file)))
	if slices.Contains(IndexNames, name) {
		return name
	}
	return ""
}
