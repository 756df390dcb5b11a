package cli

import (
	"github.com/spf13/cobra"

	"atelier/internal/feature/generate"
	"atelier/internal/workspace"
)

func newMatrix(a *app) *cobra.Command {
	o := &generateOptions{app: a, generator: generate.Matrix, require: (*workspace.Snapshot).RequireCorpus}
	c := &cobra.Command{
		Use:   "matrix",
		Short: "Update the generated tables in matrix/*.md",
		Long: `Updates the principles matrix and the coverage tables. atelier changes only the
text between the atelier:begin and atelier:end markers.

Hand-written rows are never replaced. atelier appends a block with the other
domains, or creates the file if it is missing.`,
		Example: `  atelier matrix
  atelier matrix --check     # for CI: fail if a table is outdated`,
		Args:        cobra.NoArgs,
		Annotations: map[string]string{exitOne: "--check found an outdated block, or the source of a block has errors"},
		RunE:        runE(o.run),
	}
	o.define(c)
	return c
}
