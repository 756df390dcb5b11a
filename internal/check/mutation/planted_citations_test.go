package mutation

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/workspace"
)

// plantedCitations are sentences for a domain with ten principles. Each has the least severity that its finding must
// have, and a correction that must get no finding.
var plantedCitations = []struct {
	sentence, wrong, right string
	severity               diag.Severity
}{
	{"Dropping the key is a P11 violation.", "P11", "P1", diag.Error},
	{"That choice is the P11 decision.", "P11", "P4", diag.Error},
	{"The P5/P11 floor still applies.", "P11", "P10", diag.Error},
	{"Store the key with the result (P11).", "P11", "P3", diag.Error},
	{"Split the work by P11 (one key per group).", "P11", "P7", diag.Error},
	{"It costs memory, and is a C9 concern.", "C9", "C8", diag.Error},
	{"This is the C1/C9 tradeoff.", "C9", "C3", diag.Error},
	{"Keep it short, per C9's wording.", "C9", "C3", diag.Error},
	{"Compare errors P11.", "P11", "P2", diag.Error},
	{"Compare `domains/errors/P11`.", "P11", "P2", diag.Error},
	{"Such a handler is P11-compliant.", "P11", "P2", diag.Warning},
	{"It is a retry/P11 issue.", "P11", "P2", diag.Warning},
	{"All of P1-P11 apply.", "P11", "P10", diag.Warning},
	{"Read errors/retris next.", "retris", "retries", diag.Warning},
	{"See concurrency Pattern 15.", "15", "3", diag.Warning},
	{"Read [the rules](first-principles.md next.", "md next", "md) next", diag.Warning},
}

var citationRules = []string{
	"reference/undefined", "reference/unknown-number", "link/dangling", "link/malformed", "link/missing-anchor",
}

// TestPlantedCitations uses all documents of this repository, also the manual and the rule pages. Their examples
// have paths such as domains/a/, which must not change how a sentence of the corpus is read.
func TestPlantedCitations(t *testing.T) {
	b := newBench(t)
	files := withAllPages(t, b.files)
	var hosts []string // one document for each sentence, so that no findings are grouped
	for _, d := range b.sound.Corpus.Domains {
		if len(d.Principles) == 10 && d.Name != "errors" {
			for _, document := range d.Documents {
				hosts = append(hosts, document.Path)
			}
		}
	}
	for _, corrected := range []bool{false, true} {
		planted := maps.Clone(files)
		for i, c := range plantedCitations {
			if corrected {
				c.sentence = strings.Replace(c.sentence, c.wrong, c.right, 1)
			}
			planted[hosts[i]] = slices.Concat(files[hosts[i]], []byte("\n## Planted\n\n"+c.sentence+"\n"))
		}
		found := checktest.Run(b.load(planted), workspace.CheckRules(), check.Options{}).Diagnostics
		for i, c := range plantedCitations {
			line := bytes.Count(planted[hosts[i]], []byte("\n"))
			least := c.severity
			if corrected {
				least = diag.Warning
			}
			isReported := slices.ContainsFunc(found, func(d *diag.Diagnostic) bool {
				return slices.Contains(citationRules, d.Rule) &&
					d.File.Path == hosts[i] && d.Position().Line == line && d.Severity >= least
			})
			if isReported == corrected {
				t.Errorf("%q in %s: corrected is %v, and reported is %v", c.sentence, hosts[i], corrected, isReported)
			}
		}
	}
}

// withAllPages adds the other Markdown files of the repository.
func withAllPages(t *testing.T, files map[string][]byte) map[string][]byte {
	files = maps.Clone(files)
	root := os.DirFS(corpustest.Bundled(t))
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case entry.IsDir() && slices.Contains([]string{".git", "testdata", "node_modules"}, entry.Name()):
			return fs.SkipDir
		case path.Ext(name) == ".md":
			files[name], err = fs.ReadFile(root, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
