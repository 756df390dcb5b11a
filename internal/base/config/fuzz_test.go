package config

import (
	"errors"
	"testing"
)

// FuzzParse checks that every input results in a usable configuration or in an error with a place.
func FuzzParse(f *testing.F) {
	f.Add("collections: ['docs/**/*.{md,markdown}']\nexclude: [a.md]\n")
	f.Add("severity:\n  link: off\nignores:\n  - rule: link/dangling\n    paths: [a.md]\n    reason: old\n")
	f.Add("site:\n  title: &a !!str T\n  baseURL: https://example.org/\n  synonyms: {a: [*a]}\npaths: {src/**: api}\n")
	f.Add("manifest: |\n  M.md\n? uncheckedLinks\n: [../1]\n---\n")
	known := Known{
		Rules:      []string{"link", "link/dangling"},
		DidYouMean: func(string, []string) string { return "" },
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, err := Parse(FileName, []byte(text), known)
		if err != nil {
			if _, ok := errors.AsType[*Error](err); !ok {
				t.Errorf("error without a place: %v", err)
			}
			return
		}
		c.Values()
		Match(c.Exclude, "docs/a.md")
		c.Ignored("link/dangling", "docs/a.md")
		_ = c.ValidateGlobs([]string{"docs/a.md"}, nil)
	})
}
