package markdown

import (
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"

	"atelier/internal/base/source"
	"atelier/internal/parse"
	"atelier/site/markup"
)

// blocks renders the children of a node.
func (r *renderer) blocks(parent ast.Node) {
	r.contain(func() {
		for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
			if parent == r.tree && r.isOmitted(n) {
				n = r.omit(n)
			} else {
				n = r.block(n)
			}
		}
	})
}

// block renders a block and returns the last node that it consumed.
func (r *renderer) block(n ast.Node) ast.Node {
	if n.Kind() != ast.KindHTMLBlock {
		r.endBefore("div")
	}
	switch n := n.(type) {
	case *ast.Heading:
		r.heading(n)
	case *ast.Paragraph:
		r.paragraph(n)
	case *ast.TextBlock:
		r.inlines(n)
		if n.NextSibling() != nil {
			r.out.Append("\n")
		}
	case *ast.Blockquote:
		r.quote(n)
	case *ast.List:
		r.list(n)
	case *ast.FencedCodeBlock:
		language := ""
		if n.Info != nil {
			language = parse.FenceLanguage(r.text()[n.Info.Segment.Start:n.Info.Segment.Stop])
		}
		r.out.Append(r.page.CodeBlock(language, r.lines(n)))
	case *ast.CodeBlock:
		if parse.IsMath(n) {
			r.out.Append(r.page.CodeBlock("math", r.lines(n)))
		} else {
			r.out.Append(r.page.CodeBlock("", r.lines(n)))
		}
	case *ast.ThematicBreak:
		r.out.Append("<hr>\n")
	case *extast.Table:
		r.table(n)
	case *ast.HTMLBlock:
		return r.htmlBlock(n)
	case *extast.FootnoteList:
		r.footnotes(n)
	case *ast.LinkReferenceDefinition:
	default:
		r.blocks(n)
	}
	return n
}

func (r *renderer) paragraph(n *ast.Paragraph) {
	if r.hasBlocks(n) {
		r.wrap("div", n, markup.Class("paragraph"))
		r.out.Append("\n")
		return
	}
	passages := r.page.Passages(nodeStart(n))
	if len(passages) == 0 || n.Parent() != r.tree || (len(passages) > 1 && !isDivisible(n)) {
		passages = []Passage{{}}
	}
	for i, passage := range passages {
		if len(passages) > 1 {
			r.clip = source.Span{Start: passage.Start, End: len(r.text())}
		}
		if i+1 < len(passages) {
			r.clip.End = passages[i+1].Start
		}
		r.wrap("p", n, markup.Class(passage.Class))
		r.out.Append("\n")
	}
	r.clip = source.Span{}
}

// isDivisible reports whether each part of a paragraph has a place in the source, and none opens an HTML element.
// Otherwise, clipping would lose text or formatting.
func isDivisible(parent ast.Node) bool {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		_, hasPlace := inlineSpan(n)
		if !hasPlace || n.Kind() == ast.KindRawHTML || !isDivisible(n) {
			return false
		}
	}
	return true
}

func (r *renderer) text() string { return r.doc.File.Text }

// lines returns the content of a code block.
func (r *renderer) lines(n ast.Node) string {
	var b strings.Builder
	for _, line := range n.Lines().Sliced(0, n.Lines().Len()) {
		b.WriteString(strings.Repeat(" ", line.Padding))
		b.WriteString(r.text()[line.Start:line.Stop])
	}
	return strings.TrimSuffix(b.String(), "\n")
}

func (r *renderer) heading(n *ast.Heading) {
	if n.Lines().Len() == 0 {
		return // an empty heading
	}
	start := n.Lines().At(0).Start
	level := r.levels[start]
	if r.isAbridged {
		level = min(level, r.lastLevel+1) // the heading above may be omitted
	}
	r.lastLevel = level
	tag := r.headingTag(level)
	sec := r.sections[start]
	if sec == nil || !r.ownPage {
		r.out.Start(tag)
		r.inlines(n)
		r.endBlock(tag)
		return
	}
	if sec == r.title {
		return
	}
	isTopLevel := n.Parent() == r.tree && len(r.elements) == 0
	if isTopLevel && !r.inSections {
		r.introductionEnd = len(r.out.HTML())
	}
	r.inSections = true
	id := r.page.HeadingID(sec)
	abridgment := r.page.Abridgment(sec)
	var class string
	if abridgment != nil {
		class = "abridged"
	}
	r.out.Start(tag, r.id(id), markup.Class(class))
	if id != sec.Anchor {
		r.out.Element("span", "", r.id(sec.Anchor))
	}
	for _, former := range r.page.FormerIDs(sec) {
		r.out.Element("span", "", r.id(former))
	}
	note, hasAnnotation := r.page.MarginNote(sec)
	if hasAnnotation {
		r.clip = source.Span{Start: start, End: sec.Annotation.Start}
	}
	if abridgment == nil {
		r.inlines(n)
		label := markup.Attr("aria-label", "Link to this section")
		r.out.Element("a", "#", markup.Class("anchor"), markup.Attr("href", "#"+id), label)
		r.endBlock(tag)
	} else {
		r.abridgedHeading(n, tag, abridgment, isTopLevel)
	}
	r.clip = source.Span{}
	r.out.Append(note)
}

func (r *renderer) headingTag(level int) string {
	return "h" + strconv.Itoa(max(1, min(6, level+r.shift)))
}

// endBlock writes an end tag and a newline.
func (r *renderer) endBlock(tag string) {
	r.out.End(tag)
	r.out.Append("\n")
}

// isHeader reports whether a block quote is the derivation header to omit.
func (r *renderer) isHeader(quote ast.Node) bool {
	return r.header != nil && quote.HasChildren() && nodeStart(quote.FirstChild()) == r.header.Span.Start
}

func (r *renderer) quote(n ast.Node) {
	if r.isHeader(n) || r.alert(n) {
		return
	}
	r.out.Append("<blockquote>\n")
	r.blocks(n)
	r.out.Append("</blockquote>\n")
}

// alertClasses has the CSS classes for each type of GitHub's alerts.
var alertClasses = map[string]string{
	"note": "alert", "tip": "alert", "important": "alert", "warning": "alert warning", "caution": "alert caution",
}

// alert renders a block quote that starts with a line such as [!NOTE]. For other quotes, it returns false.
func (r *renderer) alert(n ast.Node) bool {
	p, ok := n.FirstChild().(*ast.Paragraph)
	if !ok || p.Lines().Len() == 0 {
		return false
	}
	first := p.Lines().At(0)
	kind, found := strings.CutPrefix(strings.TrimSpace(r.text()[first.Start:first.Stop]), "[!")
	kind, closed := strings.CutSuffix(strings.ToLower(kind), "]")
	if !found || !closed || alertClasses[kind] == "" || r.clip.Len() > 0 {
		return false
	}
	r.out.Start("div", markup.Class(alertClasses[kind]))
	r.out.Element("b", strings.ToUpper(kind[:1])+kind[1:])
	r.out.Append("\n")
	if last := p.Lines().Len() - 1; last > 0 {
		r.clip = source.Span{Start: first.Stop, End: p.Lines().At(last).Stop}
		r.wrap("p", p)
		r.out.Append("\n")
		r.clip = source.Span{}
	}
	r.contain(func() {
		for next := p.NextSibling(); next != nil; next = next.NextSibling() {
			next = r.block(next)
		}
	})
	r.out.Append("</div>\n")
	return true
}

func (r *renderer) list(n *ast.List) {
	tag := "ul"
	if n.IsOrdered() {
		tag = "ol"
	}
	var start string
	if n.IsOrdered() && n.Start != 1 {
		start = strconv.Itoa(n.Start)
	}
	r.out.Start(tag, markup.Attr("start", start))
	r.out.Append("\n")
	for item := range r.parts(n) {
		r.out.Append("<li>")
		r.blocks(item)
		r.out.Append("</li>\n")
	}
	r.endBlock(tag)
}

// htmlBlock writes a block of HTML. Generated blocks are rendered from the model instead.
func (r *renderer) htmlBlock(n *ast.HTMLBlock) ast.Node {
	for _, g := range r.doc.Generated {
		if g.Begin.Span.Start != nodeStart(n) {
			continue
		}
		content, known := r.page.Generated(g.Name)
		if !known {
			continue
		}
		r.out.Append(content)
		var last ast.Node = n
		for next := n.NextSibling(); next != nil && nodeStart(next) < g.Span.End; next = next.NextSibling() {
			if next.Kind() == extast.KindFootnoteList {
				break // it comes last, wherever the notes are written
			}
			last = next
			if next.Kind() == ast.KindHeading {
				r.omit(next)
			}
		}
		return last
	}
	r.rawHTML(n)
	return n
}

func nodeStart(n ast.Node) int {
	if n.Type() == ast.TypeBlock && n.Lines() != nil && n.Lines().Len() > 0 {
		return n.Lines().At(0).Start
	}
	if h, ok := n.(*ast.HTMLBlock); ok && h.HasClosure() {
		return h.ClosureLine.Start
	}
	return n.Pos()
}
