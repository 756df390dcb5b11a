package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

const withheldText = `# Title

First sentence. Second sentence.

| A | B |
|---|---|
| one | two |
| three | four |
`

// TestWithhold puts an error of an earlier tier at a place, and a finding of a later one at
// another place.
func TestWithhold(t *testing.T) {
	c, err := corpus.Load(context.Background(), fstest.MapFS{
		"domains/a/first-principles.md": {Data: []byte(withheldText)},
		"domains/b/first-principles.md": {Data: []byte(withheldText)},
	}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	at := func(folder, text string) (*source.File, source.Span) {
		file := c.Document("domains/" + folder + "/first-principles.md").File
		start := strings.Index(file.Text, text)
		return file, source.Span{Start: start, End: start + len(text)}
	}
	found := func(tier diag.Tier, folder, text string, change func(*diag.Diagnostic)) *diag.Diagnostic {
		d := &diag.Diagnostic{Severity: diag.Error, Tier: tier}
		d.File, d.Span = at(folder, text)
		if change != nil {
			change(d)
		}
		return d
	}
	related := func(folder, text string) func(*diag.Diagnostic) {
		return func(d *diag.Diagnostic) {
			file, span := at(folder, text)
			d.Related = []diag.Related{{File: file, Span: span}}
		}
	}
	paths := func(paths ...string) func(*diag.Diagnostic) { return func(d *diag.Diagnostic) { d.Paths = paths } }
	causesNothing := func(d *diag.Diagnostic) { d.CausesNothing = true }
	for _, test := range []struct {
		name          string
		first, second *diag.Diagnostic
		withheld      bool
	}{
		{"same text", found(diag.TierRows, "a", "First sentence", nil), found(diag.TierLinks, "a", "sentence", nil), true},
		{"another document", found(diag.TierRows, "a", "First", nil), found(diag.TierLinks, "b", "First", nil), false},
		{"another sentence of the line", found(diag.TierRows, "a", "First", nil), found(diag.TierLinks, "a", "Second", nil), false},
		{"same tier", found(diag.TierLinks, "a", "First", nil), found(diag.TierLinks, "a", "First", nil), false},
		{"same row", found(diag.TierRows, "a", "one", nil), found(diag.TierLinks, "a", "two", nil), true},
		{"another row", found(diag.TierRows, "a", "one", nil), found(diag.TierLinks, "a", "four", nil), false},
		{"header for the table", found(diag.TierRows, "a", "one", nil), found(diag.TierLinks, "a", "B", nil), true},
		{"compared with the place of the error", found(diag.TierRows, "a", "First", nil), found(diag.TierLinks, "b", "Second", related("a", "First")), true},
		{"place that the error is compared with", found(diag.TierRows, "a", "First", related("b", "one")), found(diag.TierLinks, "b", "two", nil), true},
		{"compared with a document without its table", found(diag.TierStructure, "a", "three", nil), found(diag.TierLinks, "b", "First", related("a", "First")), true},
		{"missing file", found(diag.TierRows, "a", "one", paths("c/x.md")), found(diag.TierLinks, "b", "one", paths("c/x.md")), true},
		{"file of a missing folder", found(diag.TierRows, "a", "one", paths("c")), found(diag.TierLinks, "b", "one", paths("c/x.md")), true},
		{"detail on the same row", found(diag.TierIndependent, "a", "one", nil), found(diag.TierLinks, "a", "one", nil), false},
		{"generated text on the same row", found(diag.TierGenerated, "a", "one", nil), found(diag.TierLinks, "a", "two", nil), false},
		{"unreadable file", found(diag.TierSource, "a", "First", nil), found(diag.TierIndependent, "a", "four", nil), true},
		{"block made from the domain", found(diag.TierRows, "a", "one", nil), found(diag.TierGenerated, "b", "one", paths("domains/a")), true},
		{"error that causes nothing", found(diag.TierRows, "a", "one", causesNothing), found(diag.TierGenerated, "b", "one", paths("domains/a")), false},
		{"block made from another domain", found(diag.TierRows, "a", "one", nil), found(diag.TierGenerated, "b", "one", paths("domains/b")), false},
	} {
		t.Run(test.name, func(t *testing.T) {
			left := withhold(c, []*diag.Diagnostic{test.second, test.first}, nil)
			if withheld := len(left) == 1; withheld != test.withheld || left[len(left)-1] != test.first {
				t.Errorf("%d findings are left", len(left))
			}
			if left := withhold(c, []*diag.Diagnostic{test.second, test.first}, map[*diag.Diagnostic]bool{test.first: true}); len(left) != 2 {
				t.Error("an accepted error withholds a finding")
			}
		})
	}
}

// TestPartOfBlock checks that a block has no fix while one of its sources has an error.
func TestPartOfBlock(t *testing.T) {
	c, err := corpus.Load(context.Background(), fstest.MapFS{"domains/a/first-principles.md": {Data: []byte(withheldText)}}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	file := c.Documents[0].File
	row := func(path string) *diag.Diagnostic {
		return &diag.Diagnostic{File: source.NewFile("matrix.md", nil), Tier: diag.TierGenerated, Paths: []string{path}, Group: "matrix", Fix: &diag.Fix{}}
	}
	fault := &diag.Diagnostic{File: file, Severity: diag.Error, Tier: diag.TierRows}
	if left := withhold(c, []*diag.Diagnostic{fault, row("domains/a"), row("domains/b")}, nil); len(left) != 2 || left[1].Fix != nil {
		t.Errorf("%d findings are left, the last one with the fix %v", len(left), left[len(left)-1].Fix)
	}
	if left := withhold(c, []*diag.Diagnostic{row("domains/a"), row("domains/b")}, nil); len(left) != 2 || left[1].Fix == nil {
		t.Error("a block whose sources are sound has no fix")
	}
}

// TestWithholdMany checks that withholding takes linear time.
func TestWithholdMany(t *testing.T) {
	text := "# A\n\n" + strings.Repeat("| A |\n|---|\n| b |\n\n", 200)
	c, err := corpus.Load(context.Background(), fstest.MapFS{"domains/a/first-principles.md": {Data: []byte(text)}}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	corpustest.Linear(t, 20_000, func(size int) {
		var ds []*diag.Diagnostic
		for i := range size {
			span := source.Span{Start: i % len(text), End: len(text)}
			ds = append(ds, &diag.Diagnostic{File: c.Documents[0].File, Span: span, Severity: diag.Error, Tier: diag.TierLinks})
		}
		if left := withhold(c, ds, nil); len(left) != size {
			t.Fatalf("%d findings are left", len(left))
		}
	})
}
