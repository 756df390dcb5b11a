package corpus

import (
	"path"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// builtinAnchor matches the fragments that need no heading: the top of the page, a README on
// GitHub, and GitHub's line ranges, such as "L3" and "L3C1-L5C6".
var builtinAnchor = regexp.MustCompile(`^(?:|(?i:top)|readme|L\d+(?:C\d+)?(?:-L?\d+(?:C\d+)?)?)$`)

// linkAnchor resolves the fragment of a link whose path, name, exists.
func (r *resolver) linkAnchor(ref *Reference, name, fragment string) {
	if ref.isToOtherFolder() {
		if folder := r.fullPath(name); !r.c.hasReadme(folder) && !r.c.isCoreFolder(folder) {
			*ref = Reference{Status: Dangling, Problem: NoAnchor, Path: folder, Anchor: decoded(fragment)}
			return
		}
	}
	r.fragment(ref, fragment)
	isSkippedFile := ref.Target == nil && source.IsMarkdown(ref.Path)
	if isSkippedFile && r.c.skippedFileLacks(ref.Path, ref.Anchor) {
		*ref = Reference{Status: Dangling, Problem: NoAnchor, Path: ref.Path, Anchor: ref.Anchor}
	}
}

// skippedFileLacks reports whether an anchor is missing from a Markdown file that isn't a document.
func (c *Corpus) skippedFileLacks(name, anchor string) bool {
	if leavesRoot(name) || c.Checkout.GitIgnores(name) || builtinAnchor.MatchString(anchor) {
		return false
	}
	anchors := c.anchorsOfSkipped(name)
	if anchors == nil {
		return false
	}
	_, found := anchors.Lookup(strings.TrimPrefix(anchor, "user-content-"))
	return !found && anchors.Fold(anchor) == ""
}

// anchorsOfSkipped parses a file once. It returns nil if the file can't be parsed.
func (c *Corpus) anchorsOfSkipped(name string) *parse.Anchors {
	read, _ := c.skippedAnchors.LoadOrStore(name, sync.OnceValue(func() *parse.Anchors {
		content, unreadable := c.tree.Read(name)
		if d := parse.Bytes(name, content); unreadable == nil && len(d.Problems) == 0 {
			return d.Anchors
		}
		return nil
	}))
	return read.(func() *parse.Anchors)()
}

// hasReadme reports whether GitHub shows a README, in any format, below the files of a folder.
func (c *Corpus) hasReadme(folder string) bool {
	folder, _ = c.tree.Resolve(folder)
	for name := range c.tree.List(folder) {
		if strings.EqualFold(strings.TrimSuffix(name, path.Ext(name)), "readme") {
			return true
		}
	}
	return false
}

func (c *Corpus) isCoreFolder(folder string) bool {
	return c.Core != nil && path.Dir(c.Core.Path) == folder
}

// fragment resolves "#…" to a heading, an HTML id, a short anchor, or a line number.
func (r *resolver) fragment(ref *Reference, fragment string) {
	fragment = decoded(fragment)
	ref.Anchor = fragment
	if ref.Target == nil || builtinAnchor.MatchString(fragment) {
		return
	}
	anchors := ref.Target.Anchors
	for _, id := range []string{fragment, strings.TrimPrefix(fragment, "user-content-")} { // GitHub adds this prefix
		if _, ok := anchors.Lookup(id); ok || r.shortAnchor(ref, id) {
			ref.Anchor = id
			return
		}
	}
	if id := anchors.Fold(fragment); id != "" {
		ref.Problem = WrongCaseAnchor
		ref.Correction = id
		return
	}
	if id := strings.ToLower(fragment); r.shortAnchor(ref, id) {
		ref.Problem = WrongCaseAnchor
		ref.Correction = id
		return
	}
	ref.Status = Dangling
	ref.Problem = NoAnchor
	missing := missingTarget{path: ref.Target.Path, name: fragment}
	r.suggestLater(ref, missing, budgetPerDocument, func(budget suggestionBudget) string {
		return nearestAnchor(anchors, fragment, budget)
	})
}

// nearestAnchor returns the anchor that a fragment is probably a typo of, or "".
func nearestAnchor(anchors *parse.Anchors, fragment string, budget suggestionBudget) string {
	letters := utf8.RuneCountInString(fragment)
	best := ""
	bound := min(max(2, letters/3), letters-1)
	for _, id := range anchors.All() {
		if n := budget.distance(id, fragment, bound); n <= bound {
			best = id
			bound = n - 1
		}
		if bound < 0 || budget == 0 {
			break
		}
	}
	return best
}

// shortAnchor reports whether a fragment is an anchor that the site adds, such as "p4" or "d-062".
func (r *resolver) shortAnchor(ref *Reference, fragment string) bool {
	number, _ := strconv.Atoi(strings.TrimLeft(fragment, "pc"))
	if ref.Target.Kind == KindFirstPrinciples {
		if p := ref.Target.Domain.Principle(number); p != nil && p.Anchor() == fragment {
			return true
		}
	}
	if ref.Target == r.c.Core {
		if core := r.c.CoreByNumber(number); core != nil && core.Anchor() == fragment {
			return true
		}
	}
	e := r.c.idByName[strings.ToUpper(fragment)]
	if e != nil && e.Register.Document == ref.Target && strings.ToLower(e.ID) == fragment {
		return true
	}
	a := r.c.antiByID[fragment]
	return a != nil && a.Document == ref.Target
}
