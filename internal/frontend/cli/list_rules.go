package cli

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"atelier/internal/base/plaintext"
	"atelier/internal/workspace"
)

type rulesOptions struct {
	*app
	format string
}

func newRules(a *app) *cobra.Command {
	o := &rulesOptions{app: a}
	c := &cobra.Command{
		Use:         "rules",
		Short:       "List the check rules",
		Annotations: map[string]string{noCorpus: ""},
		Example:     "  atelier rules\n  atelier rules --format json",
		Args:        cobra.NoArgs,
		RunE:        runE(o.run),
	}
	choiceVar(c.Flags(), &o.format, "format", "text", "output `FORMAT`", "text", "json")
	return c
}

func (o *rulesOptions) run(_ context.Context, _ []string) error {
	if o.format == "json" {
		return o.encodeRules()
	}
	return o.listRules()
}

func (o *rulesOptions) listRules() error {
	var b strings.Builder
	width := 0
	all := workspace.CheckRules()
	for _, r := range all {
		width = max(width, len(r.Name))
	}
	for i, r := range all {
		if i > 0 && r.Group() != all[i-1].Group() {
			b.WriteByte('\n')
		}
		name := o.useColor().Paint("1", fmt.Sprintf("%-*s", width, r.Name))
		summary := r.ListedSummary()
		if o.env.stdoutTTY {
			summary = plaintext.Wrap(summary, width+len("  warning  "), strings.Repeat(" ", width+len("  warning  ")))
		}
		fmt.Fprintf(&b, "%s  %-7s  %s\n", name, r.MaxSeverity(), summary)
	}
	return o.print(b.String())
}

func (o *rulesOptions) encodeRules() error {
	type rule struct {
		Name     string `json:"name"`
		Severity string `json:"severity"`
		Summary  string `json:"summary"`
		Page     string `json:"page"`
	}
	out := struct {
		Schema int    `json:"schema"`
		Rules  []rule `json:"rules"`
	}{Schema: 1, Rules: []rule{}}
	for _, r := range workspace.CheckRules() {
		out.Rules = append(out.Rules, rule{r.Name, r.MaxSeverity().String(), r.ListedSummary(), r.Page})
	}
	return o.printJSON(out)
}
