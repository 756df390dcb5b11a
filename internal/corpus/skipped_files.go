package corpus

import (
	"path"
	"regexp"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
)

// SkippedFolders returns the folders that directly contain documents, but
// are skipped because their names start with "_" or ".". It omits excluded folders.
func (c *Corpus) SkippedFolders() []string { return c.tree.Skipped }

// UnreadFiles returns the problems that kept the content of a file out of the corpus.
func (c *Corpus) UnreadFiles() []*diag.Diagnostic {
	return xslices.Filter(c.Problems(), func(d *diag.Diagnostic) bool {
		return d.Rule == "source/conflict-marker" || d.Rule == "source/unreadable"
	})
}

// SeparateCorpora returns the subfolders that are skipped because they are corpora of their own.
func (c *Corpus) SeparateCorpora() []string { return slices.Concat(c.Checkout.Corpora, c.tree.Corpora) }

// HiddenRoadmaps returns the roadmaps in hidden folders that aren't read, because the setting "roadmap" is missing.
func (c *Corpus) HiddenRoadmaps() []string { return c.hiddenRoadmaps() }

// Strays returns the principles documents that aren't read because neither "collections" nor "pages" has them.
func (c *Corpus) Strays() []string { return c.tree.Strays }

// OtherFiles returns the sorted paths that aren't Markdown files. Some may be folders, ignored, or deleted.
func (c *Corpus) OtherFiles() []string {
	paths := slices.DeleteFunc(slices.Concat(c.Checkout.Files, c.tree.Entries()), source.IsMarkdown)
	slices.Sort(paths)
	return slices.Compact(paths)
}

// generatorFile matches the names of files that show that a tree is written for another site generator.
var generatorFile = regexp.MustCompile(`(?i)\.mdx$|^mkdocs\.ya?ml$|^docusaurus\.config\.`)

// GeneratorFiles returns the sorted paths of the files of other site generators, unless they are excluded.
// atelier reads none of them.
func (c *Corpus) GeneratorFiles() []string {
	return xslices.Filter(c.OtherFiles(), func(name string) bool {
		if !generatorFile.MatchString(path.Base(name)) || filetree.ExclusionReason(c.Selection(), name) != "" {
			return false
		}
		exists, _, _ := c.Find(name)
		return exists
	})
}
