package workspace

import (
	"sync"

	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/check/rules"
	"atelier/internal/corpus"
	"atelier/internal/feature/changes"
	"atelier/internal/feature/generate"
	"atelier/internal/feature/refactor"
	"atelier/internal/feature/review"
	"atelier/internal/feature/roadmap"
	"atelier/site/siterules"
)

// features is the only list of features. A feature that only answers a command needs no entry.
var features = []feature{
	{checks: changes.Checks},
	{checks: generate.Checks},
	{checks: refactor.Checks},
	{checks: review.Checks},
	{
		checks:      roadmap.Checks,
		files:       roadmap.Files,
		unreadFiles: roadmap.UnreadFiles,
		plainPaths:  roadmap.PlainPaths,
	},
	{checks: siterules.Checks},
}

// A feature is what a package adds to a workspace. Each field is optional.
type feature struct {
	checks check.Catalog
	// files returns the paths that the feature passes to [corpus.Corpus.File].
	files func(*corpus.Corpus) []string
	// unreadFiles returns the findings about those files that can't be read.
	unreadFiles func(*corpus.Corpus) []*diag.Diagnostic
	// plainPaths returns the paths that a move must update, although they aren't references.
	plainPaths func(*corpus.Corpus) []corpus.PlainPath
}

// CheckRules returns the check rules of the core and of all features, sorted by name. The caller may modify them.
func CheckRules() []*check.Rule {
	catalogs := []check.Catalog{rules.Checks}
	for _, f := range features {
		catalogs = append(catalogs, f.checks)
	}
	return check.Combine(catalogs...)
}

// allRules returns the same rules each time, because a check identifies a rule by its pointer.
var allRules = sync.OnceValue(CheckRules)

// readFeatureFiles reads the files of all features now, so that a later write can't change a snapshot.
func readFeatureFiles(c *corpus.Corpus) {
	for _, f := range features {
		if f.files == nil {
			continue
		}
		for _, name := range f.files(c) {
			c.File(name)
		}
	}
}

// unreadFiles returns the problems that kept the content of a file from the corpus or from a feature, sorted.
func unreadFiles(c *corpus.Corpus) []*diag.Diagnostic {
	problems := c.UnreadFiles()
	for _, f := range features {
		if f.unreadFiles != nil {
			problems = append(problems, f.unreadFiles(c)...)
		}
	}
	diag.Sort(problems)
	return problems
}

func plainPaths(c *corpus.Corpus) []corpus.PlainPath {
	var paths []corpus.PlainPath
	for _, f := range features {
		if f.plainPaths != nil {
			paths = append(paths, f.plainPaths(c)...)
		}
	}
	return paths
}
