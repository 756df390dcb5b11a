package filetree

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/source"
)

// These patterns tell a misnamed file from an unrelated one, such as MANIFESTO.md or MANIFEST.in.
var (
	manifestContent = regexp.MustCompile(`(?im)^[ |*]*Path[ *]*\|`)
	roadmapContent  = regexp.MustCompile(`(?i)\|[ *]*Key Deliverables`)
	stateContent    = regexp.MustCompile(`"milestone"\s*:`)
)

// findMisnamedFiles reports optional files that exist under nearly the right name. Otherwise, a
// typo would turn off the rules that need them.
func (t *Tree) findMisnamedFiles(sel *Selection) {
	if sel.Plain {
		return
	}
	t.findMisnamed(sel, sel.Manifest, manifestContent)
	t.findMisnamed(sel, sel.Roadmap, roadmapContent)
	t.findMisnamed(sel, sel.Phase, stateContent)
}

func (t *Tree) findMisnamed(sel *Selection, want string, content *regexp.Regexp) {
	if exists, _, _ := t.Find(want); exists {
		return
	}
	dir := path.Dir(want)
	for _, base := range slices.Sorted(maps.Keys(t.List(dir))) {
		name := path.Join(dir, base)
		if !similarFileName(base, path.Base(want)) || ExclusionReason(sel, name) != "" {
			continue
		}
		if data, _ := t.Read(name); content.Match(data) {
			found := diag.At(source.NewFile(name, nil), source.Span{}, want).About(want).
				Say("atelier doesn't read this file because its name isn't “%s”", want).
				Help("rename the file, or set its name in %s", config.FileName).MayWeaken()
			found.Rule = "format/unread-file"
			t.Problems = append(t.Problems, found)
			return
		}
	}
}

// similarFileName reports whether a name contains the wanted name or is a typo of it, ignoring
// case and extensions.
func similarFileName(name, want string) bool {
	name, _, _ = strings.Cut(strings.ToLower(name), ".")
	want, _, _ = strings.Cut(strings.ToLower(want), ".")
	return fuzzy.IsTypo(name, want) || strings.Contains(name, want)
}
