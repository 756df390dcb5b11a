package workspace

import (
	"os"
	"path/filepath"
	"testing"
)

// TestOutputFromLinkedFolder starts in a link to a folder of the corpus, whose parent isn't the corpus root.
func TestOutputFromLinkedFolder(t *testing.T) {
	dir := folderWith(t, map[string]string{"README.md": "# Rules\n", "notes/a.md": "# A\n"})
	link := filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(filepath.Join(dir, "notes"), link); err != nil {
		t.Skip(err)
	}
	t.Chdir(link)
	if err := snapshot(t, open(t, Options{Dir: ".."})).CheckNotInput("../README.md"); err == nil {
		t.Error("an export may overwrite README.md")
	}
}
