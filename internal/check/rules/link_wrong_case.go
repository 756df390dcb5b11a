package rules

import (
	"path"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var linkWrongCase = &check.Rule{
	Name:     "link/wrong-case",
	Severity: diag.Error,
	Summary:  "a link has the wrong capitalization",
	Part: eachLink(func(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
		switch ref.Fault {
		case corpus.WrongCasePath:
			return wrongCasePath(c, ref)
		case corpus.WrongCaseAnchor:
			return wrongCaseAnchor(ref).InfoIf(!c.HoldsDomains()) // such links work on GitHub
		}
		return nil
	}),
}

func wrongCasePath(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	right := pathTo(ref, ref.Suggestion)
	d := atPath(ref).Say("the file is named “%s”, not “%s”", right, writtenPath(ref)).
		Help("match the file's capitalization, or the link will break on GitHub and Linux")
	if target := c.Document(ref.Suggestion); target != nil {
		d.With(shownTitle(target, "the file"))
	}
	// The fix isn't safe for a link with a query, or for a path that only a site generator resolves.
	plain := strings.EqualFold(d.Target, right) || strings.EqualFold(path.Join(path.Dir(d.File.Path), d.Target), ref.Suggestion)
	return d.Suggest(changeTo(right), d.Span, right).SafeIf(plain)
}

func wrongCaseAnchor(ref *corpus.Reference) *diag.Diagnostic {
	d := diag.At(ref.From.File, fragmentSpan(ref), writtenPath(ref)+"#"+ref.Anchor).
		Say("the anchor in “%s” is “#%s”, not “#%s”", ref.Target.Path, ref.Suggestion, ref.Anchor).
		Help("match the anchor's capitalization, because anchors are case-sensitive")
	d.Severity = diag.Warning
	if at, ok := ref.Target.Anchors.Lookup(ref.Suggestion); ok {
		d.See(ref.Target.File, at, "the heading")
	}
	if !strings.ContainsAny(ref.Suggestion, " ()<>\\") {
		d.Correct(changeTo("#"+ref.Suggestion), d.Span, ref.Suggestion)
	}
	return d
}
