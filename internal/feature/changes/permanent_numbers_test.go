package changes

import (
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestEmptyTextsIdentifyNoPrinciple(t *testing.T) {
	files := map[string]string{"domains/a/first-principles.md": "# A\n\n### P1. Waits End\n\n### P2. Owners are Named\n"}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	if d := c.Domains[0]; sameTitleOrText(d.Principle(1), d.Principle(2)) {
		t.Error("two principles without a text count as one")
	}
}
