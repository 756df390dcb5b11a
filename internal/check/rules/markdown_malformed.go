package rules

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var markdownMalformed = &check.Rule{
	Name:     "markdown/malformed",
	Severity: diag.Warning,
	Summary:  "text looks like a heading or bold text, but isn't",
	Part:     eachDocument(malformedText),
}

// unspacedHeading matches a line that starts like a heading. A single “#” may be a tag or
// an issue number.
var unspacedHeading = regexp.MustCompile("(?m)^(##{1,5})(\u00a0?)[^#\\s\u00a0]")

// loneStrong are the marks of bold text at the start or end of a word.
var loneStrong = regexp.MustCompile(`(?:^|[\s(])(\*\*)\pL|[\pL\d.,:;!?)](\*\*)(?:[\s,.;:)]|$)`)

// malformedText finds Markdown syntax that ends up as visible text.
func malformedText(p *check.Pass, d *corpus.Document) {
	cut := map[*parse.Block]bool{} // by an accidental list or heading
	for _, a := range d.Accidental {
		cut[d.BlockAt(a.Before.Start)], cut[d.BlockAt(a.Span.End+1)] = true, true
	}
	for _, b := range d.Blocks {
		if b.Generated || cut[b] {
			continue
		}
		if b.Kind == parse.ParagraphBlock && b.Item == nil {
			malformedHeadings(p, d, b)
		}
		if asterisks := loneAsterisks(d.File, b.Prose); asterisks.Len() > 0 {
			p.Report(diag.At(d.File, asterisks, d.File.Slice(lineAt(d.File, asterisks.Start))).
				Say("this “%s” has no matching marker, so readers see it as text", d.File.Slice(asterisks)).
				Help("put the marker on both sides of the text, with no spaces inside; to show it literally, use backticks"))
		}
	}
}

// loneAsterisks are the first marks of bold text that readers see.
func loneAsterisks(file *source.File, prose *parse.Prose) source.Span {
	if !strings.Contains(prose.Text, "**") {
		return source.Span{} // most blocks
	}
	at := loneStrong.FindStringSubmatchIndex(prose.Text)
	if at == nil {
		return source.Span{}
	}
	start := max(at[2], at[4])
	span := prose.Span(start, start+len("**"))
	if _, code := prose.InCode(start); code || file.Slice(span) != "**" || strings.HasSuffix(file.Slice(source.Span{End: span.Start}), `\`) {
		return source.Span{}
	}
	return span
}

// definesAt reports whether a line defines a principle or a core.
func definesAt(d *corpus.Document, line source.Span) bool {
	within := func(def *parse.Definition) bool { return line.Encloses(def.NumberSpan) }
	return slices.ContainsFunc(d.Principles, within) || slices.ContainsFunc(d.Cores, within)
}

// malformedHeadings reports lines that would be headings if they had a space.
func malformedHeadings(p *check.Pass, d *corpus.Document, b *parse.Block) {
	if !strings.Contains(d.File.Slice(b.Span), "##") {
		return
	}
	for _, at := range unspacedHeading.FindAllStringSubmatchIndex(d.File.Slice(b.Span), -1) {
		line := d.File.LineSpan(d.File.Line(b.Span.Start + at[0]))
		if definesAt(d, line) {
			continue // a malformed principle has its own finding
		}
		gap := source.Span{Start: b.Span.Start + at[4], End: b.Span.Start + at[5]}
		p.Report(diag.At(d.File, line, d.File.Slice(line)).
			Say("%s isn't a heading, because there is no regular space after the “#”", inQuotes(d.File.Slice(line))).
			Help("add a space after the “#”; a no-break space doesn't count").Suggest("add a space", gap, " "))
	}
}
