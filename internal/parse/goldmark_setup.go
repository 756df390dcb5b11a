package parse

import (
	"sync"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// A parser runs at every occurrence of its trigger, and periods are common. So only text with a bare "www." link uses
// the parser that stops at them.
var (
	markdown        = newMarkdown(bareLinks{})
	markdownWithWWW = sync.OnceValue(func() parser.Parser { return newMarkdown(bareLinks{www: true}) })
)

// parserFor returns the parser for the content of a file.
func parserFor(content string) parser.Parser {
	if hasWWWLink(content) {
		return markdownWithWWW()
	}
	return markdown
}

// newMarkdown returns a parser for GitHub's Markdown.
func newMarkdown(links bareLinks) parser.Parser {
	blocks := parser.DefaultBlockParsers()
	for i, p := range blocks {
		switch block := p.Value.(parser.BlockParser); block {
		case parser.NewBlockquoteParser(), parser.NewListItemParser():
			blocks[i].Value = boundedNesting{block}
		case parser.NewFencedCodeBlockParser():
			blocks[i].Value = &fenceWatcher{block}
		case parser.NewHTMLBlockParser():
			blocks[i].Value = wholePre{block}
		}
	}
	inlines := parser.DefaultInlineParsers()
	for i, p := range inlines {
		inline := p.Value.(parser.InlineParser)
		switch trigger := string(inline.Trigger()); trigger {
		case "*_":
			inlines[i].Value = boundedMarks{inline}
		case "`":
			inlines[i].Value = boundedCode{inline}
		case "<":
			inlines[i].Value = boundedTags{inline}
		case "![]":
			inlines[i].Value = boundedLinks{inline, inline.(parser.CloseBlocker)}
		}
	}
	paragraphs := parser.DefaultParagraphTransformers()
	for i, p := range paragraphs {
		paragraphs[i].Value = batchedDefinitions{p.Value.(parser.ParagraphTransformer)}
	}
	footnotes := boundedFootnotes{gfmFootnotes{extension.NewFootnoteBlockParser()}}
	return parser.NewParser(
		parser.WithBlockParsers(blocks...),
		parser.WithInlineParsers(inlines...),
		parser.WithParagraphTransformers(paragraphs...),
		parser.WithParagraphTransformers(util.Prioritized(gfmTables{extension.NewTableParagraphTransformer()}, 200)),
		parser.WithASTTransformers(util.Prioritized(extension.NewTableASTTransformer(), 0)),
		parser.WithInlineParsers(
			util.Prioritized(boundedMarks{gfmStrikethrough{extension.NewStrikethroughParser()}}, 500),
			util.Prioritized(gfmTasks{extension.NewTaskCheckBoxParser()}, 0),
			util.Prioritized(boundedReferences{extension.NewFootnoteParser()}, 101),
			util.Prioritized(inlineMath{}, 150),
			util.Prioritized(emojiParser{}, 200),
			util.Prioritized(links, 999),
		),
		parser.WithBlockParsers(
			util.Prioritized(mathBlocks{}, 750),
			util.Prioritized(boundedNesting{footnotes}, 999),
		),
		parser.WithASTTransformers(util.Prioritized(extension.NewFootnoteASTTransformer(), 999)),
	)
}

// gfmTasks requires a space after a checkbox, as GFM does, so that "- [x](a.md)" stays a link.
type gfmTasks struct{ parser.InlineParser }

// Parse implements [parser.InlineParser].
func (t gfmTasks) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	const box = len("[x]")
	if line, _ := block.PeekLine(); len(line) > box && !util.IsSpace(line[box]) {
		return nil
	}
	return t.InlineParser.Parse(parent, block, pc)
}

// gfmStrikethrough requires the same number of tildes on both sides, as GFM does.
type gfmStrikethrough struct{ parser.InlineParser }

// Parse implements [parser.InlineParser].
func (s gfmStrikethrough) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	if block.PrecendingCharacter() == '~' {
		return nil // goldmark would read the rest of a long run at each tilde
	}
	n := s.InlineParser.Parse(parent, block, pc)
	if tildes, ok := n.(*parser.Delimiter); ok {
		tildes.Processor = equalRuns{tildes.Processor}
	}
	return n
}

type equalRuns struct{ parser.DelimiterProcessor }

// CanOpenCloser implements [parser.DelimiterProcessor].
func (equalRuns) CanOpenCloser(opener, closer *parser.Delimiter) bool {
	return opener.Char == closer.Char && opener.OriginalLength == closer.OriginalLength
}

// gfmFootnotes skips the spaces after the label of a footnote, as GitHub does, so that they don't start a code block.
type gfmFootnotes struct{ parser.BlockParser }

// Open implements [parser.BlockParser].
func (f gfmFootnotes) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	n, state := f.BlockParser.Open(parent, reader, pc)
	if line, _ := reader.PeekLine(); state == parser.HasChildren && !util.IsBlank(line) {
		reader.Advance(util.TrimLeftSpaceLength(line))
	}
	return n, state
}

// closedFence is the attribute of a code block with a closing fence. goldmark doesn't record this.
var closedFence = []byte("atelier-closed")

type fenceWatcher struct{ parser.BlockParser }

func (w *fenceWatcher) Continue(node ast.Node, reader text.Reader, pc parser.Context) parser.State {
	lines := node.Lines().Len()
	state := w.BlockParser.Continue(node, reader, pc)
	if state == parser.Close && node.Lines().Len() == lines {
		node.SetAttribute(closedFence, true)
	}
	return state
}
