package nav

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
)

// The names of the files in which other site generators define their navigation.
var (
	// sidebarFiles are next to the configuration of Docusaurus.
	sidebarFiles = []string{"sidebars.js", "sidebars.ts", "sidebars.mjs", "sidebars.cjs", "sidebars.json"}
	// categoryFiles have the label and the position of their folder in Docusaurus.
	categoryFiles = []string{"_category_.json", "_category_.yml", "_category_.yaml"}
	// PagesFiles have the title and the order of their folder in the awesome-nav plugin of MkDocs.
	PagesFiles = []string{".nav.yml", ".pages"}
)

// Files returns the paths of the files that the navigation may read.
func Files(c *corpus.Corpus) []string {
	var paths []string
	add := func(folder string, names ...string) {
		for _, name := range names {
			paths = append(paths, path.Join(folder, name))
		}
	}
	for _, g := range c.Generators() {
		add(".", g.File)
		add(path.Dir(g.File), sidebarFiles...)
	}
	seen := map[string]bool{}
	for _, d := range c.Local().Documents {
		for folder := path.Dir(d.Path); !d.InFormatDomain() && !seen[folder]; folder = path.Dir(folder) {
			seen[folder] = true
			add(folder, categoryFiles...)
			add(folder, PagesFiles...)
		}
	}
	return paths
}

// File returns the first of the named files in a folder, or nil. It skips excluded files, and unreadable ones
// without a finding, because they belong to other programs.
func File(c *corpus.Corpus, folder string, names ...string) *source.File {
	for _, name := range names {
		name = path.Join(folder, name)
		if file, _ := c.File(name); file != nil && !c.Config.Excluded(name) {
			return file
		}
	}
	return nil
}

// folderFile is like [File], but ignores a folder that has only domains, because the manifest orders those.
func folderFile(c *corpus.Corpus, folder string, names ...string) *source.File {
	file := File(c, folder, names...)
	if file == nil {
		return nil
	}
	prefix := strings.TrimPrefix(folder+"/", "./")
	documents := c.Local().Documents
	first, _ := slices.BinarySearchFunc(documents, prefix, func(d *corpus.Document, name string) int {
		return strings.Compare(d.Path, name)
	})
	for _, d := range documents[first:] {
		if !strings.HasPrefix(d.Path, prefix) {
			break
		}
		if !d.InFormatDomain() {
			return file
		}
	}
	return nil
}

// nameSetting matches the name of a site. The groups are the indentation and the value in double, single, or no quotes.
var nameSetting = regexp.MustCompile(`(?m)^([ \t]*)(?:.*= *\{ *|export default *\{ *)?(?:site_name|title)` +
	`[ \t]*[:=][ \t]*(?:"([^"\\\n]+)"|'((?:[^'\\\n]|'')+)'|([\pL\pN].*?)(?: +#.*)?$)`)

// SiteName returns the name in the configuration of the main generator, or "". Menus and plugins
// have titles too, so the least indented one counts.
func SiteName(c *corpus.Corpus) string {
	g := c.MainGenerator()
	if g == nil {
		return ""
	}
	file := File(c, ".", g.File)
	if file == nil {
		return ""
	}
	matches := nameSetting.FindAllStringSubmatch(file.Text, -1)
	if len(matches) == 0 {
		return ""
	}
	m := slices.MinFunc(matches, func(a, b []string) int { return len(a[1]) - len(b[1]) })
	isYAML := strings.HasSuffix(g.File, ".yml") || strings.HasSuffix(g.File, ".yaml")
	isNested := isYAML && m[1] != ""
	isExpression := !isYAML && m[4] != ""
	if isNested || isExpression {
		return ""
	}
	return strings.TrimSpace(m[2] + strings.ReplaceAll(m[3], "''", "'") + m[4])
}
