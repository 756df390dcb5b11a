package review

import (
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func load(t testing.TB, root string) *corpus.Corpus {
	t.Helper()
	c, err := corpus.Load(context.Background(), os.DirFS(root), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// expectedRow is a violation as the expectation of a sample corpus has it.
type expectedRow struct {
	place, text           string
	principles, secondary []string
}

// expectedRows reads the violations that were extracted by hand.
func expectedRows(t *testing.T, root string) []expectedRow {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(root, "expected.json"))
	if err != nil {
		t.Fatal(err)
	}
	var expected struct {
		Documents map[string]struct {
			Violations []struct {
				Line                  int
				Text                  string
				Principles, Secondary []string
			}
		}
	}
	if err := json.Unmarshal(data, &expected); err != nil {
		t.Fatal(err)
	}
	var out []expectedRow
	for _, path := range slices.Sorted(maps.Keys(expected.Documents)) {
		for _, v := range expected.Documents[path].Violations {
			out = append(out, expectedRow{fmt.Sprintf("%s:%d", path, v.Line), v.Text, v.Principles, v.Secondary})
		}
	}
	return out
}

// TestSampleChecklist compares the checklist of a sample corpus to the violations that were extracted by hand.
// Each row belongs to exactly one violation, which has its words and its principles.
func TestSampleChecklist(t *testing.T) { corpustest.EachSample(t, testSampleChecklist) }

func testSampleChecklist(t *testing.T, root string) {
	c := load(t, root)
	l := NewRuleSet(c).All()
	var checklist jsonChecklist
	if err := json.Unmarshal([]byte(written(t, l, "json")), &checklist); err != nil {
		t.Fatal(err)
	}
	byPlace := map[string][]jsonViolation{}
	for _, p := range checklist.Domains[0].Principles {
		for _, v := range p.Violations {
			for _, place := range v.Sources {
				byPlace[place] = append(byPlace[place], v)
			}
		}
	}
	rows := expectedRows(t, root)
	if len(rows) == 0 || len(rows) != len(byPlace) {
		t.Errorf("the checklist has %d of %d rows", len(byPlace), len(rows))
	}
	for _, row := range rows {
		if len(byPlace[row.place]) != 1 {
			t.Fatalf("%s belongs to %v", row.place, byPlace[row.place])
		}
		v := byPlace[row.place][0]
		words, _, _ := strings.Cut(strings.TrimPrefix(row.text, v.AntiPattern+": "), " (")
		if !strings.HasPrefix(strings.ToLower(v.Text), strings.ToLower(words)) {
			t.Errorf("%s says %q, but its violation says %q", row.place, row.text, v.Text)
		}
		for _, p := range slices.Concat(row.principles, row.secondary) {
			if !slices.Contains(slices.Concat(v.Principles, v.Secondary), c.Domains[0].Name+"/"+p) {
				t.Errorf("%s breaches %s, but %s doesn't", row.place, p, v.ID)
			}
		}
	}

	table, err := csv.NewReader(strings.NewReader(written(t, l, "csv"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	inCSV := xslices.Filter(table[1:], func(row []string) bool { return row[6] != "" })
	if len(inCSV) != len(l.violations()) {
		t.Errorf("CSV has %d of %d violations", len(inCSV), len(l.violations()))
	}
	for _, format := range []string{"markdown", "github"} {
		found := elements(rendered(t, written(t, l, format)))
		if found["input"] != len(l.Principles()) || found["li"] != found["input"]+len(l.violations()) {
			t.Errorf("%s has the elements %v", format, found)
		}
	}
}
