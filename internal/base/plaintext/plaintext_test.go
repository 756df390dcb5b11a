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

func TestShorten(t *testing.T) {
	const limit = 14 // bytes; a Chinese, Japanese, or Korean letter has three
	for text, want := range map[string]string{
		"Seal each jar.":       "Seal each jar.",
		"Seal jars, always":    "Seal jars…",
		"Einmachglasdeckel":    "Einmachglasdec…",
		"每个罐子都必须密封":            "每个罐子…",
		"API 每个罐子都必须密封":        "API 每个罐…",
		"API ふたをしめる":           "API ふたを…",
		"API ラベルプリンタ":          "API ラベル…",
		"罐子 API gateways":      "罐子 API…",
		"API authentication罐子": "API…",
		"API 밀봉합니다":            "API…", // Korean has spaces between words
	} {
		if got := Shorten(text, limit); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
