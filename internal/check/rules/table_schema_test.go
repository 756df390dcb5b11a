package rules_test

import (
	"slices"
	"testing"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/workspace"
)

// TestSchemaRules checks that a rule exists for everything that a schema can report.
func TestSchemaRules(t *testing.T) {
	for _, s := range corpus.Schemas {
		names := []string{s.Report(corpus.MissingTable).Rule, s.Report(corpus.MissingColumn).Rule}
		if s.PerPrinciple != 0 {
			names = append(names, s.Report(corpus.MissingRow).Rule)
		}
		if s.Sorted {
			names = append(names, s.Report(corpus.RowOrder).Rule)
		}
		for _, column := range s.Columns {
			if column.Unique {
				names = append(names, s.Report(corpus.DuplicateRow).Rule)
			}
			names = append(names, column.Report.Rule)
		}
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			if name != "" && !slices.ContainsFunc(workspace.CheckRules(), func(r *check.Rule) bool { return r.Name == name }) {
				t.Errorf("the table %q needs a rule %s; add it to catalog.go, or name another rule in the schema", s.Name, name)
			}
		}
	}
}
