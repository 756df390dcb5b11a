package workspace

import (
	"os"
	"path/filepath"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus/filetree"
)

func TestIgnoreEvent(t *testing.T) {
	for name, want := range map[string]bool{".gitignore": false, ".atelier-baseline.json": false, "domains/a/b.md": false, "domains/a/b.md~": true, "_site": true} {
		if got := ignoreEvent(&filetree.Selection{Config: config.Default()}, name); got != want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestIsBuildOutput(t *testing.T) {
	w, cfg := &Workspace{dir: t.TempDir()}, &filetree.Selection{Config: config.Default()}
	cfg.GitIgnored = map[string]bool{"target": true}
	if err := os.MkdirAll(filepath.Join(w.dir, "target/debug"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{"target/debug/a.o": true, "target/debug": false, "target/.gitignore": false, "src/a.rs": false} {
		if got := w.isBuildOutput(cfg, name); got != want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
