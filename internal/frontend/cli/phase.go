package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/roadmap"
)

func newPhase(a *app) *cobra.Command {
	c := &cobra.Command{
		Use:   "phase",
		Short: "Show the roadmap, or check a commit that closes a phase",
		Example: `  atelier phase status
  atelier phase verify --message .git/COMMIT_EDITMSG`,
	}
	c.AddCommand(newPhaseStatus(a), newPhaseVerify(a))
	return c
}

// readPhases reads the phases of one milestone, or all phases if milestone is empty.
func readPhases(c *corpus.Corpus, milestone string) (*roadmap.Plan, error) {
	l := roadmap.Read(c)
	if len(l.Phases) == 0 {
		return nil, fmt.Errorf("no phase found: %s needs a table | Phase | Name | Type | Status | Key Deliverables | "+
			"under a milestone heading such as v0.4", c.Config.Roadmap)
	}
	if milestone == "" {
		return l, nil
	}
	names := slices.Compact(xslices.Map(l.Phases, (*roadmap.Phase).Version))
	l.Phases = xslices.Filter(l.Phases, func(p *roadmap.Phase) bool { return p.Version() == milestone })
	return l, oneOf("--milestone", milestone, names)
}
