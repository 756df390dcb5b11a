package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/feature/agentfiles"
	"atelier/internal/feature/review"
	"atelier/internal/workspace"
)

type agentsSyncOptions struct {
	*app
	regenerateFlags
	tools []string
}

func newAgents(a *app) *cobra.Command {
	c := &cobra.Command{
		Use:     "agents",
		Short:   "Tell coding agents about your principles",
		Example: "  atelier agents sync",
		Args:    cobra.NoArgs,
		RunE:    func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	o := &agentsSyncOptions{app: a}
	sync := &cobra.Command{
		Use:   "sync",
		Short: "Write your principles into the files that coding agents read",
		Long: `Writes your principles and their violations for coding agents and hosted
reviewers. Commit the files. Agents can use them without atelier.

  agents-md   AGENTS.md, .agents/skills, and .atelier/rules
  claude      .claude/skills and .atelier/rules
  copilot     .github/instructions
  cursor      .cursor/rules
  bugbot      .cursor/BUGBOT.md and .atelier/rules/bugbot
  none        removes what atelier wrote

The files go to the corpus root or, with -C, to the current folder. Your own
text outside the atelier:begin and atelier:end markers stays.`,
		Example: `  atelier agents sync
  atelier agents sync --for agents-md,copilot
  atelier agents sync --check    # fail if a file is outdated`,
		PreRunE:     requireValues("for"),
		Annotations: map[string]string{exitOne: "--check found an outdated file"},
		Args:        cobra.NoArgs,
		RunE:        runE(o.run),
	}
	sync.Flags().StringSliceVar(&o.tools, "for", nil, "write the files for this `TOOL` "+
		"(repeatable; default: your last choice, or agents-md and the tools that you have files for)")
	o.define(sync)
	c.AddCommand(sync)
	return c
}

func (o *agentsSyncOptions) run(ctx context.Context, _ []string) error {
	s, rules, err := o.loadRules(ctx, func(s *workspace.Snapshot) error {
		if slices.Equal(o.tools, []string{"none"}) {
			return nil // the rules may be gone already
		}
		return s.RequirePrinciples()
	})
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	project := s.Workspace()
	if o.root != "" {
		project, err = o.openWorkspace(workspace.Options{Dir: "."})
		if err != nil {
			return err
		}
		defer project.Close()
	}
	plan, err := s.PlanAgentFiles(project, o.tools)
	if err != nil {
		return fmt.Errorf("nothing was written: %w", err)
	}
	for _, warning := range plan.Warnings {
		o.warn("%s", warning)
	}
	if len(plan.Tools) > 0 {
		o.warnDrafts(plan.Documents)
	}
	switch {
	case o.check && len(plan.Changes) > 0:
		files := plaintext.Count(len(plan.Changes), "file")
		outdated := failWithFindings("%s outdated: run this command without --check", files)
		return cmp.Or(o.print(diffText("", plan.Changes)), outdated)
	case o.check || o.dryRun:
		return o.printDiff("", plan.Changes...)
	}
	return o.write(ctx, project, plan, rules)
}

func (o *agentsSyncOptions) write(
	ctx context.Context, project *workspace.Workspace, plan *agentfiles.Plan, rules *review.RuleSet,
) error {
	applied, err := project.Apply(ctx, plan.Changes)
	for _, c := range applied {
		if c.Delete {
			o.note("deleted %s", c.Path)
		} else {
			o.note("wrote %s", c.Path)
		}
	}
	if err != nil || len(plan.Tools) == 0 {
		return err
	}
	exceptions := xslices.Filter(rules.Exceptions, func(e *review.Exception) bool { return e.Target.ID != "" })
	o.note("The files for %s are up to date, with %s. To choose other tools, use --for.",
		plaintext.List(plan.Tools, "and"), plaintext.Count(len(exceptions), "exception"))
	if plan.External {
		o.note("atelier check doesn't read outside the corpus, so run this command with --check in CI.")
	}
	return nil
}
