package corpus

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"atelier/internal/base/config"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/source"
)

// Suggestion returns the path, anchor, or id that a broken reference probably means, or "". The
// first call may search, so call it only if somebody will read the result. Its result doesn't
// depend on other calls.
func (r *Reference) Suggestion() string {
	if r.Correction != "" || r.nearest == nil {
		return r.Correction
	}
	return r.nearest()
}

// A missingTarget is a path, an anchor (both fields), or an id (only name) that doesn't exist.
type missingTarget struct{ path, name string }

// suggestLater stores the search that [Reference.Suggestion] runs. The references of a document to
// one missing target share a search. Each search gets an equal part of the document's budget, so
// the order of the calls doesn't matter.
func (r *resolver) suggestLater(ref *Reference, missing missingTarget, budget suggestionBudget, run search) {
	if r.searches == nil {
		r.searches = map[missingTarget]func() string{}
	}
	searches := r.searches
	if searches[missing] == nil {
		searches[missing] = sync.OnceValue(func() string { return run(budget / suggestionBudget(len(searches))) })
	}
	ref.nearest = searches[missing]
}

// A search returns the most similar name that it finds within a budget, or "".
type search func(suggestionBudget) string

// nearestAntiPattern finds the closest registered id within two edits. On a tie, id is "".
func (c *Corpus) nearestAntiPattern(slug string) (id string, found bool) {
	const bound = 2
	best := bound + 1
	for _, a := range c.AntiPatterns {
		switch d := fuzzy.EditDistance(a.ID, slug, min(best, bound)); {
		case d < best:
			id = a.ID
			best = d
		case d == best && d <= bound && a.ID != id:
			id = ""
		}
	}
	return id, best <= bound
}

// suggestionBudget is a budget of comparisons for suggestions, which would otherwise take quadratic time.
type suggestionBudget int

// The budgets per document (for anchors and names) and per run (for paths).
const (
	budgetPerDocument suggestionBudget = 1 << 16
	budgetPerCorpus   suggestionBudget = 1 << 19
)

// spend takes comparisons from the budget, and reports whether any were left.
func (g *suggestionBudget) spend(n int) bool {
	left := *g > 0
	*g = max(0, *g-suggestionBudget(n))
	return left
}

// distance returns the edit distance, or bound+1 once the budget is spent.
func (g *suggestionBudget) distance(a, b string, bound int) int {
	const pairsPerComparison = 2048 // long texts take as long as many ordinary comparisons
	allowed := g.spend(1 + len(a)*len(b)/pairsPerComparison)
	if !allowed {
		return bound + 1
	}
	return fuzzy.EditDistance(a, b, bound)
}

// suggestPathLater prepares the suggestion for a missing path. The budget grows with the size of
// the document, so all searches of a corpus together take linear time.
func (r *resolver) suggestPathLater(ref *Reference) {
	c := r.c
	share := budgetPerCorpus/suggestionBudget(len(c.Documents)) + suggestionBudget(r.d.File.Size())
	budget := min(share, budgetPerCorpus)
	r.suggestLater(ref, missingTarget{path: ref.Path}, budget, func(left suggestionBudget) string {
		s := &pathSearch{pathIndex: c.paths(), c: c, left: left}
		return s.nearest(ref.Path)
	})
}

// A pathIndex has the candidates for suggestions.
type pathIndex struct {
	// byFolder and byName have the sorted paths of written and planned documents, by their folder and
	// by their last part.
	byFolder, byName map[string][]string
	files            map[string][]string // paths by their last part
	entries          sync.Map            // the sorted entries of each folder, except documents
}

func (c *Corpus) indexPaths() *pathIndex {
	documents := slices.Clone(c.tree.Documents)
	if c.Manifest != nil {
		for _, row := range c.Manifest.Rows {
			documents = append(documents, row.Path)
		}
	}
	slices.Sort(documents)
	index := &pathIndex{byFolder: map[string][]string{}, byName: map[string][]string{}, files: c.filesByName()}
	for _, document := range slices.Compact(documents) {
		folder, name := path.Split(document)
		index.byFolder[folder] = append(index.byFolder[folder], document)
		index.byName[name] = append(index.byName[name], document)
	}
	return index
}

// A pathSearch looks for the path that a reference meant.
type pathSearch struct {
	*pathIndex
	c    *Corpus
	left suggestionBudget
}

// near returns the closest candidate within bound edits, and the bound for an even closer one.
func (s *pathSearch) near(name string, candidates []string, bound int) (best string, closer int) {
	for _, candidate := range candidates {
		if s.left == 0 || bound <= 0 {
			break
		}
		n := s.left.distance(candidate, name, bound)
		if n > bound || candidate == name {
			continue
		}
		if fuzzy.SameNumbers(candidate, name) && !replacesPart(candidate, name) {
			best = candidate
			bound = n - 1
		}
	}
	return best, bound
}

// replacesPart reports whether two paths differ in most letters of one name, as "api/a.md" and "ui/a.md" do.
func replacesPart(a, b string) bool {
	parts := func(name string) []string { return strings.Split(strings.TrimSuffix(name, path.Ext(name)), "/") }
	as := parts(a)
	bs := parts(b)
	return len(as) == len(bs) && !slices.EqualFunc(as, bs, func(x, y string) bool {
		bound := max(utf8.RuneCountInString(x), utf8.RuneCountInString(y)) / 2
		return fuzzy.EditDistance(x, y, bound) <= bound
	})
}

// nearest suggests a replacement for a missing path, or returns "". It assumes that either the
// folder or the name is right. For "api/rset.md", it tries similar names in api/, then "rset.md" in
// a similar folder, and then the only "rset.md" anywhere.
func (s *pathSearch) nearest(name string) string {
	page := !strings.ContainsFunc(path.Ext(name), unicode.IsLetter) // it lacks an extension
	if rest, ok := strings.CutSuffix(name, ".html"); ok {
		name = rest
		page = true
	}
	bound := max(2, utf8.RuneCountInString(path.Base(name))/5)
	if letters := utf8.RuneCountInString(strings.TrimSuffix(path.Base(name), path.Ext(name))); letters < 5 {
		bound = 1 // most short names are two letters apart
	}
	document := name
	if page {
		document += ".md"
	}
	moved := s.onlyFileNamed(path.Base(document))
	if moved == name {
		moved = ""
	}
	if moved != "" {
		bound = min(bound, 2) // a move is more likely than many typos
	}
	best := ""
	if source.IsMarkdown(document) {
		folder, file := path.Split(document)
		for _, candidates := range [][]string{s.byFolder[folder], s.byName[file]} {
			found, closer := s.near(document, candidates, bound)
			best = cmp.Or(found, best)
			bound = closer
		}
	}
	if file, _ := s.near(name, s.inFolder(path.Dir(name)), bound); file != "" {
		best = file
	}
	return cmp.Or(best, moved)
}

// onlyFileNamed returns the path of the only file with a name, or "". Names that any folder may
// have don't count.
func (s *pathSearch) onlyFileNamed(name string) string {
	if len(s.files[name]) != 1 || name == config.PrinciplesFile || name == "README.md" {
		return ""
	}
	return s.files[name][0]
}

// inFolder returns the paths in a folder, except documents.
func (s *pathSearch) inFolder(dir string) []string {
	if out, known := s.entries.Load(dir); known {
		return out.([]string)
	}
	var out []string
	for _, name := range slices.Sorted(maps.Keys(s.c.tree.List(dir))) {
		if file := path.Join(dir, name); !config.Hidden(file) && !source.IsMarkdown(file) {
			out = append(out, file)
		}
	}
	s.entries.Store(dir, out)
	return out
}
