package rules_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/workspace"
)

const samplePath = "domains/sample/first-principles.md"

// sample returns the sound corpus of the cases with one change in its domain sample.
func sample(t *testing.T, before, after string) map[string][]byte {
	t.Helper()
	files := checktest.Base()
	if bytes.Count(files[samplePath], []byte(before)) != 1 {
		t.Fatalf("%q does not stand once in %s", before, samplePath)
	}
	files[samplePath] = bytes.Replace(files[samplePath], []byte(before), []byte(after), 1)
	return files
}

// findings returns what one rule finds, next to its group, the other one of this
// file, and the rules given.
func findings(t *testing.T, c *corpus.Corpus, name string, others ...*check.Rule) []*diag.Diagnostic {
	t.Helper()
	selected, err := check.Select(workspace.CheckRules(), []string{"table", "trace", "violation"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	var out []*diag.Diagnostic
	for _, d := range checktest.Run(c, append(selected, others...), check.Options{}).Diagnostics {
		if d.Rule == name {
			out = append(out, d)
		}
	}
	return out
}

const (
	rowOne   = "| P1 Messages are Contracts | C1, C2 | Agreement; a seen boundary |\n"
	rowTwo   = "| P2 Order is a Property, Not an Assumption | C1 | Order is correctness |\n"
	rowThree = "| P3 Readers are Idempotent | C3 | One path |\n"
	claim    = "touches 3 of 3 core principles (C1, C2, C3)"
)

// TestUnsafeFixes checks the fixes that are only offered: what they write, and
// that the finding is gone afterwards.
func TestUnsafeFixes(t *testing.T) {
	for _, test := range []struct {
		rule, before, after string
		want                string // the changed place afterwards
	}{
		{"trace/prose-mismatch", "| C1, C2 | Agreement", "| C3, C2 | Agreement", "| C2, C1 | Agreement"},
		{"trace/coverage-claim", claim, "touches 1 of 8 core principles (C1)", claim},
	} {
		t.Run(test.rule, func(t *testing.T) {
			files := sample(t, test.before, test.after)
			found := findings(t, checktest.Load(t, files, workspace.CheckRules()), test.rule)
			if len(found) != 1 || found[0].Fix == nil || found[0].Fix.Safe {
				t.Fatalf("got %d findings, want one with a fix that is not safe", len(found))
			}
			content, _ := diag.Apply(found[0].File, found[0].Fix.Edits)
			if !strings.Contains(string(content), test.want) {
				t.Errorf("the fixed file lacks %q:\n%s", test.want, content)
			}
			files[samplePath] = content
			for _, d := range findings(t, checktest.Load(t, files, workspace.CheckRules()), test.rule) {
				t.Errorf("left after the fix: %s", checktest.Concise(d))
			}
		})
	}
}

// TestNoFix checks that nothing is offered where nothing is certain.
func TestNoFix(t *testing.T) {
	for _, test := range []struct{ rule, before, after string }{
		{"trace/duplicate-row", rowTwo, "| P1 Messages are Contracts | C2 | Another |\n" + rowTwo},
		{"trace/unknown-principle", rowTwo, "| P12 | C1 | Order |\n"},
		{"trace/unknown-principle", rowThree, rowThree + "| P1 | C1 | Lost | cell |\n| Other | C1 | Order |\n"},
		{"trace/prose-mismatch", "| C1, C2 | Agreement", "| C1 Correctness | Agreement"},
		{"trace/coverage-claim", claim, "touches two of 3 core principles"},
		{"table/invalid-cell", "(nothing grants it) | P2 Order", "(nothing grants it) | The Order"},
		{"table/invalid-cell", "| Order assumed (nothing grants it) |", "| |"},
	} {
		found := findings(t, checktest.Load(t, sample(t, test.before, test.after), workspace.CheckRules()), test.rule)
		if len(found) != 1 {
			t.Errorf("%s: got %d findings, want one", test.rule, len(found))
			continue
		}
		if found[0].Fix != nil {
			t.Errorf("%s: offers %q", test.rule, found[0].Fix.Title)
		}
	}
}

// TestLastLine checks that a row which is the last line of a file, without a line
// end, is removed with the line break before it.
func TestLastLine(t *testing.T) {
	files := sample(t, "\n## 4. Relationship", "\n## 4. Relationship")
	before, _, _ := bytes.Cut(files[samplePath], []byte("\n## 3. What"))
	files[samplePath] = append(bytes.TrimSpace(before), "\n"+strings.TrimSpace(rowThree)...)
	found := findings(t, checktest.Load(t, files, workspace.CheckRules()), "trace/duplicate-row")
	if len(found) != 1 || found[0].Fix == nil || !found[0].Fix.Safe {
		t.Fatalf("got %d findings, want one with a safe fix", len(found))
	}
	content, _ := diag.Apply(found[0].File, found[0].Fix.Edits)
	if diff := cmp.Diff(string(bytes.TrimSpace(before)), string(content)); diff != "" {
		t.Errorf("fixed file (-want +got):\n%s", diff)
	}
}
