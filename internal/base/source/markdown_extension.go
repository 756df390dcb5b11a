package source

import (
	"path"
	"strings"
)

// IsMarkdown reports whether a path ends in .md or .markdown, in any capitalization.
func IsMarkdown(name string) bool {
	switch strings.ToLower(path.Ext(name)) {
	case ".md", ".markdown":
		return true
	}
	return false
}

// TrimMarkdownExt removes the extension from the path of a Markdown file. Other paths stay unchanged.
func TrimMarkdownExt(name string) string {
	if IsMarkdown(name) {
		return strings.TrimSuffix(name, path.Ext(name))
	}
	return name
}
