package pages

import (
	"io"
	"runtime"
	"strings"
	"sync"
	"testing"
	"weak"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/site/catalog"
	"atelier/site/markdown"
)

// treeCases has each kind of document, with the number of its syntax trees that the pages make and keep.
var treeCases = map[string]struct {
	text       string
	made, kept int
}{
	"domains/core/first-principles.md": {"# Core\n\n### C1. Care\nTake it.\n\n### C2. Order\nKeep it.\n", 1, 1},
	"domains/jars/first-principles.md": {"# Jars\n\n### P1. Seal\nUse wax.\n\n### P2. Date\nUse ink.\n", 1, 1},
	"matrix/principles-matrix.md": {
		"# Matrix\n\n## Jars\n\n| P-rule | Core | Why |\n|-|-|-|\n| P1 Seal | C1 | Air |\n| P2 Date | C2 | Age |\n", 1, 1,
	},
	"domains/jars/lids.md": {
		"# Lids\n\n> Derives from `domains/jars/first-principles.md`. Applies P1 (Seal).\n\n## Wax (P1)\n\nMelt it.\n\n" +
			"| Violation | Principle |\n|-|-|\n| Loose lid | P1, P2 |\n", 2, 0,
	},
	// These headings define nothing, because they are in a guide.
	"domains/jars/labels.md":  {"# Labels\n\n### P2. Date\nWrite the day.\n\n### C2. Order\nSort them.\n", 2, 0},
	"review/anti-patterns.md": {"# Habits\n\n| Anti-pattern | Breaches |\n|-|-|\n| `jars-no-wax` | jars P1 |\n", 1, 0},
	"index.md":                {"# Cellar\n\nCome in.\n", 1, 0},
}

func pagesOfTreeCases(t *testing.T) *Set {
	t.Helper()
	files := map[string]string{}
	for name, c := range treeCases {
		files[name] = c.text
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil || len(c.Documents) != len(files) {
		t.Fatalf("can't load all documents: %v", err)
	}
	return New(catalog.New(c, catalog.Options{}), Options{})
}

func TestOnlyQuotedDocumentsKeepTheirTrees(t *testing.T) {
	set := pagesOfTreeCases(t)
	trees := map[weak.Pointer[markdown.Document]]string{} // the path of each tree's document
	record := func(r *renderable) { trees[weak.Make(r.Document)] = r.doc.Path }
	for _, page := range set.Content() {
		render := page.render
		page.render = func(b *builder) view {
			v := render(b)
			for d, tree := range b.pageTrees {
				record(tree)
				record(b.renderable(d)) // a second use must return the same tree
			}
			for d := range b.sharedTrees {
				record(b.renderable(d))
			}
			return v
		}
		if err := set.Write(io.Discard, page); err != nil {
			t.Fatal(err)
		}
	}

	runtime.GC()
	made, kept := map[string]int{}, map[string]int{}
	for tree, name := range trees {
		made[name]++
		if tree.Value() != nil {
			kept[name]++
		}
	}
	runtime.KeepAlive(set)
	for name, want := range treeCases {
		if made[name] != want.made || kept[name] != want.kept {
			t.Errorf("%s: made %d trees and kept %d, want %d and %d", name, made[name], kept[name], want.made, want.kept)
		}
	}
}

// TestConcurrentPages requests each page several times at once, as browsers do in a preview. The step "race" of CI
// runs it too.
func TestConcurrentPages(t *testing.T) {
	htmlOf := func(set *Set) string {
		var out strings.Builder
		for _, page := range set.Content() {
			if err := set.Write(&out, page); err != nil {
				t.Error(err)
			}
		}
		return out.String()
	}
	want := htmlOf(pagesOfTreeCases(t))
	shared := pagesOfTreeCases(t)
	var requests sync.WaitGroup
	for range 4 {
		requests.Go(func() {
			if htmlOf(shared) != want {
				t.Error("the pages differ if they are rendered concurrently")
			}
		})
	}
	requests.Wait()
}
