package rules

import (
	"path"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/config"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var principleMissingDocument = &check.Rule{
	Name:     "principle/missing-document",
	Severity: diag.Error,
	Summary:  "a file's principles aren't checked because of its name or location",
	Run: func(p *check.Pass) {
		for _, d := range p.Corpus.Documents {
			if definesUnread(p.Corpus, d) {
				p.Report(unreadPrinciples(p.Corpus, d))
			}
		}
		for _, name := range p.Corpus.Strays() {
			if !setApart(p.Corpus, path.Dir(name)) {
				p.Report(strayPrinciples(p.Corpus, name))
			}
		}
	},
}

// definesUnread reports whether a document defines principles, but belongs to no domain. In a tree in which
// every Markdown file is read, other documents have such headings too, so its name must be nearly right.
func definesUnread(c *corpus.Corpus, d *corpus.Document) bool {
	if d.Domain != nil || d.Kind != corpus.KindPage || !c.InCollection(d.Path) || c.Core != nil && path.Dir(d.Path) == path.Dir(c.Core.Path) {
		return false
	}
	cores := slices.ContainsFunc(d.Cores, func(def *parse.Definition) bool { return def.Malformed == "" })
	if len(d.Document.Principles) == 0 && !cores {
		return false
	}
	return !readsEverything(c) || corpus.NearName(path.Base(d.Path), path.Base(c.Config.Principles))
}

// readsEverything reports whether each Markdown file of the tree is a document.
func readsEverything(c *corpus.Corpus) bool { return slices.Contains(c.Config.Collections, "**/*.md") }

func unreadPrinciples(c *corpus.Corpus, d *corpus.Document) *diag.Diagnostic {
	folder := path.Dir(d.Path)
	first := c.Config.PrinciplesOf(folder)
	return diag.At(d.File, titleSpan(d), first).About(first, folder).
		Say("atelier doesn't check the principles in this file because its name isn't “%s”", path.Base(first)).
		Help("rename the file, or add “principles: %s” to atelier.yaml", path.Base(d.Path))
}

// setApart reports whether a folder belongs to a separate corpus or to a built site.
func setApart(c *corpus.Corpus, dir string) bool {
	for ; dir != "."; dir = path.Dir(dir) {
		for _, marker := range []string{config.FileName, config.Default().Manifest, corpus.SiteMarker} {
			if exists, _, _ := c.Find(path.Join(dir, marker)); exists {
				return true
			}
		}
	}
	return false
}

func strayPrinciples(c *corpus.Corpus, name string) *diag.Diagnostic {
	return diag.At(source.NewFile(name, nil), point(0), name).
		Say("atelier doesn't check the principles in this file because it isn't in any collection (%s)", strings.Join(c.Config.Collections, ", ")).
		Help("move its folder into a collection, or add the folder to “collections” in atelier.yaml")
}
