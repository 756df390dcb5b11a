package plaintext

import (
	"strings"
	"testing"
)

func TestSkipASCII(t *testing.T) {
	for length := range 20 {
		for _, rest := range []string{"", "é", "\u200b and more words", "\x80"} {
			if got := SkipASCII(strings.Repeat("\x7f", length) + rest); got != rest {
				t.Errorf("after %d ASCII characters: got %q, want %q", length, got, rest)
			}
		}
	}
}
