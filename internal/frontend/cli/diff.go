package cli

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"atelier/internal/feature/changes"
	"atelier/internal/workspace"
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
	sides := [2]*workspace.Snapshot{1: s}
	names := [2]string{1: "the working tree"}
	for i, rev := range args {
		sides[i], err = s.AtRevision(ctx, rev)
		if err != nil {
			return err
		}
		names[i] = rev
	}
	d, err := sides[1].ChangesFrom(ctx, sides[0])
	if err != nil {
		return err
	}
	err = o.env.out.Encode(o.format, func(w io.Writer) error {
		return d.Write(w, o.format, names[0], names[1], o.useColor())
	})
	if err == nil && len(d.Changes) == 0 {
		o.note("nothing changed in meaning from %s to %s", names[0], names[1])
	}
	return err
}
