package parse

import (
	"regexp"
	"strings"

	"atelier/internal/source"
)

// boxStart matches the start of an MkDocs admonition or tab: `!!! note`, `??? tip`, or `=== "Tab"`.
var boxStart = regexp.MustCompile(`^ *(?:!!!|\?\?\?\+?|===) +\S`)

// Boxed parses the document again, treating MkDocs admonitions and tabs as prose instead of code.
// Offsets stay the same. It returns nil if the document has neither.
func (d *Document) Boxed() *Document {
	if !strings.Contains(d.File.Text, "\n    ") {
		return nil
	}
	lines := strings.SplitAfter(d.File.Text, "\n")
	boxes := 0  // how many boxes the line is in
	fence := "" // the opening fence of the current code block
	found := false
	for i, line := range lines {
		text := strings.TrimLeft(line, " ")
		indent := len(line) - len(text)
		if strings.TrimSpace(text) == "" {
			continue
		}
		if fence == "" {
			boxes = min(boxes, indent/4)
		}
		inside := 4 * boxes
		switch {
		case fence != "":
			if strings.HasPrefix(text, fence) && strings.Trim(text, fence[:1]+" \n") == "" {
				fence = ""
			}
			if boxes > 0 {
				lines[i] = blank(line)
			}
		case strings.HasPrefix(text, "```") || strings.HasPrefix(text, "~~~"):
			fence = fenceMarks(text)
			if boxes > 0 {
				lines[i] = blank(line)
			}
		case boxStart.MatchString(line) && indent == inside:
			lines[i] = strings.Repeat(">   ", boxes) + line[inside:]
			boxes++
			found = true
		default:
			lines[i] = strings.Repeat(">   ", boxes) + line[inside:]
		}
	}
	if !found {
		return nil
	}
	return File(source.NewFile(d.File.Path, []byte(strings.Join(lines, ""))))
}

// blank returns a line with spaces in place of its text.
func blank(line string) string {
	text := strings.TrimSuffix(line, "\n")
	return strings.Repeat(" ", len(text)) + line[len(text):]
}
