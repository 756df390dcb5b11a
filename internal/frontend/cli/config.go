package cli

import (
	"context"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/workspace"
)

type configOptions struct {
	*app
	format string
}

func newConfig(a *app) *cobra.Command {
	o := &configOptions{app: a}
	c := &cobra.Command{
		Use:   "config",
		Short: "Print the current settings and the source of each value",
		Example: `  atelier config
  atelier config --config other.yaml`,
		Args: cobra.NoArgs,
		RunE: runE(o.run),
	}
	choiceVar(c.Flags(), &o.format, "format", "text", "output `FORMAT`", "text", "json")
	return c
}

func (o *configOptions) run(ctx context.Context, _ []string) error {
	w, err := o.openWorkspace(workspace.Options{})
	if err != nil {
		return err
	}
	defer w.Close()
	sel, err := w.Selection(ctx)
	if err != nil {
		return err
	}
	values := sel.Values()
	width := 0
	if o.format == "json" {
		return o.printJSON(settingsJSON(values))
	}
	for _, v := range values {
		width = max(width, utf8.RuneCountInString(v.Key))
	}
	var b strings.Builder
	for _, v := range values {
		fmt.Fprintf(&b, "%-*s  %s  (%s)\n", width, v.Key, v.Text, v.Origin)
	}
	return o.print(b.String())
}

func settingsJSON(values []config.Value) any {
	type setting struct {
		Key    string `json:"key"`
		Value  string `json:"value"`
		Origin string `json:"origin"`
	}
	return struct {
		Schema   int       `json:"schema"`
		Settings []setting `json:"settings"`
	}{1, xslices.Map(values, func(v config.Value) setting { return setting{v.Key, v.Text, v.Origin} })}
}
