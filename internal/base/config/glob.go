package config

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// The limits on globs. Every document is compared with every glob, and the time for
// one comparison grows with the folders and with each alternative in braces.
const (
	maxAlternatives = 100  // in one glob
	maxGlobs        = 1000 // in a configuration; each alternative counts
	maxFolders      = 30   // in one glob
	maxGlobLength   = 500  // in bytes
)

// GlobProblem returns what is wrong with a glob, and what to do, or "".
func GlobProblem(glob string) string {
	shown := glob
	if len(shown) > 80 {
		shown = strings.ToValidUTF8(shown[:80], "") + "…"
	}
	switch {
	case len(glob) > maxGlobLength:
		return fmt.Sprintf("the glob %q is longer than %d bytes: write several short globs", shown, maxGlobLength)
	case !doublestar.ValidatePattern(glob):
		return fmt.Sprintf("%q isn't a valid glob", glob)
	case strings.HasPrefix(glob, "!"):
		return fmt.Sprintf("the glob %q starts with “!”, which isn't supported: list only the files to include", shown)
	case !isBelowRoot(glob):
		return fmt.Sprintf("%q: globs must be relative to the corpus root and use forward slashes", glob)
	case strings.Count(glob, "/") > maxFolders:
		return fmt.Sprintf("the glob %q has more than %d folders: write “**” for several folders", shown, maxFolders)
	case alternatives(glob) > maxAlternatives:
		return fmt.Sprintf("the braces of the glob %q have more than %d combinations: "+
			"write several globs, or use a wildcard", shown, maxAlternatives)
	}
	return ""
}

// alternatives returns the number of globs after brace expansion: four for "{a,b}/{c,d}". It stops counting
// soon after the limit.
func alternatives(glob string) int {
	type group struct{ before, last int } // alternatives before the last comma, and after it
	groups := []group{{0, 1}}
	for i := 0; i < len(glob); i++ {
		top := &groups[len(groups)-1]
		switch glob[i] {
		case '\\':
			i++
		case '[': // braces in a character class are ordinary characters
			for i++; i < len(glob) && glob[i] != ']'; i++ {
				if glob[i] == '\\' {
					i++
				}
			}
		case '{':
			groups = append(groups, group{0, 1})
		case ',':
			top.before = min(top.before+top.last, maxGlobs+1)
			top.last = 1
		case '}':
			if len(groups) > 1 {
				groups = groups[:len(groups)-1]
				outer := &groups[len(groups)-1]
				outer.last = min(outer.last*(top.before+top.last), maxGlobs+1)
			}
		}
	}
	return groups[0].last
}

// CodeGlob converts a glob of source code, as people write it, into one for [Match]. A name without a slash matches in
// every folder, a final slash means all files in a folder, and "./" or "/" is the root.
func CodeGlob(glob string) string {
	glob = strings.TrimSpace(glob)
	if !doublestar.ValidatePattern(glob) || strings.HasPrefix(glob, "!") {
		return glob // so that the error quotes what the user wrote
	}
	if strings.HasSuffix(glob, "/") {
		glob += "**"
	}
	if glob != "" && glob != "**" && !strings.Contains(glob, "/") {
		return "**/" + glob
	}
	return strings.TrimPrefix(strings.TrimPrefix(glob, "./"), "/")
}

// Match reports whether one of the globs matches a path.
func Match(globs []string, path string) bool {
	return slices.ContainsFunc(globs, func(glob string) bool {
		ok, _ := doublestar.Match(glob, path)
		return ok
	})
}

// suggestGlobs suggests replacements for a glob that matches nothing: the same glob in folders where it matches.
// For a glob without wildcards, the paths themselves are candidates too.
func suggestGlobs(glob string, paths []string) []string {
	const special = `*?[]{}\`
	base, pattern := doublestar.SplitPattern(glob)
	depth := strings.Count(base, "/") + 1
	found := map[string]bool{}
	for _, name := range paths {
		if !strings.ContainsAny(glob, special) {
			found[name] = true
		}
		parts := strings.SplitN(name, "/", depth+1)
		if len(parts) <= depth {
			continue
		}
		folder := path.Join(parts[:depth]...)
		if candidate := folder + "/" + pattern; !found[candidate] && !strings.ContainsAny(folder, special) {
			if ok, _ := doublestar.Match(candidate, name); ok {
				found[candidate] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// ExpandBraces returns the globs without braces that a valid glob combines: "*.{a,b}" is "*.a" and "*.b".
func ExpandBraces(glob string) []string {
	var cuts []int // the braces and commas of the first group
	depth := 0
	for i := 0; i < len(glob); i++ {
		switch c := glob[i]; {
		case c == '[':
			i += max(0, strings.IndexByte(glob[i:], ']'))
		case c == '{':
			depth++
			if depth == 1 {
				cuts = append(cuts, i)
			}
		case c == ',' && depth == 1:
			cuts = append(cuts, i)
		case c == '}' && depth > 1:
			depth--
		case c == '}' && depth == 1:
			var out []string
			for n, end := range append(cuts[1:], i) {
				out = append(out, ExpandBraces(glob[:cuts[0]]+glob[cuts[n]+1:end]+glob[i+1:])...)
			}
			return out
		}
	}
	return []string{glob}
}
