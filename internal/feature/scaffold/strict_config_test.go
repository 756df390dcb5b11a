package scaffold

import (
	"os"
	"strings"
	"testing"
)

// TestOwnCorpusIsStrict checks that this repository requires everything that it requires of a new corpus.
func TestOwnCorpusIsStrict(t *testing.T) {
	own, err := os.ReadFile("../../../atelier.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(StrictConfig) {
		if !strings.HasPrefix(line, "#") && !strings.Contains(string(own), line) {
			t.Errorf("atelier.yaml lacks %q", line)
		}
	}
}
