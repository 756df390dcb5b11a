package rules

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

var markdownUnclosedFence = &check.Rule{
	Name:     "markdown/unclosed-fence",
	Severity: diag.Error,
	Summary:  "a code block is never closed, so it swallows the text after it",
	Part:     eachDocument(unclosedFence),
}

// unclosedFence reports only the first open code block, because that block also turns the
// closing fences of later blocks into opening fences.
func unclosedFence(p *check.Pass, d *corpus.Document) {
	i := slices.IndexFunc(d.Fences, func(f *parse.Fence) bool { return f.Open() && !inGenerated(d, f.Span.Start) })
	if i < 0 {
		return
	}
	f, file := d.Fences[i], d.File
	opening := restOfLine(file, f.Span.Start)
	found := diag.At(file, opening, file.Slice(opening)).Say("the code block %s isn't closed", inQuotes(file.Slice(opening))).
		Help("add a “%s” line after the code, with the same indentation as the opening fence", f.Marks)
	if f.Inner.Len() > 0 {
		found.Message += " before " + inQuotes(file.Slice(f.Inner))
		found.Hint += "; to nest code blocks, make the outer fence longer"
		found.See(file, f.Inner, "this line is in the code block")
	} else if f.Info.Len() == 0 {
		found.Hint += "; if this line should close a block, check its opening fence"
	}
	p.Report(found.InfoIf(!p.Corpus.HoldsDomains() && holdsOnlyCode(d, f)))
}

var fenceMarks = regexp.MustCompile("(?m)^[ \t]*(?:```|~~~)")

// holdsOnlyCode reports whether an open block still looks right, because the list item,
// quote, or document around it ends directly after the code.
func holdsOnlyCode(d *corpus.Document, f *parse.Fence) bool {
	return f.Info.Len() > 0 && f.Inner.Len() == 0 && !fenceMarks.MatchString(f.Text) && !emptyLine.MatchString(strings.TrimSpace(f.Text)) &&
		!slices.ContainsFunc(d.Fences, func(other *parse.Fence) bool { return other != f && other.Open() })
}

var emptyLine = regexp.MustCompile(`\n[ \t]*\n`)
