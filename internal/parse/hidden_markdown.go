package parse

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/token"
	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/util"
	"golang.org/x/net/html"

	"atelier/internal/base/source"
)

// A hiddenFinder collects the hidden text of a document.
type hiddenFinder struct {
	*Document
	cuts []cut
	err  error // the first one

	kept        map[source.Span]bool // directives, and the link definitions that are used
	blockStarts map[int]bool         // of HTML blocks and link definitions
	code        []source.Span        // blocks and spans that the site shows as code, sorted
	titledLink  ast.Node             // a link with a title, or nil
}

// findHidden returns merged cuts for the hidden text of a document, apart from invisible characters.
func findHidden(d *Document, keepDirectives bool) ([]cut, error) {
	f := &hiddenFinder{Document: d, kept: map[source.Span]bool{}, blockStarts: map[int]bool{}}
	if keepDirectives {
		for _, span := range d.directiveSpans() {
			f.kept[span] = true
		}
	}
	tree := d.NewTree()
	_ = ast.Walk(tree, f.visit) // visit returns no error
	slices.SortFunc(f.code, func(a, b source.Span) int { return a.Start - b.Start })
	f.frontMatter()
	f.links()
	for _, span := range d.comments {
		f.comment(span)
	}
	f.patterns()
	f.html(tree, false)
	f.asOnGitHub()
	if f.titledLink != nil && len(f.cuts) == 0 {
		f.fail(f.titledLink.Pos(), "the title of this link is hidden text; remove it")
	}
	return mergeCuts(f.cuts), f.err
}

func (f *hiddenFinder) fail(at int, message string) {
	f.err = cmp.Or(f.err, fmt.Errorf("%s:%d: %s", f.File.Path, f.File.Line(at), message))
}

// remove cuts a span, without the line break at its end.
func (f *hiddenFinder) remove(span source.Span) {
	span.End = span.Start + len(strings.TrimRight(f.File.Slice(span), "\n"))
	if span.Len() > 0 {
		f.cuts = append(f.cuts, cut{Span: span, isBlock: f.blockStarts[span.Start]})
	}
}

// removeExactly cuts a span, and leaves the spaces around it.
func (f *hiddenFinder) removeExactly(start, end int) {
	f.cuts = append(f.cuts, cut{Span: source.Span{Start: start, End: end}, exact: true})
}

// removeMatches cuts the last group of each match in a span.
func (f *hiddenFinder) removeMatches(pattern *regexp.Regexp, within source.Span) {
	for _, at := range pattern.FindAllStringSubmatchIndex(f.File.Slice(within), -1) {
		f.removeExactly(within.Start+at[len(at)-2], within.Start+at[len(at)-1])
	}
}

func (f *hiddenFinder) inCode(offset int) bool {
	i := sort.Search(len(f.code), func(i int) bool { return f.code[i].End > offset })
	return i < len(f.code) && f.code[i].Contains(offset)
}

// comment cuts a comment. If it sets the id of a heading, an anchor takes its place.
func (f *hiddenFinder) comment(span source.Span) {
	text := f.File.Slice(span)
	b := f.BlockAt(span.Start)
	id := commentID.FindStringSubmatch(text)
	switch {
	case f.kept[span], strings.TrimSpace(text) == emptyComment:
	case id != nil && b != nil && b.Kind == HeadingBlock && b.Section.CustomID == id[1]:
		f.cuts = append(f.cuts, cut{Span: span, with: `<a id="` + html.EscapeString(id[1]) + `"></a>`})
	default:
		f.remove(span)
	}
}

var (
	// hiddenInDiagram matches Mermaid's comments, and hiddenInFormula those of TeX and its invisible boxes.
	hiddenInDiagram = regexp.MustCompile(`(?m)^[ \t>]*(%%[^{\n].*)`)
	hiddenInFormula = regexp.MustCompile(`\\[hv]?phantom\s*\{(?:[^{}]|\{[^{}]*\})*\}`)
	formulaComment  = regexp.MustCompile(`[^\\](%[^\n$]*\pL[^\n$]*)`)
)

// visit reads a node of the tree that the site renders.
func (f *hiddenFinder) visit(n ast.Node, entering bool) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	switch n := n.(type) {
	case *ast.HTMLBlock:
		f.blockStarts[skip(f.File.Text, NodeOffset(n), " \t")] = true
	case *ast.FencedCodeBlock:
		language := ""
		if n.Info != nil {
			info := source.Span{Start: n.Info.Segment.Start, End: n.Info.Segment.Stop}
			language = FenceLanguage(f.File.Slice(info))
			f.fenceInfo(info)
		}
		if language == DiagramLanguage {
			f.removeMatches(hiddenInDiagram, linesSpan(n))
		}
		f.codeOrFormula(linesSpan(n), language == "math")
	case *ast.CodeBlock:
		f.codeOrFormula(linesSpan(n), IsMath(n))
	case *ast.CodeSpan:
		if n.HasChildren() {
			span := source.Span{Start: textSegment(n.FirstChild()).Start, End: textSegment(n.LastChild()).Stop}
			f.codeOrFormula(span, IsMath(n))
		}
	case *extast.TableRow:
		f.surplusCells(n)
	case *ast.Link:
		if len(n.Title) > 0 {
			f.titledLink = n
		}
	case *ast.Image:
		if len(n.Title) > 0 {
			f.titledLink = n
		}
	}
	return ast.WalkContinue, nil
}

// codeOrFormula records a span of code, or cuts what a formula hides. Markup in a formula isn't protected, because
// GitHub reads it before the formula.
func (f *hiddenFinder) codeOrFormula(span source.Span, isFormula bool) {
	if isFormula {
		f.removeMatches(hiddenInFormula, span)
		f.removeMatches(formulaComment, span)
	} else if span.Len() > 0 {
		f.code = append(f.code, span)
	}
}

var (
	infoWord = regexp.MustCompile(`\s*((?:"[^"]*"|'[^']*'|\[[^\[\]]*\]$|\S)+)`)
	// codeOption matches the words after a language that can't be prose: "{1,3}", "hl_lines="2 4"", and ".wide".
	codeOption = regexp.MustCompile(`^(?:\PL*|[\w-]+=(?:\PL*|true|false)|\{?[.#][\w-]+\}?|showLineNumbers)$`)
)

// fenceInfo cuts the words after the language of a code block, apart from its title and its options.
func (f *hiddenFinder) fenceInfo(info source.Span) {
	text := f.File.Slice(info)
	title := FenceTitle(text)
	for i, at := range infoWord.FindAllStringSubmatchIndex(text, -1) {
		word := text[at[2]:at[3]]
		if title != "" && FenceTitle(" "+word) == title {
			title = "" // a second one isn't shown
		} else if i > 0 && !codeOption.MatchString(word) {
			f.removeExactly(info.Start+at[0], info.Start+at[1])
		}
	}
}

// surplusCells cuts the cells after the last column.
func (f *hiddenFinder) surplusCells(row *extast.TableRow) {
	start := skip(f.File.Text, max(row.Pos(), 0), " \t")
	line := f.File.Slice(source.Span{Start: start, End: f.File.LineSpan(f.File.Line(start)).End})
	line = strings.TrimRight(line, " \t")
	written := SplitRow(line)
	columns := row.ChildCount()
	if len(written) > columns && strings.Trim(line[written[columns].Start:], " \t|") != "" {
		f.removeExactly(start+written[columns].Start, start+len(line))
	}
}

// linkTitle matches the text after the destination of a link. Its group is the title, which is only a tooltip.
var linkTitle = regexp.MustCompile(`(?s)^>?(\s[\s>]*(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\((?:[^()\\]|\\.)*\)))`)

// links cuts unused definitions, links without text, and titles.
func (f *hiddenFinder) links() {
	for _, l := range f.Links {
		written := f.File.Slice(l.Whole)
		switch {
		case l.Kind != BracketLink:
		case strings.HasPrefix(strings.TrimLeft(written, "[ \t\n"), "]") && l.Destination != "" &&
			closingBracket(written, 0) == strings.IndexByte(written, ']'):
			f.remove(l.Whole)
		case l.Definition != nil:
			f.kept[l.Definition.lines] = true
		default:
			f.removeMatches(linkTitle, source.Span{Start: l.Span.End, End: l.Block.Span.End})
		}
	}
	for _, definition := range f.LinkDefs {
		f.blockStarts[definition.lines.Start] = true
		if f.kept[definition.lines] {
			f.removeMatches(linkTitle, source.Span{Start: definition.Span.End, End: definition.lines.End})
		} else {
			f.remove(definition.lines)
		}
	}
}

var (
	// commentLine matches a comment in the form of a link definition. Directly below a paragraph, it is text,
	// but its author still meant to hide it.
	commentLine = regexp.MustCompile(`(?m)^[ \t>]*(\[(?://|comment)\]: *(?:#|<>).*)`)
	// invisibleEntities matches references to tag characters, and runs of those to zero-width characters.
	invisibleEntities = regexp.MustCompile(`(?i)((?:&#x0*e0[0-9a-f]{3};|&#0*917[5-9]\d\d;)+|` +
		`(?:&(?:#x0*(?:200[b-f]|206[0-4]|fe0[0-9a-f]|feff)|#0*820[3-7]|zwn?j|zerowidthspace);){3,})`)
)

// patterns cuts the hidden text that has no node in the tree.
func (f *hiddenFinder) patterns() {
	for _, pattern := range []*regexp.Regexp{commentLine, invisibleEntities} {
		for _, at := range pattern.FindAllStringSubmatchIndex(f.File.Text, -1) {
			if !f.inCode(at[2]) {
				f.remove(source.Span{Start: at[2], End: at[3]})
			}
		}
	}
}

var closedComment = regexp.MustCompile(`<!--.*?-->`)

// frontMatter cuts the comments in YAML. GitHub shows the values as a table.
func (f *hiddenFinder) frontMatter() {
	block, body, _ := frontMatterBlock(f.File.Text)
	if body == 0 {
		return
	}
	if block.Len() > maxFrontMatter {
		f.fail(0, "the front matter is too long to read; shorten it")
		return
	}
	f.removeMatches(closedComment, block)
	for _, t := range lexer.Tokenize(f.File.Slice(block)) {
		if t.Type != token.CommentType {
			continue
		}
		// The lexer's line is wrong after some strings of several lines, so the text decides.
		comment := "#" + strings.TrimRight(t.Value, "\n") + "\n"
		at := strings.Index(f.File.Slice(block), comment)
		if at < 0 {
			f.fail(0, "the front matter has a comment that can't be located; remove it")
			return
		}
		f.remove(source.Span{Start: block.Start + at, End: block.Start + at + len(comment)})
		block.Start += at + len(comment)
	}
}

// asOnGitHub reads the document again without atelier's extensions, such as admonitions and formulas. Otherwise, text
// could be visible on the site, but hidden from those who read the repository.
func (f *hiddenFinder) asOnGitHub() {
	text := f.File.Text
	if !strings.Contains(text, "<") && !strings.Contains(text, "]:") {
		return
	}
	_, body, _ := frontMatterBlock(text)
	tree, budget := parseWith(gitHubMarkdown(), util.StringToReadOnlyBytes(text), body)
	if budget.exhausted() {
		f.fail(budget.spent, budget.message+"; split it")
		return
	}
	f.html(tree, true)
	known := map[int]bool{}
	for _, definition := range f.LinkDefs {
		known[f.File.Line(definition.lines.Start)] = true
	}
	_ = ast.Walk(tree, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // it returns no error
		if entering && n.Kind() == ast.KindLinkReferenceDefinition && !known[f.File.Line(linesSpan(n).Start)] {
			f.removeOutsideCode(linesSpan(n))
		}
		return ast.WalkContinue, nil
	})
}

// removeOutsideCode cuts a span, unless the site shows it as code. That is an error.
func (f *hiddenFinder) removeOutsideCode(span source.Span) {
	if f.inCode(span.Start) {
		f.fail(span.Start, "GitHub doesn't read this as code, and hides it; put blank lines around the code")
	}
	f.remove(span)
}
