package cli

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"atelier/internal/feature/changes"
)

type diffOptions struct {
	*app
	format string
}

func newDiff(a *app) *cobra.Command {
	o := &diffOptions{app: a}
	c := &cobra.Command{
		Use:   "diff REV [REV]",
		Short: "Show what changed in meaning between two revisions",
		Long: `Compares two revisions, or one revision with your working tree. Lists the
principles, violations, references, and anti-patterns that were added, removed,
renamed, or reworded. The list ends with the files that have other changes.`,
		Example: `  atelier diff HEAD                          # uncommitted changes
  atelier diff origin/main --format markdown
  atelier diff HEAD~5 HEAD`,
		Args: cobra.RangeArgs(1, 2),
		RunE: runE(o.run),
	}
	choiceVar(c.Flags(), &o.format, "format", "text", "output `FORMAT`", changes.Formats...)
	return c
}

func (o *diffOptions) run(ctx context.Context, args []string) error {
	s, err := o.loadModel(ctx)
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	beforeName := args[0]
	before, err := s.AtRevision(ctx, beforeName)
	if err != nil {
		return err
	}
	afterName := "the working tree"
	after := s
	if len(args) == 2 {
		afterName = args[1]
		after, err = s.AtRevision(ctx, afterName)
		if err != nil {
			return err
		}
	}
	d, err := after.ChangesFrom(ctx, before)
	if err != nil {
		return err
	}
	err = o.env.out.Encode(o.format, func(w io.Writer) error {
		return d.Write(w, o.format, beforeName, afterName, o.useColor())
	})
	if err == nil && len(d.Changes) == 0 {
		o.note("nothing changed in meaning from %s to %s", beforeName, afterName)
	}
	return err
}
