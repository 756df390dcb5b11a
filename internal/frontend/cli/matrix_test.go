package cli

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"atelier/internal/base/safefs"
)

// TestReplacedRowIsPrintedFirst looks at stderr right before each write, because the command may be killed then.
func TestReplacedRowIsPrintedFirst(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/script/matrix_rows.txtar")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for _, f := range archive.Files {
		name := filepath.Join(dir, f.Name)
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			t.Fatal(err)
		}
		put(t, name, strings.Replace(string(f.Data), "Once | C1, C3 |", "Once | C3 |", 1))
	}
	oldRows := map[string]string{
		"principles-matrix.md": "| P1 Charges Happen Once | `C1` + `C3` | Correctness of each charge |",
		"domain-coverage.md":   "| Billing | ✓  | ✓  | ✓  | –  | 3/4 |",
	}
	var stderr strings.Builder
	before := safefs.TestHookBeforeExchange
	defer func() { safefs.TestHookBeforeExchange = before }()
	safefs.TestHookBeforeExchange = func(name string) {
		if !strings.Contains(stderr.String(), oldRows[name]) {
			t.Errorf("before %s is written, stderr lacks its old row:\n%s", name, &stderr)
		}
		delete(oldRows, name)
	}
	code := run(context.Background(), &environment{
		args:  []string{"matrix", "--quiet", "-C", filepath.Join(dir, "repo")},
		stdin: strings.NewReader(""), stdout: io.Discard, stderr: &stderr, getenv: func(string) string { return "" },
	})
	if code != exitOK || len(oldRows) > 0 {
		t.Errorf("exit code %d, and these rows are left: %q\n%s", code, oldRows, &stderr)
	}
}
