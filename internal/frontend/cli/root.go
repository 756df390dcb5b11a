package cli

import (
	"context"
	"path"
	"runtime/debug"
	"slices"

	"github.com/spf13/cobra"
)

// app has the environment and the global flags. Commands read it, but don't change it.
type app struct {
	env     *environment
	root    string
	config  string
	color   string
	quiet   bool
	verbose bool
	today   dateFlag
}

func newRoot(env *environment) *cobra.Command {
	a := &app{env: env}
	root := &cobra.Command{
		Use:   "atelier",
		Short: "Check and publish your engineering principles, and use them in code review",
		Long: `You write your principles in Markdown. atelier has three uses:

  check           Make sure that links between domains go one way, that each
                  principle is traced to a core principle, and that the matrix
                  of these traces is up to date. Also find broken links.
  build           Create a site with search.
  review export   Print a checklist for a code review.

The folder with your files is called a corpus. To start, run "atelier check" in
a folder with Markdown files.`,
		Example: `  atelier check                              # find mistakes
  atelier build                              # build the site in _site
  atelier review export --domain messaging   # print a review checklist`,
		SilenceUsage: true, SilenceErrors: true,
		Version:     version(),
		Annotations: map[string]string{exitOne: "the command found mistakes or outdated files"},
	}
	root.SetVersionTemplate("atelier {{.Version}}\n")
	flags := root.PersistentFlags()
	flags.StringVarP(&a.root, "root", "C", "",
		"use the corpus in `DIR` (default: the nearest corpus at or above the current folder, or the git root)")
	flags.StringVar(&a.config, "config", "", "read the settings from `FILE` (default: atelier.yaml in the corpus root)")
	choiceVar(flags, &a.color, "color", "auto", "`WHEN` to use color", "auto", "always", "never")
	flags.BoolVarP(&a.quiet, "quiet", "q", false, "hide summaries and progress")
	flags.BoolVarP(&a.verbose, "verbose", "v", false, "show which folder and configuration are used")
	root.SetFlagErrorFunc(wrongFlag)
	addGroup(root, "Check", newCheck(a), newBaseline(a), newRules(a), newConfig(a), newPhase(a), newLSP(a))
	addGroup(root, "Publish", newBuild(a), newServe(a), newModel(a))
	addGroup(root, "Review", newReview(a), newExplain(a), newDiff(a), newAgents(a))
	addGroup(root, "Write", newInit(a), newAdopt(a), newNew(a), newRename(a), newRetire(a), newMatrix(a))
	root.AddCommand(newVersion(a))
	root.SetOut(env.stdout) // the completion commands keep the writer that is set now
	root.SetHelpCommand(newHelp())
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	finishCompletion(root)
	finish(root)
	useHelp(root)
	return root
}

// addGroup adds commands that the help lists under one heading.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, c := range commands {
		c.GroupID = title
		root.AddCommand(c)
	}
}

// runE adapts the run function of a command to cobra.
func runE(run func(ctx context.Context, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error { return run(cmd.Context(), args) }
}

// release is the URL of the folder from which this binary can be downloaded, and ends with its tag. The linker
// sets it for a release; see .goreleaser.yaml.
var release string

func version() string {
	if release != "" {
		return path.Base(release)
	}
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Version == "" || info.Main.Version == "(devel)" {
		return "devel"
	}
	return info.Main.Version
}

// builtCommit returns the commit that this binary was built from. It is "" if the checkout had uncommitted changes, or
// if Go didn't record it, as with "go run".
func builtCommit() string {
	info, ok := debug.ReadBuildInfo()
	if ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "vcs.modified", Value: "false"}) {
		for _, setting := range info.Settings {
			if setting.Key == "vcs.revision" {
				return setting.Value
			}
		}
	}
	return ""
}

func newVersion(a *app) *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Print the version", Args: cobra.NoArgs,
		Annotations: map[string]string{noCorpus: ""},
		Example:     "  atelier version",
		RunE:        func(*cobra.Command, []string) error { return a.print("atelier " + version() + "\n") },
	}
}
