package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"atelier/internal/base/plaintext"
	"atelier/internal/check/report"
	"atelier/internal/feature/review"
	"atelier/internal/feature/review/answers"
)

type reviewReportOptions struct {
	*app
	format string
}

func newReviewReport(a *app) *cobra.Command {
	o := &reviewReportOptions{app: a}
	c := &cobra.Command{
		Use:   "report FILE",
		Short: "Turn a coding agent's answers into annotations or SARIF",
		Long: `Reads a coding agent's answers to a checklist. Prints the breaches, and what
the agent could not decide, as annotations for GitHub or as SARIF.

The answers are a JSON list. Each has an item, an answer (breach, fine, does not
apply, or cannot tell), a place such as src/order.ts:12, and a reason. The item
is a principle, such as security/P2, or the id of a violation.`,
		Example: `  atelier review report answers.json
  atelier review report answers.json --format sarif`,
		Args: cobra.ExactArgs(1),
		RunE: runE(o.run),
	}
	choiceVar(c.Flags(), &o.format, "format", "github", "output `FORMAT`", "github", "sarif", "json")
	a.today.define(c)
	return c
}

func (o *reviewReportOptions) run(ctx context.Context, args []string) error {
	content, err := o.readInput(args[0])
	if err != nil {
		return fmt.Errorf("cannot read the answers: %w", err)
	}
	list, err := answers.Decode(content)
	if err != nil {
		return fmt.Errorf("%s isn't a list of answers: %w; see atelier review report --help", args[0], err)
	}
	s, rules, err := o.loadRules(ctx)
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	found, excepted, err := answers.Findings(rules.On(s.Workspace().Today()), args[0], list)
	if err != nil {
		return review.Suggest(err)
	}
	if excepted > 0 {
		o.note("exceptions hide %s; see the setting “exceptions”", plaintext.Count(excepted, "answer"))
	}
	return o.env.out.Encode(o.format, func(w io.Writer) error {
		return report.Write(w, o.format, found, report.Options{Infos: true})
	})
}
