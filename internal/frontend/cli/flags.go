package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"atelier/internal/base/fuzzy"
	"atelier/internal/base/plaintext"
)

// wrongFlag says what is wrong with a flag, and suggests a similar flag.
func wrongFlag(c *cobra.Command, err error) error {
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		if _, ok := invalid.GetFlag().Value.(*choice); ok {
			return invalid.Unwrap()
		}
	}
	message := err.Error()
	if name, unknown := strings.CutPrefix(message, "unknown flag: --"); unknown {
		var names []string
		c.Flags().VisitAll(func(f *pflag.Flag) { names = append(names, "--"+f.Name) })
		message += fuzzy.DidYouMean("--"+name, names)
	}
	return fmt.Errorf("%s (see %s --help)", message, c.CommandPath())
}

// A choice is the value of a flag that accepts only certain words.
type choice struct {
	flag    string
	value   *string
	allowed []string
}

// choiceVar defines such a flag, and adds the allowed words to its help.
func choiceVar(flags *pflag.FlagSet, value *string, name, initial, usage string, allowed ...string) {
	*value = initial
	flags.Var(&choice{"--" + name, value, allowed}, name, usage+": "+plaintext.List(allowed, "or"))
}

func (c *choice) String() string { return *c.value }

func (c *choice) Type() string { return "string" }

func (c *choice) Set(value string) error {
	*c.value = value
	return oneOf(c.flag, value, c.allowed)
}

func oneOf(what, value string, allowed []string) error {
	if slices.Contains(allowed, value) {
		return nil
	}
	hint := fuzzy.DidYouMean(value, allowed)
	return fmt.Errorf("%s must be %s, not %q%s", what, plaintext.List(allowed, "or"), value, hint)
}

// requireValues rejects flags with an empty value, which often comes from an unset shell
// variable. Ignoring such a flag would make the command do more than intended.
func requireValues(names ...string) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, _ []string) error {
		for _, name := range names {
			if f := cmd.Flags().Lookup(name); f.Changed && (f.Value.String() == "" || f.Value.String() == "[]") {
				return fmt.Errorf("--%s needs a value (see %s --help)", name, cmd.CommandPath())
			}
		}
		return nil
	}
}

// dryRunFlag defines --dry-run, which every command that writes sources has.
func dryRunFlag(c *cobra.Command, value *bool) {
	c.Flags().BoolVar(value, "dry-run", false, "print the changes as a diff, and write nothing")
}

// regenerateFlags are the flags of every command that regenerates files.
type regenerateFlags struct{ dryRun, check bool }

func (f *regenerateFlags) define(c *cobra.Command) {
	dryRunFlag(c, &f.dryRun)
	c.Flags().BoolVar(&f.check, "check", false, "like --dry-run, but exit with 1 if a file is outdated")
}
