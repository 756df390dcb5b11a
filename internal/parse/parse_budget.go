package parse

import (
	"bytes"
	"fmt"

	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// goldmark takes quadratic time for deep nesting, unclosed links, unmatched emphasis, footnotes, and missing
// cells. These can only be counted during parsing, so wrappers around its parsers charge them to a budget.
const (
	// maxDepth limits the nesting of quotes, list items, and footnotes.
	maxDepth = 100
	// maxBrackets limits the open square brackets of a paragraph.
	maxBrackets = 1000
	// baseBudget is the base budget in steps. A step is one node visit, or a few nanoseconds.
	baseBudget = 100_000
	// budgetPerByte is the additional budget per byte.
	budgetPerByte = 128
	// cellCost is the cost of a missing cell, which takes about a kilobyte.
	cellCost = 200
	// tagCost is the cost of a tag, which often produces a finding.
	tagCost = 600
	// containerLineCost is the cost of a line in one container. goldmark keeps a record for each such pair.
	containerLineCost = 128
	// urlByteCost is the cost of each byte of a link's target after the first freeURLBytes.
	urlByteCost  = 16
	freeURLBytes = 256
	// searchedLineCost is the cost of a line in a search for a closing marker. goldmark makes a node for each.
	searchedLineCost = 32
	// linesPerStep is how many lines of a paragraph goldmark passes over in a step.
	linesPerStep = 4
)

// parseBudget is the remaining budget of a document.
type parseBudget struct {
	left      int
	ranOutAt  int                // the offset at which the budget ran out, or -1
	message   string             // the reason why it ran out
	footnotes []*extast.Footnote // so far, with those that goldmark later drops from the tree
	bars      int                // escaped pipes in table code spans so far
	brackets  int                // open square brackets of this block
	marks     int                // emphasis marks of this block that goldmark still looks at
	openers   []*parser.Delimiter
	paidBlock ast.Node // the last block that was charged by spendOnLongLinks
}

func newBudget(size int) *parseBudget {
	return &parseBudget{left: baseBudget + budgetPerByte*size, ranOutAt: -1}
}

var budgetKey = parser.NewContextKey()

func budgetOf(pc parser.Context) *parseBudget { return pc.Get(budgetKey).(*parseBudget) }

// spend deducts steps. If the budget runs out, it records the offset and the message for the finding.
func (budget *parseBudget) spend(steps, at int, message string) {
	if budget.exhausted() {
		return
	}
	budget.left -= steps
	if budget.left < 0 {
		budget.ranOutAt = at
		budget.message = message
	}
}

// exhausted reports whether the budget has run out. goldmark can't be stopped, so each wrapper then skips its work.
func (budget *parseBudget) exhausted() bool {
	return budget.ranOutAt >= 0
}

// exhaust uses up the budget, because a limit is exceeded.
func (budget *parseBudget) exhaust(at int, message string) { budget.spend(budget.left+1, at, message) }

// boundedNesting limits the depth of blocks that contain other blocks.
type boundedNesting struct{ parser.BlockParser }

// Open implements [parser.BlockParser].
func (b boundedNesting) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	_, segment := reader.PeekLine()
	n, state := b.BlockParser.Open(parent, reader, pc)
	if n != nil && len(pc.OpenedBlocks()) >= maxDepth && depthOf(parent) >= maxDepth {
		message := fmt.Sprintf("quotes, lists, and similar blocks are nested more than %d levels deep", maxDepth)
		budgetOf(pc).exhaust(segment.Start, message)
	}
	if n != nil && budgetOf(pc).exhausted() {
		return n, parser.NoChildren
	}
	return n, state
}

// Continue implements [parser.BlockParser]. It charges for blank lines, which need no marker to stay in a block.
func (b boundedNesting) Continue(node ast.Node, reader text.Reader, pc parser.Context) parser.State {
	line, segment := reader.PeekLine()
	if util.IsBlank(line) {
		budget := budgetOf(pc)
		budget.spend(containerLineCost, segment.Start, "the document has too many blank lines in nested blocks")
		if budget.exhausted() {
			return parser.Close
		}
	}
	return b.BlockParser.Continue(node, reader, pc)
}

// depthOf returns the number of levels down to a block. A list and its item are one level.
func depthOf(block ast.Node) (depth int) {
	for ; block.Parent() != nil; block = block.Parent() {
		if block.Kind() != ast.KindList {
			depth++
		}
	}
	return depth
}

// boundedMarks charges for emphasis and strikethrough markers.
type boundedMarks struct{ parser.InlineParser }

// Parse implements [parser.InlineParser].
func (b boundedMarks) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	n := b.InlineParser.Parse(parent, block, pc)
	d, ok := n.(*parser.Delimiter)
	if !ok {
		return n
	}
	budget := budgetOf(pc)
	if d.PreviousDelimiter == nil { // the first of its block
		budget.marks = 0
		budget.openers = budget.openers[:0]
	}
	steps := budget.cost(d)
	budget.spend(steps, d.Segment.Start, "this paragraph has too many unmatched emphasis markers (* _ ~)")
	if budget.exhausted() { // make goldmark skip the marker
		d.CanOpen = false
		d.CanClose = false
	}
	return n
}

// cost estimates the steps to match a marker: one if the nearest opener fits, or else one for each
// earlier marker.
func (budget *parseBudget) cost(d *parser.Delimiter) int {
	last := len(budget.openers) - 1
	fitsLast := last >= 0 && budget.openers[last].Char == d.Char &&
		budget.openers[last].OriginalLength == d.OriginalLength
	switch {
	case d.CanOpen && !d.CanClose:
		budget.openers = append(budget.openers, d)
	case d.CanClose && !d.CanOpen && fitsLast:
		budget.openers = budget.openers[:last]
		budget.marks--
		return 1
	}
	budget.marks++
	if d.CanClose {
		return budget.marks
	}
	return 1
}

// boundedCode charges for backticks without a partner. goldmark reads the rest of the paragraph for each.
type boundedCode struct{ parser.InlineParser }

// Parse implements [parser.InlineParser].
func (b boundedCode) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	budget := budgetOf(pc)
	if budget.exhausted() {
		return nil
	}
	line, segment := block.Position()
	n := b.InlineParser.Parse(parent, block, pc)
	if n.Kind() != ast.KindCodeSpan {
		budget.spend(searchCost(parent, line, segment), segment.Start,
			"this paragraph has too many unmatched backticks")
	}
	return n
}

// searchCost returns the steps for reading a block from a position of its reader to its end.
func searchCost(block ast.Node, line int, from text.Segment) int {
	return linesSpan(block).End - from.Start + searchedLineCost*(linesOf(block)-line)
}

// boundedTags counts the tags in text.
type boundedTags struct{ parser.InlineParser }

// Parse implements [parser.InlineParser].
func (b boundedTags) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	budget := budgetOf(pc)
	if budget.exhausted() {
		return nil
	}
	n := b.InlineParser.Parse(parent, block, pc)
	if tag, ok := n.(*ast.RawHTML); ok {
		budget.spend(tagCost, tag.Segments.At(0).Start, "the document has too many HTML tags")
	}
	if budget.exhausted() {
		return nil
	}
	return n
}

// boundedFootnotes counts the definitions of footnotes.
type boundedFootnotes struct{ parser.BlockParser }

// Open implements [parser.BlockParser].
func (b boundedFootnotes) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	n, state := b.BlockParser.Open(parent, reader, pc)
	if footnote, ok := n.(*extast.Footnote); ok {
		budget := budgetOf(pc)
		budget.footnotes = append(budget.footnotes, footnote)
	}
	return n, state
}

// boundedReferences charges for footnote references. goldmark scans all definitions twice for each.
type boundedReferences struct{ parser.InlineParser }

// Parse implements [parser.InlineParser].
func (b boundedReferences) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	line, segment := block.PeekLine()
	if !bytes.HasPrefix(bytes.TrimPrefix(line, []byte("!")), []byte("[^")) {
		return nil
	}
	budget := budgetOf(pc)
	budget.spend(2*len(budget.footnotes)+linesOf(parent)/linesPerStep, segment.Start,
		"the document has too many footnotes")
	if budget.exhausted() {
		return nil
	}
	return b.InlineParser.Parse(parent, block, pc)
}

// chargeForRows charges for padding a table's short rows, and reports whether the budget allowed it.
func chargeForRows(rows *text.Segments, first, columns int, src []byte, pc parser.Context) bool {
	budget := budgetOf(pc)
	for i := first; i < rows.Len(); i++ {
		row := rows.At(i)
		cells := bytes.Count(row.Value(src), []byte("|")) + 1
		budget.spend(cellCost*max(0, columns-cells), row.Start, "this table has too many missing cells")
		if budget.exhausted() {
			return false
		}
		if !bytes.Contains(row.Value(src), []byte("`")) {
			continue
		}
		// goldmark compares each escaped pipe in code with all the others.
		escaped := bytes.Count(row.Value(src), []byte(`\|`))
		budget.bars += escaped
		budget.spend(2*escaped*budget.bars, row.Start, "the document has too many escaped pipes in code")
		if budget.exhausted() {
			return false
		}
	}
	return true
}

// reportExhausted adds the finding for a budget that ran out.
func (d *Document) reportExhausted(budget *parseBudget) {
	at := d.File.LineSpan(d.File.Line(budget.ranOutAt))
	at.Start = min(budget.ranOutAt, at.End)
	at.End = min(at.Start+1, at.End)
	d.problem("source/unreadable", at, budget.message, "split the text into smaller parts")
}

// linesOf returns the number of lines of a block.
func linesOf(block ast.Node) int {
	if block.Type() == ast.TypeInline || block.Lines() == nil {
		return 0
	}
	return block.Lines().Len()
}

// boundedLinks charges for links. goldmark scans the lines of the paragraph for each label, and each
// use of a label repeats its definition.
type boundedLinks struct {
	parser.InlineParser
	parser.CloseBlocker
}

// Parse implements [parser.InlineParser].
func (b boundedLinks) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	line, segment := block.PeekLine()
	budget := budgetOf(pc)
	if line[0] == ']' && budget.paidBlock != parent {
		budget.paidBlock = parent
		budget.spendOnLongLinks(linesOf(parent), segment.Start)
	}
	if budget.exhausted() {
		return nil
	}
	n := b.InlineParser.Parse(parent, block, pc)
	if line[0] != ']' {
		if n != nil {
			budget.brackets++
		}
		if budget.brackets > maxBrackets {
			budget.exhaust(segment.Start, fmt.Sprintf("this paragraph has more than %d unclosed brackets", maxBrackets))
		}
		return n
	}
	budget.brackets = max(0, budget.brackets-1)
	budget.spend(linesOf(parent)/linesPerStep, segment.Start, "this paragraph has too many links")
	if bytes.HasPrefix(line, []byte("](")) && !isInlineLink(n) { // goldmark may have read the whole line
		budget.spend(len(line), segment.Start, "this paragraph has too many unclosed links")
	}
	excess := max(0, targetLength(n)-freeURLBytes)
	budget.spend(urlByteCost*excess, segment.Start, "the document uses very long link definitions too often")
	return n
}

// spendOnLongLinks charges for a paragraph whose lines may all belong to labels or titles. goldmark scans the
// paragraph for each such line, and can't be stopped in between.
func (budget *parseBudget) spendOnLongLinks(lines, at int) {
	budget.spend(lines*lines/linesPerStep, at, "this paragraph with links has too many lines")
}

// CloseBlock implements [parser.CloseBlocker].
func (b boundedLinks) CloseBlock(parent ast.Node, block text.Reader, pc parser.Context) {
	budgetOf(pc).brackets = 0
	b.CloseBlocker.CloseBlock(parent, block, pc)
}

// isInlineLink reports whether a node is a link or an image that has its destination in parentheses.
func isInlineLink(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.Link:
		return n.Reference == nil
	case *ast.Image:
		return n.Reference == nil
	}
	return false
}

// targetLength returns the length of the destination and the title of a link or an image, or 0.
func targetLength(n ast.Node) int {
	switch n := n.(type) {
	case *ast.Link:
		return len(n.Destination) + len(n.Title)
	case *ast.Image:
		return len(n.Destination) + len(n.Title)
	}
	return 0
}
