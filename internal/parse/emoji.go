package parse

import (
	"bytes"
	"strings"

	emojis "github.com/yuin/goldmark-emoji/definition"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// An Emoji is the syntax node of one of GitHub's emoji codes, such as :warning:. Its only child is the code.
type Emoji struct {
	ast.BaseInline
	// Value is the emoji in Unicode.
	Value string
}

var kindEmoji = ast.NewNodeKind("Emoji")

// Kind implements [ast.Node].
func (*Emoji) Kind() ast.NodeKind { return kindEmoji }

// Dump implements [ast.Node].
func (n *Emoji) Dump(src []byte, level int) { ast.DumpHelper(n, src, level, nil, nil) }

// emojiParser uses the table of goldmark-emoji. That module's parser also replaces the middle of "user:id:7".
type emojiParser struct{}

// Trigger implements [parser.InlineParser].
func (emojiParser) Trigger() []byte { return []byte{':'} }

// Parse implements [parser.InlineParser].
func (emojiParser) Parse(parent ast.Node, block text.Reader, _ parser.Context) ast.Node {
	_, afterEmoji := parent.LastChild().(*Emoji)
	if !afterEmoji && strings.ContainsRune(alphanumerics+":", block.PrecendingCharacter()) {
		return nil
	}
	line, segment := block.PeekLine()
	name, after, closed := bytes.Cut(line[1:], []byte(":"))
	wordFollows := len(after) > 0 && util.IsAlphaNumeric(after[0])
	if !closed || bytes.IndexByte(name, ' ') >= 0 || wordFollows {
		return nil
	}
	emoji, known := emojis.Github().Get(util.BytesToReadOnlyString(name))
	if !known || !emoji.IsUnicode() {
		return nil
	}
	n := &Emoji{Value: string(emoji.Unicode)}
	length := len(line) - len(after)
	n.AppendChild(n, ast.NewTextSegment(segment.WithStop(segment.Start+length)))
	block.Advance(length)
	return n
}
