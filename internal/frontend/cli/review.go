package cli

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"atelier/internal/base/plaintext"
	"atelier/internal/corpus"
	"atelier/internal/feature/review"
	"atelier/internal/workspace"
)

func newReview(a *app) *cobra.Command {
	c := &cobra.Command{
		Use:   "review",
		Short: "Print review checklists",
		Long: `A checklist has your principles, each with the violations to look for. To print
those that matter for a change, use "export".`,
		Example: `  atelier review export --domain messaging
  atelier review export --since origin/main`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	c.AddCommand(newReviewUpdate(a), newReviewExport(a))
	return c
}

// loadRules is like load, and also returns the rules for reviews. A service's --config adds to the settings of the
// corpus. A service never runs the check, so loadRules warns about its exceptions.
func (a *app) loadRules(
	ctx context.Context, require func(*workspace.Snapshot) error,
) (*workspace.Snapshot, *review.RuleSet, error) {
	s, err := a.load(ctx, workspace.Options{LayerConfig: true}, require)
	if err != nil {
		return nil, nil, err
	}
	a.warnUnread(s)
	rules := review.NewRuleSet(s.Corpus())
	for _, d := range rules.ExceptionProblems(s.Workspace().Today()) {
		a.warn("%s:%d: warning: %s\n  help: %s", d.File.Path, d.Position().Line, d.Message, d.Hint)
	}
	return s, rules, nil
}

// warnDrafts names the drafts among the sources of a checklist. They stay in, because otherwise a pull request could
// switch off its own checklist.
func (a *app) warnDrafts(documents []*corpus.Document) {
	var drafts []string
	for _, d := range documents {
		if d.Visibility() == corpus.Draft && !slices.Contains(drafts, d.Path) {
			drafts = append(drafts, d.Path)
		}
	}
	if len(drafts) > 0 {
		a.warn("Including %s: %s. To leave one out, list it in the setting “exclude”.",
			plaintext.Count(len(drafts), "draft"), plaintext.List(drafts, "and"))
	}
}
