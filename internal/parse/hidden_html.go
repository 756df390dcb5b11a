package parse

import (
	"bytes"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"
	"golang.org/x/net/html"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
)

var (
	// hiddenTags never show their content, and neither do hiddenForeignTags inside <svg> and <math>.
	hiddenTags = plaintext.WordSet(`base datalist link meta noembed noframes noscript param rp script style template
		title`)
	hiddenForeignTags = plaintext.WordSet(`annotation annotation-xml clippath defs desc mask metadata mphantom symbol`)
	// fallbackTags show their content only in a browser that doesn't support them.
	fallbackTags = plaintext.WordSet(`audio canvas iframe object video`)
	// rawTextTags have text that a browser doesn't read as HTML. GitHub escapes these tags, so it does read the text.
	rawTextTags = plaintext.WordSet(`iframe noembed noframes script style title`)
	// reopenedTags are the formatting elements apart from [phrasingTags]. If one isn't closed, a browser opens it again
	// in each later paragraph.
	reopenedTags = plaintext.WordSet(`a big font nobr`)
	// layoutAttributes are kept if their value is too short for a sentence.
	layoutAttributes = plaintext.WordSet(`align border checked colspan controls default dir disabled height id lang
		markdown media name open reversed rowspan scope start type valign width`)
)

// An htmlNode is a node of raw HTML with its place.
type htmlNode struct {
	ast.Node
	span source.Span
}

// An htmlTag is a start or end tag.
type htmlTag struct {
	span                 source.Span
	node                 ast.Node
	name                 string // in lowercase
	closing, selfClosing bool
	isForeign            bool // inside <svg> or <math>
	attributes           []writtenAttribute
}

type writtenAttribute struct {
	span       source.Span // with the space before it
	key, value string
}

// An htmlScanner reads all raw HTML of a document as one text, as a browser does. So it sees the comments and elements
// that reach from one block into another.
type htmlScanner struct {
	*hiddenFinder
	onGitHub bool
	// raw is the source with spaces in place of everything but HTML.
	raw          string
	nodes        []htmlNode
	tags         []htmlTag
	placeholders map[int]bool    // by offset
	hiddenNames  map[string]bool // see [hiddenSelectors]
}

// html cuts the comments, hidden elements, and hidden attributes of a tree.
func (f *hiddenFinder) html(tree ast.Node, onGitHub bool) {
	s := &htmlScanner{hiddenFinder: f, onGitHub: onGitHub, placeholders: map[int]bool{}}
	s.collect(tree)
	if len(s.nodes) == 0 {
		return
	}
	for _, t := range f.RawHTML {
		s.placeholders[t.Span.Start] = t.Policy == Unknown
	}
	s.hiddenNames = hiddenSelectors(s.raw)
	s.tokenize()
	done := 0 // the offset up to which everything is cut
	for i, t := range s.tags {
		switch {
		case f.err != nil:
			return
		case t.span.Start < done:
		case s.hides(t):
			done = s.endOf(i)
			s.removeOutsideCode(source.Span{Start: t.span.Start, End: done})
		case f.inCode(t.span.Start):
		case s.placeholders[t.span.Start]:
			s.placeholder(t)
		case fallbackTags[t.name] && !t.closing:
			done = s.fallback(i)
		default:
			s.attributes(t)
		}
	}
}

// collect sets nodes and raw. The tags in the alt text of an image don't count, because a page has only their text.
func (s *htmlScanner) collect(tree ast.Node) {
	var raw []byte
	_ = ast.Walk(tree, func(n ast.Node, entering bool) (ast.WalkStatus, error) { // it returns no error
		var segments []text.Segment
		switch n := n.(type) {
		case *ast.Image:
			return ast.WalkSkipChildren, nil
		case *ast.RawHTML:
			segments = n.Segments.Sliced(0, n.Segments.Len())
		case *ast.HTMLBlock:
			segments = slices.Clone(n.Lines().Sliced(0, n.Lines().Len()))
			if n.HasClosure() {
				segments = append(segments, n.ClosureLine)
			}
		}
		if !entering || len(segments) == 0 {
			return ast.WalkContinue, nil
		}
		if raw == nil {
			raw = bytes.Repeat([]byte(" "), s.File.Size())
		}
		for _, segment := range segments {
			copy(raw[segment.Start:], s.File.Text[segment.Start:segment.Stop])
		}
		span := source.Span{Start: segments[0].Start, End: segments[len(segments)-1].Stop}
		s.nodes = append(s.nodes, htmlNode{n, span})
		return ast.WalkContinue, nil
	})
	s.raw = string(raw)
	slices.SortFunc(s.nodes, func(a, b htmlNode) int { return a.span.Start - b.span.Start })
}

// tokenize cuts the comments, and lists the tags.
func (s *htmlScanner) tokenize() {
	tokens := html.NewTokenizer(strings.NewReader(s.raw))
	foreignDepth := 0
	for at := 0; at < len(s.raw) && s.err == nil; {
		kind := tokens.Next()
		span := source.Span{Start: at, End: at + len(tokens.Raw())}
		if kind == html.ErrorToken {
			span.End = len(s.raw)
		}
		at = span.End
		if kind == html.TextToken {
			continue
		}
		i := sort.Search(len(s.nodes), func(i int) bool { return s.nodes[i].span.End > span.Start })
		node := s.nodes[min(i, len(s.nodes)-1)]
		written := s.raw[span.Start:span.End]
		isClosedComment := kind == html.CommentToken && strings.HasPrefix(written, "<!--") &&
			strings.HasSuffix(written, "-->")
		if !isClosedComment && strings.TrimSpace(s.File.Text[min(node.span.End, at):at]) != "" {
			s.fail(span.Start, "this tag or comment doesn't end in its block, so it may hide the text below; "+
				"close it before the next blank line")
		}
		if kind == html.CommentToken || kind == html.DoctypeToken || kind == html.ErrorToken {
			s.htmlComment(span, node)
			continue
		}
		t := s.readTag(span, node)
		t.selfClosing = kind == html.SelfClosingTagToken
		t.isForeign = foreignDepth > 0
		isForeignRoot := (t.name == "svg" || t.name == "math") && !t.selfClosing && !s.placeholders[span.Start]
		if isForeignRoot && t.closing {
			foreignDepth = max(0, foreignDepth-1)
		} else if isForeignRoot {
			foreignDepth++
		}
		isRawText := rawTextTags[t.name] && node.Kind() == ast.KindHTMLBlock && !s.placeholders[span.Start]
		if s.onGitHub || !isRawText {
			tokens.NextIsNotRawText()
		}
		if !s.onGitHub || !rawTextTags[t.name] {
			s.tags = append(s.tags, t)
		}
	}
}

// commentEnds has the delimiters of comments in Markdown. A browser ends them sooner, at ">" or "--!>".
var commentEnds = [][2]string{{"<!--", "-->"}, {"<?", "?>"}, {"<![CDATA[", "]]>"}}

// htmlComment cuts a comment, a declaration, a processing instruction, or a tag that the end of the file interrupts.
func (s *htmlScanner) htmlComment(span source.Span, node htmlNode) {
	rest := s.raw[span.Start:max(span.End, node.span.End)]
	startsNode := span.Start == skip(s.raw, node.span.Start, " \t")
	for _, delimiters := range commentEnds {
		if !startsNode || !strings.HasPrefix(rest, delimiters[0]) {
			continue
		}
		if length := strings.Index(rest, delimiters[1]); length >= 0 {
			span.End = max(span.End, span.Start+length+len(delimiters[1]))
		}
	}
	if s.inCode(span.Start) {
		s.removeOutsideCode(span)
	} else {
		s.comment(span)
	}
}

var (
	tagName = regexp.MustCompile(`^</?([^\s/>]*)`)
	// anyAttribute also matches those that the tokenizer drops: repeated ones, and those of an end tag.
	anyAttribute = regexp.MustCompile(`[\s/]*([^\s/][^\s/=]*)(?:\s*=\s*("[^"]*"|'[^']*'|\S*))?`)
)

func (s *htmlScanner) readTag(span source.Span, node htmlNode) htmlTag {
	written := s.raw[span.Start : span.End-len(">")]
	name := tagName.FindStringSubmatch(written)
	t := htmlTag{span: span, node: node.Node, name: strings.ToLower(name[1])}
	t.closing = strings.HasPrefix(written, "</")
	list := written[len(name[0]):]
	start := span.Start + len(name[0])
	for _, at := range anyAttribute.FindAllStringSubmatchIndex(list, -1) {
		t.attributes = append(t.attributes, writtenAttribute{
			span:  source.Span{Start: start + at[0], End: start + at[1]},
			key:   strings.ToLower(list[at[2]:at[3]]),
			value: html.UnescapeString(strings.Trim(list[max(0, at[4]):max(0, at[5])], `"'`)),
		})
	}
	return t
}

func (t htmlTag) has(key string) bool {
	return slices.ContainsFunc(t.attributes, func(a writtenAttribute) bool { return a.key == key })
}

func (t htmlTag) isInline() bool { return t.node.Type() == ast.TypeInline }
func (t htmlTag) isBlock() bool  { return (&RawHTML{Tag: t.name}).IsBlock() && !rawTextTags[t.name] }

func (t htmlTag) isKnown() bool {
	return phrasingTags[t.name] || blockTags[t.name] || plainTags[t.name] || removedTags[t.name] || fallbackTags[t.name]
}

// block returns the block of HTML, or the paragraph, heading, or cell around the tag.
func (t htmlTag) block() ast.Node {
	n := t.node
	for n.Type() == ast.TypeInline {
		n = n.Parent()
	}
	return n
}

// island returns the cell or the footnote around the tag, or nil. An end tag in there can't close an element outside.
func (t htmlTag) island() ast.Node {
	n := t.node
	for n != nil && n.Kind() != extast.KindTableCell && n.Kind() != extast.KindFootnote {
		n = n.Parent()
	}
	return n
}

// hides reports whether a tag starts an element that readers don't see.
func (s *htmlScanner) hides(t htmlTag) bool {
	switch {
	case t.closing:
		return false
	case t.has("hidden"), t.has("popover"):
		return true
	case s.placeholders[t.span.Start], s.inCode(t.span.Start) && hiddenTags[t.name]:
		return false
	case hiddenTags[t.name], t.isForeign && hiddenForeignTags[t.name], t.name == "dialog" && !t.has("open"):
		return true
	}
	return hiddenByAttributes(t, s.raw[t.span.Start:t.span.End], s.hiddenNames)
}

// endOf returns the offset after the element that starts with a tag. Browsers repair wrong nesting in ways that can
// hide more than it seems, so it accepts only a well-formed element, or one whose end is certain.
func (s *htmlScanner) endOf(first int) int {
	start := s.tags[first]
	isComponent := isMDX(s.File.Path) || start.isForeign || start.name == "svg" || start.name == "math"
	if voidTags[start.name] || (start.selfClosing && isComponent) {
		return start.span.End
	}
	endsWithBlock := start.isInline() && !start.isBlock() && start.name != "template"
	open := []string{start.name}
	for _, t := range s.tags[first+1:] {
		if endsWithBlock && t.block() != start.block() {
			break
		}
		if voidTags[t.name] || (t.name != start.name && !t.isKnown()) || (t.selfClosing && t.isForeign) {
			continue
		}
		for len(open) > 1 && t.implicitlyEnds(open[len(open)-1]) {
			open = open[:len(open)-1]
		}
		switch {
		case len(open) == 1 && t.implicitlyEnds(start.name) && t.block() == start.block():
			return t.span.Start
		case !t.closing:
			open = append(open, t.name)
		case t.name != open[len(open)-1], len(open) == 1 && !t.canClose(start):
			return s.unclear(start)
		case len(open) == 1:
			return t.span.End
		default:
			open = open[:len(open)-1]
		}
	}
	return s.endOfUnclosed(start, endsWithBlock && len(open) == 1)
}

// implicitlyEnds reports whether the tag ends an open element whose end tag is optional.
func (t htmlTag) implicitlyEnds(open string) bool {
	if !t.closing {
		if open == "p" {
			return blockTags[t.name] && parents[t.name] == nil
		}
		return EndsBefore(open, t.name)
	}
	isInTable := t.name == "table" && (open == "td" || open == "th")
	isAroundParagraph := open == "p" && blockTags[t.name] && t.name != "p" && parents[t.name] == nil
	return optionalEnds[open] && (slices.Contains(parents[open], t.name) || isInTable || isAroundParagraph)
}

// canClose reports whether an end tag has an effect. A browser ignores "</span>" in a paragraph inside the span.
func (t htmlTag) canClose(start htmlTag) bool {
	if start.isBlock() || start.name == "template" {
		return t.island() == start.island()
	}
	return t.block() == start.block() || (!t.isInline() && t.node.Parent() == start.node.Parent())
}

// endOfUnclosed returns the end of an element without an end tag: that of its paragraph, or of the document.
func (s *htmlScanner) endOfUnclosed(start htmlTag, endsWithBlock bool) int {
	block := start.block()
	isReopened := phrasingTags[start.name] || reopenedTags[start.name]
	hasBlocksInside := block.Kind() == ast.KindTextBlock && block.NextSibling() != nil // in a tight list
	isAtTop := !start.isInline() && block.Parent().Kind() == ast.KindDocument
	switch {
	case endsWithBlock && !isReopened && !hasBlocksInside:
		return linesSpan(block).End
	case isAtTop && start.isBlock() && !optionalEnds[start.name]:
		return s.File.Size()
	}
	return s.unclear(start)
}

func (s *htmlScanner) unclear(start htmlTag) int {
	name := plaintext.SafeLine(plaintext.Shorten(start.name, 40))
	s.fail(start.span.Start, "this <"+name+"> hides text, and it isn't clear where it ends; "+
		"close it and each element in it, or put it in backticks")
	return start.span.End
}

// fallback cuts the content of an element such as <video>, apart from its sources. It returns the end of the content.
func (s *htmlScanner) fallback(first int) int {
	start := s.tags[first]
	s.attributes(start)
	at := start.span.End
	end := s.endOf(first)
	remove := func(until int) {
		if at < until && strings.Trim(s.File.Text[at:until], margin+"\n") != "" {
			s.removeExactly(at, until)
		}
	}
	for _, t := range s.tags[first+1:] {
		if t.span.End > end {
			break
		}
		if t.name == "source" || t.name == "track" || (t.name == start.name && t.span.End == end) {
			remove(t.span.Start)
			s.attributes(t)
			at = t.span.End
		}
	}
	remove(end)
	return end
}

// placeholder reads a tag that the site shows as a word, such as <your name>. It stays, because a sentence
// needs it. GitHub hides it, so [Document.UnseenTexts] lists it.
func (s *htmlScanner) placeholder(t htmlTag) {
	switch {
	case t.name == "template" && !t.closing: // it may hide the rest of the page
		s.unclear(t)
	case t.closing:
		s.attributes(t)
	}
}

// attributes cuts the attributes that a page doesn't need.
func (s *htmlScanner) attributes(t htmlTag) {
	const maxWords = 3
	isEmptyLink := t.name == "a" && strings.HasPrefix(strings.TrimLeft(s.File.From(t.span.End), " \t\n"), "</a>")
	tabLabel := "value"
	if t.has("label") {
		tabLabel = "label"
	}
	seen := map[string]bool{}
	for _, a := range t.attributes {
		isURL := slices.Contains(urlAttributes[t.name], a.key) && !isEmptyLink
		isLabel := (t.name == "img" && a.key == "alt") || (t.name == "tabitem" && a.key == tabLabel)
		isLayout := layoutAttributes[a.key] && len(strings.Fields(a.value)) <= maxWords
		if t.closing || seen[a.key] || !(isURL || isLabel || isLayout) {
			s.removeExactly(a.span.Start, a.span.End)
		}
		seen[a.key] = true
	}
}
