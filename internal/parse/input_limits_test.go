package parse

import (
	"strings"
	"testing"
)

// TestListsOverLines checks that the depth limit applies across lines, but not to long, flat lists.
func TestListsOverLines(t *testing.T) {
	deeper := func(depth int, line func(indent string, i int) string) string {
		var b strings.Builder
		for i := range depth {
			b.WriteString(line(strings.Repeat("  ", i), i))
		}
		return b.String()
	}
	for name, c := range map[string]struct {
		text string
		deep bool
	}{
		"one mark a line":          {deeper(maxDepth+1, func(in string, _ int) string { return in + "- a\n" }), true},
		"as deep as the bound":     {deeper(maxDepth, func(in string, _ int) string { return in + "- a\n" }), false},
		"blank lines between":      {deeper(maxDepth+1, func(in string, _ int) string { return in + "- a\n\n" }), true},
		"paragraphs between":       {deeper(maxDepth+1, func(in string, _ int) string { return in + "* a\n\n" + in + "  more\n" }), true},
		"lazy lines between":       {deeper(maxDepth+1, func(in string, _ int) string { return in + "+ a\nlazy\n" }), true},
		"numbers":                  {deeper(maxDepth+1, func(in string, _ int) string { return in + in + "1. a\n" }), true},
		"in a quote":               {deeper(maxDepth+1, func(in string, _ int) string { return "> " + in + "- a\n" }), true},
		"tabs":                     {deeper(maxDepth+1, func(in string, _ int) string { return strings.ReplaceAll(in, "  ", "\t") + "- a\n" }), true},
		"two marks a line":         {deeper(maxDepth/2+1, func(in string, _ int) string { return in + in + "- - a\n" }), true},
		"many items":               {strings.Repeat("- a\n  - b\n    - c\n", 1000), false},
		"many lists":               {strings.Repeat("1. a\n   - b\n\npara\n\n", 1000), false},
		"numbers that are aligned": {strings.Repeat(" 8. a\n 9. b\n10. c\n11. d\n", 100), false},
		"prose":                    {strings.Repeat("text\n   text - and * more\n  2024 was\n", 1000), false},
	} {
		problems := Bytes("a.md", []byte("# T\n\n"+c.text)).Problems
		if deep := len(problems) > 0 && strings.Contains(problems[0].Message, "levels deep"); deep != c.deep {
			t.Errorf("%s: got %v, want deep: %v", name, problems, c.deep)
		}
	}
}
