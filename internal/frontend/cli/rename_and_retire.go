package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/feature/refactor"
	"atelier/internal/workspace"
)

// refactorOptions are the options of "rename", "retire", and "new principle".
type refactorOptions struct {
	*app
	why, into, after string
	dryRun           bool
}

func newRename(a *app) *cobra.Command {
	o := &refactorOptions{app: a}
	c := &cobra.Command{
		Use:   "rename OLD NEW",
		Short: "Change a title, path, or id, and update its references",
		Long: `Renames a principle, core principle, heading, file, folder, violation, or
anti-pattern. If a reference would lose its target, nothing is written. Other
mentions, such as those in code blocks, are listed on stdout but not changed.

The manifest records old paths and ids, so that the site can redirect them. If
the command is interrupted, run it again to finish.`,
		Example: `  atelier rename errors/P7 "Retries Have a Budget"
  atelier rename domains/errors/retries.md#hedged-requests "Backup Requests"
  atelier rename domains/errors/retries.md domains/errors/backoff.md
  atelier rename domains/errors domains/failures
  atelier rename stacked-retries nested-retries --dry-run`,
		Annotations: map[string]string{exitOne: "a reference would lose its target, or your text would be damaged"},
		Args:        cobra.ExactArgs(2),
		RunE: runE(func(ctx context.Context, args []string) error {
			return o.run(ctx, "rename", args, func(s *workspace.Snapshot) (refactor.Operation, error) {
				old, new, err := s.ResolveRename(args[0], args[1])
				return refactor.Rename(old, new), err
			})
		}),
	}
	dryRunFlag(c, &o.dryRun)
	return c
}

func newRetire(a *app) *cobra.Command {
	o := &refactorOptions{app: a}
	c := &cobra.Command{
		Use:   "retire PRINCIPLE",
		Short: "Remove a principle, or merge it into another one",
		Long: `Removes the principle and prints its text. The manifest records its number,
which is never used again.

With --into, its citations and violations move to another principle. Without
--into, you must remove the citations first.`,
		Example:     `  atelier retire errors/P5 --why "P4 covers it" --into errors/P4`,
		Annotations: map[string]string{exitOne: "the principle is still cited, or other text would be damaged"},
		Args:        cobra.ExactArgs(1),
		PreRunE:     requireValues("into"),
		RunE: runE(func(ctx context.Context, args []string) error {
			return o.run(ctx, "retire", args, func(s *workspace.Snapshot) (refactor.Operation, error) {
				return refactor.Retire(args[0], o.why, o.into), s.RequirePrinciples()
			})
		}),
	}
	c.Flags().StringVar(&o.why, "why", "", "`REASON` to show to readers who look for the principle (required)")
	c.Flags().StringVar(&o.into, "into", "", "`PRINCIPLE` that replaces it")
	dryRunFlag(c, &o.dryRun)
	return c
}

func newNewPrinciple(a *app) *cobra.Command {
	o := &refactorOptions{app: a}
	c := &cobra.Command{
		Use:   "principle DOMAIN TITLE",
		Short: "Add a principle to a domain",
		Long: `Adds a heading, a trace row, and a violation row. The principle gets the next
unused number, wherever you put it. All other principles keep their numbers.`,
		Example: `  atelier new principle errors "Codes are Stable" --after P3`,
		Args:    cobra.ExactArgs(2),
		PreRunE: requireValues("after"),
		RunE: runE(func(ctx context.Context, args []string) error {
			return o.run(ctx, "new principle", args, func(s *workspace.Snapshot) (refactor.Operation, error) {
				return refactor.NewPrinciple(args[0], args[1], o.after), s.RequirePrinciples()
			})
		}),
	}
	c.Flags().StringVar(&o.after, "after", "", "insert it after this `PRINCIPLE`, such as P3 (default: the last one)")
	dryRunFlag(c, &o.dryRun)
	return c
}

// commandLine identifies a run, so that only the same command continues an interrupted one.
func (o *refactorOptions) commandLine(command string, args []string) string {
	line := "atelier " + command
	for _, arg := range args {
		line += fmt.Sprintf(" %q", arg)
	}
	for _, flag := range [][2]string{{"why", o.why}, {"into", o.into}, {"after", o.after}} {
		if flag[1] != "" {
			line += fmt.Sprintf(" --%s %q", flag[0], flag[1])
		}
	}
	return line
}

// An operationBuilder returns the operation that the arguments of a command describe.
type operationBuilder func(*workspace.Snapshot) (refactor.Operation, error)

func (o *refactorOptions) run(ctx context.Context, command string, args []string, build operationBuilder) error {
	w, err := o.openWorkspace(workspace.Options{})
	if err != nil {
		return err
	}
	defer w.Close()
	transaction, err := w.Begin(o.commandLine(command, args))
	if err != nil {
		return err
	}
	result, err := o.plan(ctx, w, build)
	if _, blocked := errors.AsType[*refactor.BlockedError](err); blocked {
		return failWithFindings("%v", transaction.Explain(err))
	} else if err != nil {
		return transaction.Explain(err)
	}
	if o.dryRun {
		o.notes(describePlaces(skippedHeading, result.Skipped))
		return o.printDiff(w.PrefixFrom(""), result.Changes...)
	}
	// Print first. If that fails, the text must still be in its file.
	if err := o.printPlaces("Removed text:", result.Removed); err != nil {
		return err
	}
	if err := transaction.Commit(ctx, result.Changes); err != nil {
		return err
	}
	return o.report(ctx, w, command, result)
}

func (o *refactorOptions) plan(
	ctx context.Context, w *workspace.Workspace, build operationBuilder,
) (*refactor.Result, error) {
	s, err := w.Snapshot(ctx)
	if err != nil {
		return nil, err
	}
	o.warnUnread(s)
	if !o.dryRun {
		s.RecoverWrites()
	}
	operation, err := build(s)
	if err != nil {
		return nil, err
	}
	return s.Refactor(ctx, operation)
}

const skippedHeading = "Check these mentions by hand:"

func describePlaces(heading string, places []refactor.Place) []string {
	if len(places) == 0 {
		return nil
	}
	lines := []string{heading}
	for _, place := range places {
		lines = append(lines, "  "+strings.ReplaceAll(place.String(), "\n", "\n    "))
	}
	return lines
}

func (o *refactorOptions) printPlaces(heading string, places []refactor.Place) error {
	for _, line := range describePlaces(heading, places) {
		if err := o.print(line + "\n"); err != nil {
			return err
		}
	}
	return nil
}

// report says what has changed, and what is left to do.
func (o *refactorOptions) report(
	ctx context.Context, w *workspace.Workspace, command string, result *refactor.Result,
) error {
	if err := o.printPlaces(skippedHeading, result.Skipped); err != nil {
		return err
	}
	files := plaintext.Count(len(result.Changes)-len(result.Moves), "file")
	o.note("%s; %s changed", cmp.Or(result.Summary, "it already has this name"), files)
	if prefix := w.RepositoryPrefix(); prefix != "" && command != "new principle" && len(result.Changes) > 0 {
		o.note("files outside of %s weren't read; search them for the old name", prefix)
	}
	s, err := w.Snapshot(ctx)
	if err != nil {
		return err
	}
	findings, err := s.Check(ctx, workspace.CheckOptions{})
	if err != nil {
		return err
	}
	open, _ := findings.NotBaselined()
	if errors, warnings, _ := diag.Count(open); errors+warnings > 0 {
		findings := plaintext.Count(errors+warnings, "finding")
		o.note("%s left; to see what to do, run atelier check%s", findings, workspace.RootFlag(o.root))
	}
	return nil
}
