package refactor

import (
	"regexp"
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/site/nav"
)

// plainTarget matches the paths that need no escapes in YAML or JavaScript, with or without quotes.
var plainTarget = regexp.MustCompile(`^[\pL\pN_.][\pL\pN_./ ()*+#-]*$`)

// rewriteNavigation updates the navigation entries that name moved paths. If it can't rewrite an entry, the check
// reports it. The entries of SUMMARY.md are ordinary references.
func (p *Plan) rewriteNavigation() {
	if len(p.Moves) == 0 {
		return
	}
	for _, l := range nav.Lists(p.corpus) {
		isElsewhere := l.Format == nav.Setting && l.File.Path != config.FileName
		if l.Format != nav.Summary && !isElsewhere {
			p.rewriteNavList(l)
		}
	}
}

func (p *Plan) rewriteNavList(l *nav.List) {
	file := l.File
	earlier := p.edits[l.File.Path]
	if len(earlier) > 0 {
		file = earlier[0].File
	}
	for _, e := range l.Links() {
		old := l.Path(e)
		if old == "" || file.Slice(e.Span) != e.Target {
			continue
		}
		now := relativePath(p.newPath(l.Folder), p.newPath(old))
		isEdited := slices.ContainsFunc(earlier, func(edit diag.Edit) bool { return e.Span.Contains(edit.Span.Start) })
		target := l.Retarget(p.corpus, e, now)
		if now != relativePath(l.Folder, old) && !isEdited && plainTarget.MatchString(target) {
			p.replace(file, e.Span, target)
		}
	}
}
