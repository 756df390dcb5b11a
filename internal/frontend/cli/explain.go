package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"atelier/internal/corpus"
	"atelier/internal/feature/explain"
	"atelier/internal/workspace"
)

type explainOptions struct {
	*app
}

func newExplain(a *app) *cobra.Command {
	o := &explainOptions{app: a}
	return &cobra.Command{
		Use:   "explain NAME",
		Short: "Explain a check rule, a principle, an id, or a document",
		Long: `For a check rule, prints what it flags, why, and how to fix it.

For a name from your corpus, prints its definition, what it is based on, what
violates it, and what depends on it. Read this before you change a principle.
The name can be a principle (messaging P4), a core principle (C3), an id
(D-062), an anti-pattern, a domain, or the path of a document.

For the id of a violation, prints its text and its principle. For other
words, lists the violations that have them in any order. Otherwise, it
lists the sections that have them.`,
		Example: `  atelier explain link/dangling
  atelier explain messaging P4
  atelier explain D-062
  atelier explain domains/messaging/queues.md`,
		Args: cobra.MinimumNArgs(1),
		RunE: runE(o.run),
	}
}

func (o *explainOptions) run(ctx context.Context, args []string) error {
	var s *workspace.Snapshot
	name := strings.Join(args, " ")
	text, err := explain.Lookup(workspace.CheckRules(), name, func() (_ *corpus.Corpus, err error) {
		s, err = o.loadModel(ctx)
		if err != nil {
			return nil, err
		}
		return s.Corpus(), nil
	})
	if s != nil {
		s.Workspace().Close()
	}
	if err != nil {
		return err
	}
	return o.print(text)
}
