package parse

import (
	"fmt"
	"strings"

	"atelier/internal/source"
)

// Limits that are checked before parsing. goldmark takes quadratic time for nested containers and
// open brackets: 50,000 of either take tens of seconds.
const (
	// MaxFileSize is the largest file that is read, in bytes.
	MaxFileSize = 4 << 20
	maxLine     = 1 << 20
	maxDepth    = 100
	maxBrackets = 1000
	maxIndent   = 1000
	maxHeadings = 20_000 // each needs an anchor and a search entry
)

// exceededLimit returns the start of a line that exceeds a limit, with its rule and message. If there is none, the
// rule is "". It overcounts, for example in code blocks.
func exceededLimit(file *source.File) (at source.Span, rule, message string) {
	start := func(line int) source.Span {
		return source.Span{Start: file.LineSpan(line).Start, End: file.LineSpan(line).Start + 1}
	}
	if line := firstLongLine(file); line > 0 {
		return start(line), "source/too-large", fmt.Sprintf("this line is %d bytes long; the limit is %d", file.LineSpan(line).Len(), maxLine)
	}
	if line := firstDeepLine(file); line > 0 {
		return start(line), "source/too-deep", fmt.Sprintf("quotes and lists are nested more than %d levels deep", maxDepth)
	}
	if line := firstExcessHeading(file); line > 0 {
		return start(line), "source/too-large", fmt.Sprintf("the document has more than %d headings", maxHeadings)
	}
	if line := firstExcessBracket(file); line > 0 {
		return start(line), "source/too-deep", fmt.Sprintf("this paragraph has more than %d unclosed brackets", maxBrackets)
	}
	return source.Span{}, "", ""
}

// firstLineWith returns the number of the first line for which test returns true, or 0.
func firstLineWith(file *source.File, test func(line string) bool) int {
	for number := 1; number <= file.Lines(); number++ {
		if span := file.LineSpan(number); test(file.Text[span.Start:span.End]) {
			return number
		}
	}
	return 0
}

func firstLongLine(file *source.File) int {
	if file.Size() <= maxLine {
		return 0
	}
	return firstLineWith(file, func(line string) bool { return len(line) > maxLine })
}

func firstDeepLine(file *source.File) int {
	// Each level takes at least one byte at the start of a line.
	mayBeDeep := func(line string) bool {
		return len(line) > maxDepth && strings.TrimLeft(line[:maxDepth], " \t>-*+.)0123456789") == ""
	}
	if firstLineWith(file, mayBeDeep) == 0 {
		return 0
	}
	var lists nesting
	return firstLineWith(file, func(line string) bool {
		depth, indent := containers(line)
		return max(depth, lists.add(line)) > maxDepth || indent > maxIndent
	})
}

func firstExcessHeading(file *source.File) int {
	if file.Lines() <= maxHeadings {
		return 0
	}
	headings := 0
	return firstLineWith(file, func(line string) bool {
		if mayBeHeading(line) {
			headings++
		}
		return headings > maxHeadings
	})
}

func firstExcessBracket(file *source.File) int {
	if max(strings.Count(file.Text, "["), strings.Count(file.Text, "]")) <= maxBrackets {
		return 0
	}
	open, unclosed := 0, 0 // the brackets and the destinations that are open in this paragraph
	return firstLineWith(file, func(line string) bool {
		if unindented(line) == "" {
			open, unclosed = 0, 0
		}
		lastClose := strings.LastIndexByte(line, ')')
		for i := 0; i < len(line); i++ {
			switch line[i] {
			case '\\':
				i++
			case '[':
				open++
			case ']':
				// "](" opens a destination; one that never closes makes
				// goldmark look for its end again for every bracket.
				if i+1 < len(line) && line[i+1] == '(' && i > lastClose {
					unclosed++
				}
				open = max(0, open-1)
			}
		}
		return open > maxBrackets || unclosed > maxBrackets
	})
}

// mayBeHeading reports whether a line begins like a heading, or underlines one.
func mayBeHeading(line string) bool {
	line = unindented(line)
	underline := line != "" && (line[0] == '-' || line[0] == '=') &&
		strings.Trim(strings.TrimRight(line, " \t\r"), line[:1]) == ""
	return underline || strings.HasPrefix(line, "#")
}

// nesting tracks list depth by the columns of the open markers. It may overestimate the depth.
type nesting struct {
	columns []int
	blank   bool // the previous line was blank
}

// add reads the next line and returns its depth.
func (n *nesting) add(line string) int {
	at := len(line) - len(unindented(line))
	if at == len(line) {
		n.blank = true
		return len(n.columns)
	}
	marks := listMarks(line, at)
	if marks == 0 && !n.blank {
		return len(n.columns) // possibly a continuation line
	}
	for len(n.columns) > 0 && n.columns[len(n.columns)-1] >= at {
		n.columns = n.columns[:len(n.columns)-1]
	}
	for i := range marks {
		n.columns = append(n.columns, at+i)
	}
	n.blank = false
	return len(n.columns)
}

// listMarks counts the consecutive list markers at an offset.
func listMarks(line string, at int) int {
	n := 0
	for at < len(line) {
		end, _ := digits(line, at, len(line))
		if end >= len(line) {
			break
		}
		bullet := line[end] == '-' || line[end] == '*' || line[end] == '+'
		numbered := end != at && (line[end] == '.' || line[end] == ')')
		if !bullet && !numbered {
			break
		}
		end++
		if end < len(line) && line[end] != ' ' && line[end] != '\t' {
			break
		}
		n++
		at = end + len(line[end:]) - len(unindented(line[end:]))
	}
	return n
}

// containers counts the quote and list markers that a line starts with, and
// its indentation before the last of them.
func containers(line string) (depth, indent int) {
	for i := 0; i < len(line); {
		switch c := line[i]; {
		case c == ' ' || c == '\t':
			i++
		case c == '>':
			depth++
			indent = i
			i++
		case c == '-' || c == '*' || c == '+':
			if i+1 < len(line) && line[i+1] != ' ' && line[i+1] != '\t' {
				return depth, indent
			}
			depth++
			indent = i
			i++
		case isDigit(c):
			j, _ := digits(line, i, min(len(line), i+10))
			if j >= len(line) || (line[j] != '.' && line[j] != ')') {
				return depth, indent
			}
			depth++
			indent = i
			i = j + 1
		default:
			return depth, indent
		}
	}
	return depth, indent
}

// unindented returns a line without its indentation and quote marks.
func unindented(line string) string {
	for line != "" && (line[0] == ' ' || line[0] == '\t' || line[0] == '>') {
		line = line[1:]
	}
	return line
}
