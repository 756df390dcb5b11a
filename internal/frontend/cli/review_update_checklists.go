package cli

import (
	"github.com/spf13/cobra"

	"atelier/internal/feature/generate"
	"atelier/internal/workspace"
)

func newReviewUpdate(a *app) *cobra.Command {
	o := &generateOptions{app: a, generator: generate.Checklists, require: (*workspace.Snapshot).RequirePrinciples}
	c := &cobra.Command{
		Use:   "update",
		Short: "Update the generated checklists in the review folder",
		Long: `Updates the checklist for coding agents and the checklist for people. atelier
changes only the text between the atelier:begin and atelier:end markers.

If a checklist isn't in any file yet, atelier appends it to its file, or creates
the file.`,
		Example: `  atelier review update
  atelier review update --check     # for CI: fail if a checklist is outdated`,
		Annotations: map[string]string{exitOne: "--check found an outdated block, or the source of a block has errors"},
		Args:        cobra.NoArgs,
		RunE:        runE(o.run),
	}
	o.define(c)
	return c
}
