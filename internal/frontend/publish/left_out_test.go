package publish

import (
	"slices"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestFileNameCannotAddALineToANote(t *testing.T) {
	c, err := corpus.Load(t.Context(), corpustest.FS(map[string]string{
		"index.md":                  "# Jars\n\n![](.assets/a%0A::error::b.png)\n",
		".assets/a\n::error::b.png": "",
		"c\n::error::d.md":          "---\ndraft: true\n---\n# Draft\n",
	}), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		"left out 1 draft, such as c ::error::d.md; to see drafts, run atelier serve",
		"left out 1 image, such as .assets/a ::error::b.png: it is hidden or in a hidden folder",
	}
	if got := leftOut(c); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
