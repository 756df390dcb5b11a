package refactor

import (
	"regexp"
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/site/nav"
)

// plainTarget matches the paths that need no escapes in YAML, with or without quotes.
var plainTarget = regexp.MustCompile(`^[\pL\pN_.][\pL\pN_./ ()*+#-]*$`)

// rewriteNavigation updates the entries of site.nav that name moved paths. If it can't rewrite an entry, the check
// reports it.
func (p *Plan) rewriteNavigation() {
	file, _ := p.corpus.Config.Location("site.nav")
	if file.Path != config.FileName {
		return
	}
	earlier := p.edits[file.Path]
	if len(earlier) > 0 {
		file = earlier[0].File
	}
	for _, e := range config.NavLinks(p.corpus.Config.Site.Nav) {
		old := nav.Path(e)
		if old == "" || p.newPath(old) == old || file.Slice(e.Span) != e.Target {
			continue
		}
		isEdited := slices.ContainsFunc(earlier, func(edit diag.Edit) bool { return e.Span.Contains(edit.Span.Start) })
		if target := nav.Retarget(e, p.newPath(old)); !isEdited && plainTarget.MatchString(target) {
			p.replace(file, e.Span, target)
		}
	}
}
