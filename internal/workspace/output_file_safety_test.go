package workspace

import (
	"os"
	"path/filepath"
	"testing"

	"atelier/internal/base/safefs"
)

// TestOutputFromLinkedFolder starts in a link to a folder of the corpus, whose parent isn't the corpus root.
func TestOutputFromLinkedFolder(t *testing.T) {
	dir := folderWith(t, map[string]string{"atelier.yaml": "", "README.md": "# Rules\n", "notes/a.md": "# A\n"})
	link := filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(filepath.Join(dir, "notes"), link); err != nil {
		t.Skip(err)
	}
	t.Chdir(link)
	for _, root := range []string{"", ".."} {
		w := open(t, Options{Dir: root})
		if err := snapshot(t, w).CheckNotInput("../README.md"); err == nil {
			t.Errorf("with the root %q, an export may overwrite README.md", root)
		}
		if got := w.DisplayPath("README.md"); got != "../README.md" {
			t.Errorf("with the root %q, README.md is shown as %s", root, got)
		}
	}
	if name, inside := safefs.RelPath(dir, "../new.md"); name != "new.md" || !inside {
		t.Errorf("../new.md is %q in the corpus", name)
	}
}

// TestOutputWithAnotherName uses hard links, which give a file a second name on any file system.
func TestOutputWithAnotherName(t *testing.T) {
	files := map[string]string{"README.md": "# Rules\n", "atelier.yaml": "exclude: [list.md]\n", "list.md": "# Export\n"}
	dir := folderWith(t, files)
	s := snapshot(t, open(t, Options{Dir: dir}))
	for name, isInput := range map[string]bool{"README.md": true, "atelier.yaml": true, "list.md": false} {
		other := filepath.Join(dir, name+".other")
		if err := os.Link(filepath.Join(dir, name), other); err != nil {
			t.Skip(err)
		}
		if err := s.CheckNotInput(other); (err != nil) != isInput {
			t.Errorf("another name of %s: got %v", name, err)
		}
	}
}
