package parse

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"

	"atelier/internal/base/source"
)

// link records a link. goldmark doesn't locate its end or destination, so this scans the source.
func (c *collector) link(n ast.Node) *Link {
	l := &Link{Block: c.block, At: NodeOffset(n)}
	switch n := n.(type) {
	case *ast.AutoLink:
		l.Kind = AutoLink
		l.Destination = string(n.URL(c.src))
		start := max(n.Pos(), 0)
		if start < len(c.src) && c.src[start] == '<' {
			start++
		}
		l.Span = source.Span{Start: start, End: min(start+len(n.Label(c.src)), len(c.src))}
		l.Whole = l.Span
	case *ast.Link:
		c.bracketed(l, n.Pos(), n.Destination, n.Reference)
	case *ast.Image:
		c.bracketed(l, n.Pos(), n.Destination, n.Reference)
	}
	c.doc.Links = append(c.doc.Links, l)
	return l
}

func (c *collector) bareLink(n *BareLink) *Link {
	text := textSegment(n.FirstChild())
	span := source.Span{Start: text.Start, End: text.Stop}
	l := &Link{Kind: AutoLink, Destination: n.URL, Block: c.block, At: text.Start, Span: span, Whole: span}
	c.doc.BareLinks = append(c.doc.BareLinks, l)
	return l
}

func (c *collector) bracketed(l *Link, pos int, destination []byte, ref *ast.ReferenceLink) {
	l.Destination = Unescape(string(destination))
	src := c.doc.File.Text
	at := max(pos, 0)
	if at < len(src) && src[at] == '!' {
		at++
	}
	closing := closingBracket(src, at)
	l.Whole = source.Span{Start: max(pos, 0), End: min(closing+1, len(src))}
	l.Span = source.Span{Start: min(at+1, len(src)), End: closing}
	if ref != nil {
		l.Label = string(ref.Value)
		l.Definition = c.defs[normalLabel(l.Label)]
		if ref.Type == ast.ReferenceLinkFull && closing+1 < len(src) && src[closing+1] == '[' {
			end := closingBracket(src, closing+1)
			l.Span = source.Span{Start: closing + 2, End: end}
			l.Whole.End = min(end+1, len(src))
		}
		return
	}
	if closing+1 < len(src) && src[closing+1] == '(' {
		l.Span = destinationSpan(src, closing+2)
		l.Whole.End = linkEnd(src, l.Span.End)
	}
}

// closingBracket returns the offset of the bracket that closes the one at open.
func closingBracket(src string, open int) int {
	depth := 0
	for i := open; i < len(src); i++ {
		switch src[i] {
		case '\\':
			i++
		case '`':
			run := backticks(src, i, len(src))
			i = max(run.End, codeSpanEnd(src, run)) - 1
		case '[':
			depth++
		case ']':
			depth--
			if depth == 0 {
				return i
			}
		}
	}
	return len(src)
}

// codeSpanEnd returns the end of a code span, or 0 if it is far away or in another paragraph.
func codeSpanEnd(src string, open source.Span) int {
	const longest = 4096
	end := closingRun(src, open, min(len(src), open.End+longest))
	if end > 0 && strings.Contains(src[open.End:end], "\n\n") {
		return 0
	}
	return end
}

// destinationSpan returns the destination after "(", without whitespace and angle brackets.
func destinationSpan(src string, at int) source.Span {
	at = skip(src, at, " \t\n>")
	if at < len(src) && src[at] == '<' {
		end := at + 1
		for end < len(src) && src[end] != '>' && src[end] != '\n' {
			if src[end] == '\\' {
				end++
			}
			end++
		}
		return source.Span{Start: at + 1, End: min(end, len(src))}
	}
	depth := 0
	end := at
	for ; end < len(src) && src[end] > ' ' && (src[end] != ')' || depth > 0); end++ {
		switch c := src[end]; {
		case c == '\\' && end+1 < len(src) && util.IsPunct(src[end+1]):
			end++
		case c == '(':
			depth++
		case c == ')':
			depth--
		}
	}
	return source.Span{Start: at, End: min(end, len(src))}
}

// linkEnd returns the offset after a link's closing parenthesis, given the end of its destination.
func linkEnd(src string, at int) int {
	quote := byte(0)
	for i := at; i < len(src); i++ {
		c := src[i]
		switch {
		case c == '\\':
			i++
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '"' || c == '\'':
			quote = c
		case c == ')':
			return i + 1
		case c == '\n' && i+1 < len(src) && src[i+1] == '\n':
			return at
		}
	}
	return at
}

// definitions records the link reference definitions of a tree.
func (c *collector) definitions(root ast.Node) {
	c.defs = map[string]*Link{}
	src := c.doc.File.Text
	if !strings.Contains(src, "]:") {
		return
	}
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering || n.Type() == ast.TypeInline {
			return ast.WalkSkipChildren, nil
		}
		def, ok := n.(*ast.LinkReferenceDefinition)
		if !ok {
			return ast.WalkContinue, nil
		}
		l := &Link{
			Kind:        DefinitionLink,
			Destination: Unescape(string(def.Destination)),
			Label:       string(def.Label),
			At:          NodeOffset(n),
		}
		at := max(def.Pos(), 0)
		for at < len(src) && src[at] != '[' {
			at++
		}
		closing := closingBracket(src, at)
		l.Span = destinationSpan(src, min(closing+2, len(src)))
		l.Whole = source.Span{Start: at, End: l.Span.End}
		l.lines = source.Span{Start: at, End: max(at, linesSpan(def).End)}
		if l.isComment() {
			c.doc.comments = append(c.doc.comments, l.lines)
		}
		key := normalLabel(l.Label)
		if c.defs[key] == nil {
			c.defs[key] = l
		}
		c.doc.LinkDefs = append(c.doc.LinkDefs, l)
		return ast.WalkContinue, nil
	})
}

// isComment reports whether a definition leads nowhere, as in "[//]: # (text)" and "[comment]: <> (text)".
// That is a common way to write a comment.
func (l *Link) isComment() bool { return l.Destination == "#" || l.Destination == "" }

func normalLabel(label string) string {
	return string(util.ToLinkReference([]byte(label)))
}
