package corpus

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// builtinAnchor matches the fragments that need no heading: the top of the page, a README on
// GitHub, and GitHub's line ranges, such as "L3" and "L3C1-L5C6".
var builtinAnchor = regexp.MustCompile(`^(?:|(?i:top)|readme|L\d+(?:C\d+)?(?:-L?\d+(?:C\d+)?)?)$`)

// linkAnchor resolves the fragment of a link whose path, name, exists.
func (r *resolver) linkAnchor(ref *Reference, name, fragment string) {
	if ref.isToOtherFolder() && r.generator == nil {
		if folder := r.fullPath(name); !r.c.hasReadme(folder) && !r.c.isCoreFolder(folder) {
			*ref = Reference{Status: Dangling, Problem: NoAnchor, Path: folder, Anchor: decoded(fragment)}
			return
		}
	}
	r.fragment(ref, fragment)
	// A generator has other anchors.
	isSkippedFile := ref.Target == nil && source.IsMarkdown(ref.Path) && r.c.LinkGenerator(ref.Path) == nil
	if isSkippedFile && r.c.skippedFileLacks(ref.Path, ref.Anchor) {
		*ref = Reference{Status: Dangling, Problem: NoAnchor, Path: ref.Path, Anchor: ref.Anchor}
	}
}

// skippedFileLacks reports whether an anchor is missing from a Markdown file that isn't a document.
func (c *Corpus) skippedFileLacks(name, anchor string) bool {
	if leavesRoot(name) || c.Config.GitIgnores(name) || builtinAnchor.MatchString(anchor) {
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
	asPage := r.generator != nil
	if asPage {
		if id, found := r.pageAnchor(ref.Target, fragment); found {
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
	ref.Unverifiable = asPage && (anchors.HasIncludes() || isPartial(ref.Target.Path))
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

// isPartial reports whether a document is meant to be included, like "_options.md" or "_includes/a.md".
func isPartial(name string) bool {
	folder, file := path.Split(name)
	isIndex := strings.HasPrefix(file, "_index.") // also a translation, such as _index.de.md
	return slices.Contains([]string{"_includes", "_partials"}, path.Base(folder)) ||
		(strings.HasPrefix(file, "_") && !isIndex)
}

// pageAnchor translates an anchor of the generator's page into the anchor on atelier's page, which
// is "" for the top.
func (r *resolver) pageAnchor(d *Document, fragment string) (id string, found bool) {
	if id, ok := d.Anchors.Custom(fragment); ok {
		return id, true
	}
	style := r.generator.slugs
	if id, ok := r.c.anchorsByKey(d.Anchors, style)[style.key(fragment)]; ok {
		return id, true
	}
	onEveryPage := slices.Contains(themeAnchors, fragment) || inList(r.generator.anchors, fragment)
	return "", onEveryPage || fragment == parse.Slug(d.Title)
}

// anchorsByKey returns the anchors of a document by [slugStyle.key]. The result is cached.
func (c *Corpus) anchorsByKey(anchors *parse.Anchors, style slugStyle) map[string]string {
	type cacheKey struct {
		anchors *parse.Anchors
		style   slugStyle
	}
	if known, ok := c.anchorKeys.Load(cacheKey{anchors, style}); ok {
		return known.(map[string]string)
	}
	ids := map[string]string{}
	for _, id := range slices.Backward(anchors.All()) { // the first one stays
		ids[style.key(id)] = id
	}
	c.anchorKeys.Store(cacheKey{anchors, style}, ids)
	return ids
}

// A slugStyle says how a generator's heading anchors differ from GitHub's.
type slugStyle uint8

const (
	// githubSlugs differ only in the hyphens that an icon or a tag leaves at either end.
	githubSlugs slugStyle = iota
	// pythonSlugs have no accents or repeated hyphens, and a duplicate ends in "_1".
	pythonSlugs
	// hyphenatedSlugs have no accents. They may keep capitals, and have a separator where GitHub drops
	// punctuation.
	hyphenatedSlugs
)

var (
	accents         = regexp.MustCompile(`[\x{300}-\x{36f}\x{fe0f}]`)
	repeatedHyphens = regexp.MustCompile(`--+`)
	duplicateSuffix = regexp.MustCompile(`_(\d+)$`)
	slugSeparators  = strings.NewReplacer("-", "", "_", "", ".", "")
)

// key returns the same text for GitHub's anchor of a heading and for its anchor in this style.
func (s slugStyle) key(anchor string) string {
	if s != githubSlugs {
		anchor = accents.ReplaceAllString(norm.NFKD.String(anchor), "")
	}
	switch s {
	case pythonSlugs:
		anchor = duplicateSuffix.ReplaceAllString(anchor, "-$1")
		anchor = repeatedHyphens.ReplaceAllString(anchor, "-")
	case hyphenatedSlugs:
		anchor = slugSeparators.Replace(strings.ToLower(anchor))
	}
	return strings.Trim(anchor, "-")
}
