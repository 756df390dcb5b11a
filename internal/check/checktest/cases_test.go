package checktest

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

// A recorder notes a failure instead of failing its test.
type recorder struct {
	testing.TB
	failed bool
}

func (r *recorder) Errorf(string, ...any) { r.failed = true }

func (r *recorder) Fatalf(string, ...any) {
	r.failed = true
	runtime.Goexit()
}

func TestUpdate(t *testing.T) {
	const document = "-- a.md --\n# A\n"
	for _, test := range []struct {
		name, text   string
		severity     diag.Severity
		fails, fills bool
	}{
		{"a new case", document, diag.Warning, false, true},
		{"a quiet case", document + "-- want --\n", diag.Warning, true, false},
		{"an error that the list of rules hides", document, diag.Error, true, true},
	} {
		rule := &check.Rule{Name: "test/always", Severity: diag.Warning, Tier: diag.TierLast}
		rule.Document = func(p *check.Pass, d *corpus.Document) {
			found := diag.At(d.File, d.TitleSpan, "").Say("found")
			found.Severity = test.severity
			p.Report(found)
		}
		name := filepath.Join(t.TempDir(), "case.txtar")
		if err := os.WriteFile(name, []byte(test.text), 0o644); err != nil {
			t.Fatal(err)
		}
		r := &recorder{TB: t}
		var running sync.WaitGroup
		running.Go(func() { runCase(r, name, rule, []*check.Rule{rule}, true) })
		running.Wait()
		after, _ := os.ReadFile(name)
		if r.failed != test.fails || strings.Contains(string(after), "found") != test.fills {
			t.Errorf("%s: failed is %v, and the case is now:\n%s", test.name, r.failed, after)
		}
	}
}
