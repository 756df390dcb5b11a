package parse

import (
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// A BareLink is the syntax node of a URL or an email address without brackets. Its only child is its text.
type BareLink struct {
	ast.BaseInline
	// URL has the scheme http, https, or mailto.
	URL string
}

var kindBareLink = ast.NewNodeKind("BareLink")

// Kind implements [ast.Node].
func (*BareLink) Kind() ast.NodeKind { return kindBareLink }

// Dump implements [ast.Node].
func (n *BareLink) Dump(src []byte, level int) { ast.DumpHelper(n, src, level, nil, nil) }

// hostAndPath replaces Linkify's pattern, which rejects localhost and ends a URL at the first non-ASCII letter.
const hostAndPath = `[\pL\pN](?:&\w+;|[';]\w|\\[[:punct:]]|[^\s\pZ<"';\\\x60“”、。，；（）])*`

var linkify = extension.NewLinkifyParser(
	extension.WithLinkifyAllowedProtocols([]string{"http", "Http", "HTTP"}),
	extension.WithLinkifyURLRegexp(regexp.MustCompile(`^(?i:https?)://`+hostAndPath)),
	extension.WithLinkifyWWWRegexp(regexp.MustCompile(`^www\.`+hostAndPath)),
	// The last part has only letters, so that react@18.2.0 stays text.
	// The limit keeps a long line from being read at each "www.".
	extension.WithLinkifyEmailRegexp(regexp.MustCompile(`^[\w.+-]{1,64}@(?:[\w-]+\.)+[A-Za-z]{2,}\b`)),
)

// bareLinks calls goldmark's Linkify parser at "://", "www.", and "@". On its own, that parser runs at every space,
// which is slow and misses a URL after a quote or a Chinese character.
type bareLinks struct {
	www bool // also find links that start with "www."
}

// Trigger implements [parser.InlineParser].
func (l bareLinks) Trigger() []byte {
	if l.www {
		return []byte(":@.")
	}
	return []byte(":@")
}

// hasWWWLink reports whether a text may have a link that starts with "www.".
func hasWWWLink(src string) bool {
	for period := 0; ; {
		i := strings.Index(src[period:], "www.")
		if i < 0 {
			return false
		}
		period += i + len("www")
		if bareLinkStart(src, period) < period {
			return true
		}
	}
}

// Parse implements [parser.InlineParser].
func (bareLinks) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	line, rest := block.Position()
	start := bareLinkStart(util.BytesToReadOnlyString(block.Source()), rest.Start)
	if start == rest.Start || !endsWithText(parent, start, rest.Start) {
		return nil
	}
	block.SetPosition(line, text.NewSegment(start, rest.Stop))
	found, ok := linkify.Parse(parent, block, pc).(*ast.AutoLink)
	if !ok {
		return nil
	}
	removeTextFrom(parent, start, pc)
	link := &BareLink{URL: Unescape(string(found.URL(block.Source())))}
	label := found.Label(block.Source())
	if found.AutoLinkType == ast.AutoLinkEmail {
		link.URL = "mailto:" + string(label)
	}
	link.SetPos(start)
	link.AppendChild(link, ast.NewTextSegment(text.NewSegment(start, start+len(label))))
	return link
}

// bareLinkStart returns the start of the scheme, the "www", or the user name that ends at an offset. If there is
// none, it returns the offset.
func bareLinkStart(src string, at int) int {
	const maxUserName = 64 // RFC 5321
	before := src[max(0, at-maxUserName):at]
	switch {
	case src[at] == '@':
		user := before[len(strings.TrimRight(before, alphanumerics+".+-_")):]
		return at - len(strings.TrimLeft(user, ".+-_"))
	case strings.HasPrefix(src[at:], "://"):
		return at - len(before) + len(strings.TrimRight(before, alphanumerics))
	case src[at] == '.' && strings.HasSuffix(before, "www"):
		start := at - len("www")
		startsWord := start == 0 || !strings.ContainsAny(src[start-1:start], alphanumerics+"./-@")
		if startsWord {
			return start
		}
	}
	return at
}

// textSegment returns the source of text or of an emphasis marker. For other nodes, it is empty.
func textSegment(n ast.Node) text.Segment {
	switch n := n.(type) {
	case *ast.Text:
		return n.Segment
	case *parser.Delimiter:
		return n.Segment
	}
	return text.Segment{}
}

// endsWithText reports whether the last children of a node cover a range of the source with text.
func endsWithText(parent ast.Node, start, end int) bool {
	for n := parent.LastChild(); end > start && textSegment(n).Stop == end; n = n.PreviousSibling() {
		end = textSegment(n).Start
	}
	return end <= start
}

// removeTextFrom removes the text after an offset from the last children of a node.
func removeTextFrom(parent ast.Node, start int, pc parser.Context) {
	for textSegment(parent.LastChild()).Stop > start {
		switch last := parent.LastChild().(type) {
		case *parser.Delimiter:
			pc.RemoveDelimiter(last) // turns it into text
		case *ast.Text:
			if last.Segment.Start < start {
				last.Segment.Stop = start
			} else {
				parent.RemoveChild(parent, last)
			}
		}
	}
}

const alphanumerics = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
