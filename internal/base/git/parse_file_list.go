package git

import (
	"strconv"
	"strings"
)

// ParseNameList reads the output of git diff --name-only. With -z, each path ends with a NUL.
// Otherwise, there is one path per line, and git quotes unusual names as in C.
func ParseNameList(text string) []string {
	var out []string
	if strings.Contains(text, "\x00") {
		for path := range strings.SplitSeq(text, "\x00") {
			if path != "" {
				out = append(out, path)
			}
		}
		return out
	}
	for line := range strings.Lines(text) {
		path := strings.TrimRight(line, "\r\n")
		if strings.HasPrefix(path, `"`) {
			if unquoted, err := strconv.Unquote(path); err == nil {
				path = unquoted
			}
		}
		path = strings.TrimPrefix(path, "./")
		if path != "" {
			out = append(out, path)
		}
	}
	return out
}
