package parse

import (
	"regexp"
	"strings"

	"atelier/internal/base/source"
)

// commentStart matches the marks that start a comment in common languages. "#" and "--" need a space after them, which
// rules out "#define" and "--flag".
var commentStart = regexp.MustCompile(`(?:^|\s)(?:#\s|--\s|//|/\*|""")`)

// CodeComments returns the comments in code blocks that contain a text. A comment is the rest of a line after
// [commentStart], whatever the language is. Each one is a block without mentions.
func (d *Document) CodeComments(containing string) (comments []*Block) {
	for _, f := range d.Fences {
		end := f.Span.Start
		for line := range strings.Lines(d.File.Slice(f.Span)) {
			end += len(line)
			if !strings.Contains(line, containing) {
				continue
			}
			if marks := commentStart.FindStringIndex(line); marks != nil {
				text := line[marks[1]:]
				span := source.Span{Start: end - len(text), End: end}
				prose := &Prose{Text: text, pieces: []piece{newPiece(0, len(text), span)}}
				comments = append(comments, &Block{Prose: prose, Span: span, Section: f.Section})
			}
		}
	}
	return comments
}
