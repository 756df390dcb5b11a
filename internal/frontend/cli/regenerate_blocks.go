package cli

import (
	"cmp"
	"context"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/check/report"
	"atelier/internal/feature/generate"
	"atelier/internal/workspace"
)

// generateOptions are the options of "matrix" and "review update".
type generateOptions struct {
	*app
	regenerateFlags
	generator *generate.Generator
	// require says which roots the generator can work with.
	require func(*workspace.Snapshot) error
}

func (o *generateOptions) run(ctx context.Context, _ []string) error {
	s, err := o.load(ctx, workspace.Options{}, o.require)
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	if err := o.checkInputs(ctx, s); err != nil {
		return err
	}
	changes, err := o.generator.Changes(s.Corpus(), s.FS())
	if err != nil {
		return err
	}
	if o.generator.Totals != nil {
		o.note("%s", o.generator.Totals(s.Corpus()))
	}
	if len(changes) == 0 {
		o.note("the %s is up to date", o.generator.Name)
	}
	prefix := s.Workspace().PrefixFrom("")
	if o.check {
		return cmp.Or(o.print(diffText(prefix, changes)), o.outdated(len(changes)))
	}
	if o.dryRun {
		return o.printDiff(prefix, changes...)
	}
	return o.applyListed(ctx, s, changes, "")
}

// checkInputs fails if the source of the blocks has errors that aren't in the baseline.
func (o *generateOptions) checkInputs(ctx context.Context, s *workspace.Snapshot) error {
	blocks := map[string]check.Blocks{}
	for _, rule := range workspace.CheckRules() {
		blocks[rule.Name] = rule.Blocks
	}
	isBlocking := func(d *diag.Diagnostic) bool { return o.generator.BlockedBy(s.Corpus(), d, blocks[d.Rule]) }
	found, err := s.Errors(ctx, isBlocking)
	if err != nil || len(found) == 0 {
		return err
	}
	lines := xslices.Map(found, report.Concise)
	return failWithFindings("the %s wasn't written, because its source has errors\n%s",
		o.generator.Name, strings.Join(lines, "\n"))
}

// outdated returns the result of --check for a number of outdated files.
func (o *generateOptions) outdated(files int) error {
	switch files {
	case 0:
		return nil
	case 1:
		return failWithFindings("1 file of the %s is outdated; run %s", o.generator.Name, o.generator.Command)
	}
	return failWithFindings("%d files of the %s are outdated; run %s", files, o.generator.Name, o.generator.Command)
}
