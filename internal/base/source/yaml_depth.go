package source

import "strings"

// MaxYAMLDepth bounds how deep YAML may nest. The parser takes quadratic time in
// that depth: a few kilobytes of brackets would keep it busy for minutes.
const MaxYAMLDepth = 100

// YAMLTooDeep returns the offset at which text nests deeper than [MaxYAMLDepth], or -1. It ignores
// quoting, so it may overestimate the depth.
func YAMLTooDeep(text string) int {
	depth := 0
	start := 0
	for line := range strings.Lines(text) {
		marks := 0
		for i := range len(line) {
			if line[i] == ' ' {
				continue
			}
			if !strings.HasPrefix(line[i:], "- ") && !strings.HasPrefix(line[i:], "? ") {
				break
			}
			marks++
			if marks > MaxYAMLDepth {
				return start + i
			}
		}
		for i := range len(line) {
			switch line[i] {
			case '[', '{':
				depth++
			case ']', '}':
				depth = max(0, depth-1)
			}
			if depth > MaxYAMLDepth {
				return start + i
			}
		}
		start += len(line)
	}
	return -1
}
