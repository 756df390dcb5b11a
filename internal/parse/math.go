package parse

import (
	"bytes"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// A formula is parsed as code that includes its dollar signs, so it keeps every character and has no links.
//
// Hugo's passthrough extension doesn't fit. It reads "$5 or $10" as a formula, and it runs after the blocks are
// parsed, when a line such as "- x" has already become a list.

const mathAttribute = "atelier-math"

var displayDelimiter = []byte("$$")

// IsMath reports whether a code span or a code block is a formula.
func IsMath(n ast.Node) bool {
	_, ok := n.AttributeString(mathAttribute)
	return ok
}

// inlineMath parses $x$, $$x$$, and $`x`$ inside a paragraph.
type inlineMath struct{}

// Trigger implements [parser.InlineParser].
func (inlineMath) Trigger() []byte { return []byte{'$'} }

// Parse implements [parser.InlineParser].
func (inlineMath) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	line, segment := block.PeekLine()
	scanner := mathScanner{closer: mathCloser(block.PrecendingCharacter(), line)}
	if scanner.closer == "" {
		return nil
	}
	formula := ast.NewCodeSpan()
	formula.SetAttributeString(mathAttribute, true)
	for from := len(scanner.closer); line != nil; from = 0 {
		end, ok := scanner.scan(util.BytesToReadOnlyString(line), from)
		if !ok {
			return nil
		}
		if end > 0 {
			formula.AppendChild(formula, ast.NewRawTextSegment(segment.WithStop(segment.Stop-len(line)+end)))
			block.Advance(end)
			return formula
		}
		formula.AppendChild(formula, ast.NewRawTextSegment(segment))
		block.AdvanceLine()
		line, segment = block.PeekLine()
	}
	return nil
}

// mathCloser returns the delimiter that ends the formula at the start of a line, or "" if none can start there.
func mathCloser(before rune, line []byte) string {
	switch {
	case len(line) < 2 || before == '$' || util.IsSpace(line[1]):
		return ""
	case line[1] == '$':
		return "$$"
	case line[1] == '`':
		return "`$"
	case strings.ContainsRune(alphanumerics, before): // US$5
		return ""
	}
	return "$"
}

// A mathScanner looks for the end of an inline formula. It never passes the start of another formula of the same
// kind, so a paragraph takes linear time.
type mathScanner struct {
	closer   string
	brackets int // open square brackets
}

// scan returns the offset after the closing delimiter, or 0 if the line has none. If the text isn't a formula, ok is
// false.
func (s *mathScanner) scan(line string, from int) (end int, ok bool) {
	for i := from; i < len(line); i++ {
		switch rest := line[i:]; {
		case strings.HasPrefix(rest, s.closer):
			closes := s.closer != "$" || canCloseMath(line[:i], rest[1:])
			return i + len(s.closer), closes
		case rest[0] == '`', s.brackets == 0 && strings.HasPrefix(rest, "]("):
			return 0, false // the dollar sign is next to code, or in the text of a link
		case rest[0] == '\\':
			i++
		case rest[0] == '[':
			s.brackets++
		case rest[0] == ']':
			s.brackets = max(0, s.brackets-1)
		}
	}
	return 0, true
}

// canCloseMath reports whether a dollar sign between two texts ends a formula, and doesn't start a price or a variable.
//
// For example, the second dollar sign ends "$x$ is", but not "$5 or $10" or "$HOME/$USER".
func canCloseMath(before, after string) bool {
	startsWord := before == "" || strings.ContainsAny(before[len(before)-1:], " \t(")
	nameFollows := after != "" && strings.ContainsAny(after[:1], alphanumerics+"{($")
	return !startsWord && !nameFollows
}

// mathBlocks parses a formula of several lines. The first line starts with $$, and the last one ends with $$.
type mathBlocks struct{}

// Trigger implements [parser.BlockParser].
func (mathBlocks) Trigger() []byte { return []byte{'$'} }

// Open implements [parser.BlockParser].
func (mathBlocks) Open(_ ast.Node, reader text.Reader, _ parser.Context) (ast.Node, parser.State) {
	line, segment := reader.PeekLine()
	rest, opens := bytes.CutPrefix(bytes.TrimSpace(line), displayDelimiter)
	if !opens || bytes.Contains(rest, displayDelimiter) || !mathBlockEnds(reader.Source()[segment.Stop:]) {
		return nil, parser.NoChildren
	}
	formula := ast.NewCodeBlock()
	formula.SetAttributeString(mathAttribute, true)
	formula.Lines().Append(segment)
	reader.AdvanceToEOL()
	return formula, parser.NoChildren
}

// mathBlockEnds reports whether the lines below an opening $$ have a closing one. Neither delimiter may have a blank
// line on its inner side, so that a stray $$ doesn't hide the text up to the next formula.
func mathBlockEnds(below []byte) bool {
	first := true
	afterBlank := false
	for line := range strings.Lines(util.BytesToReadOnlyString(below)) {
		line = strings.TrimSpace(unindented(line))
		if _, rest, found := strings.Cut(line, "$$"); found {
			return strings.Trim(rest, ".,") == "" && !afterBlank
		}
		if (first && line == "") || strings.HasPrefix(line, "#") || strings.HasPrefix(line, "```") {
			return false
		}
		first = false
		afterBlank = line == ""
	}
	return false
}

// Continue implements [parser.BlockParser].
func (mathBlocks) Continue(formula ast.Node, reader text.Reader, _ parser.Context) parser.State {
	line, segment := reader.PeekLine()
	formula.Lines().Append(segment)
	reader.AdvanceToEOL()
	if bytes.Contains(line, displayDelimiter) {
		return parser.Close
	}
	return parser.Continue | parser.NoChildren
}

// Close implements [parser.BlockParser].
func (mathBlocks) Close(ast.Node, text.Reader, parser.Context) {}

// CanInterruptParagraph implements [parser.BlockParser].
func (mathBlocks) CanInterruptParagraph() bool { return true }

// CanAcceptIndentedLine implements [parser.BlockParser].
func (mathBlocks) CanAcceptIndentedLine() bool { return false }
