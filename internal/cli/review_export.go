package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"atelier/internal/base/plaintext"
	"atelier/internal/changes"
	"atelier/internal/codematch"
	"atelier/internal/config"
	"atelier/internal/corpus"
	"atelier/internal/git"
	"atelier/internal/review"
	"atelier/internal/workspace"
)

type reviewExportOptions struct {
	*app
	format, output   string
	audience         string
	since, pathsFrom string
	diff             string
	limit            int
	explain          bool
	duties           bool
	filter           review.Filter
	changedPaths     []string // from --paths-from
}

func newReviewExport(a *app) *cobra.Command {
	o := &reviewExportOptions{app: a}
	c := &cobra.Command{
		Use:   "export",
		Short: "Print a review checklist",
		Long: `Prints one line for each violation and anti-pattern, with its principles, its
source, and an id. A good change has none of these violations.

For a change, pass its diff to --diff. atelier lists the lines that a pattern
matches, and then the principles of the domains that apply to the changed files.`,
		Example: `  atelier review export --domain messaging
  atelier review export --principle messaging/P6 --format json
  atelier review export --document domains/messaging/queues.md -o queues.md
  atelier review export --since origin/main --audience agent
  git diff origin/main... | atelier review export --diff -`,
		Args:        cobra.NoArgs,
		Annotations: map[string]string{exitOne: "no item matches the filters"},
		PreRunE:     requireValues("since", "paths-from", "diff", "domain", "document", "principle", "output"),
		RunE:        runE(o.run),
	}
	flags := c.Flags()
	choiceVar(flags, &o.format, "format", "markdown", "output `FORMAT`", review.Formats...)
	flags.StringVarP(&o.output, "output", "o", "", "write the checklist to `FILE`")
	flags.StringSliceVar(&o.filter.Domains, "domain", nil, "include only this `DOMAIN` (repeatable)")
	flags.StringSliceVar(&o.filter.Documents, "document", nil, "include only the document with this `PATH` (repeatable)")
	flags.StringSliceVar(&o.filter.Principles, "principle", nil, "include only this `PRINCIPLE`: P6, or messaging/P6 for one domain (repeatable)")
	choiceVar(flags, &o.audience, "audience", "", "`READER` of the checklist", review.Audiences...)
	flags.StringVar(&o.since, "since", "", "include only items that changed since the merge base with `REV`")
	flags.StringVar(&o.pathsFrom, "paths-from", "", "read the paths of a change from `FILE`; - means stdin")
	flags.StringVar(&o.diff, "diff", "", "list the principles for the diff in `FILE`; - means stdin")
	flags.IntVar(&o.limit, "limit", review.DefaultDiffLimit, "with --diff: maximum `NUMBER` of items")
	flags.BoolVar(&o.explain, "explain", false, "with --diff: show the score of each item")
	flags.BoolVar(&o.duties, "duties", false, "add sentences with must, should, or never; works in any folder of Markdown files")
	for _, other := range []string{"audience", "duties", "paths-from"} {
		c.MarkFlagsMutuallyExclusive("diff", other)
	}
	_ = flags.MarkHidden("explain") // it is for tuning patterns
	a.today.define(c)
	return c
}

func (o *reviewExportOptions) run(ctx context.Context, _ []string) error {
	if o.limit < 1 {
		return fmt.Errorf("--limit must be at least 1, not %d", o.limit)
	}
	s, rules, err := o.loadRules(ctx, o.duties)
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	if err := o.completeFilter(ctx, s); err != nil {
		return err
	}
	list, err := o.selectItems(rules.On(s.Workspace().Today()))
	if err != nil {
		return err
	}
	o.setLayout(s, list)
	if err := o.writeExport(ctx, s, list); err != nil {
		return err
	}
	if list.Omitted > 0 && o.diff == "" {
		o.warn("%d of %d items are left out, because GitHub allows only %d characters: select fewer items, or use --format markdown", list.Omitted, list.Omitted+len(list.Items), review.GitHubLimit)
	}
	return nil
}

// completeFilter resolves the paths of --document, and adds --since and --paths-from to the filter.
func (o *reviewExportOptions) completeFilter(ctx context.Context, s *workspace.Snapshot) error {
	for i, name := range o.filter.Documents {
		if d := s.FindDocument(name); d != nil {
			o.filter.Documents[i] = d.Path
		}
	}
	if o.since != "" {
		switch base, err := s.AtMergeBase(ctx, o.since); {
		case errors.Is(err, corpus.ErrNoDocuments): // every item is new
		case err != nil:
			return err
		default:
			o.filter.Keep = append(o.filter.Keep, changes.Compare(base.Corpus(), s.Corpus()).Affected())
		}
	}
	if o.pathsFrom != "" {
		touched, err := o.touched(ctx, s, o.pathsFrom)
		if err != nil {
			return err
		}
		o.filter.Keep = append(o.filter.Keep, touched.Keeps)
		o.changedPaths = touched.Paths
	}
	return nil
}

// selectItems applies --diff, the filter, and the exceptions. Without a diff, the filter must match something.
func (o *reviewExportOptions) selectItems(rules *review.RuleSet) (*review.List, error) {
	if o.diff != "" {
		return o.matchDiff(rules)
	}
	items := rules.Items
	if o.duties {
		items = rules.ItemsAndDuties()
	}
	selected, err := o.filter.Apply(rules.Corpus, items)
	switch {
	case err != nil:
		return nil, review.Suggest(err)
	case len(items) == 0 && !o.duties:
		return nil, failWithFindings("there are no violations to review; to list the sentences with must, should, or never, add --duties")
	case len(selected) == 0:
		return nil, failWithFindings("no review item matches the filters")
	}
	kept, err := o.filter.Apply(rules.Corpus, rules.RestrictAll(selected, o.changedPaths))
	list := &review.List{Items: kept, Excepted: len(selected) - len(kept)}
	o.noteExcepted(list.Excepted, "item")
	return list, err
}

// matchDiff returns the matches and the domains of the diff.
func (o *reviewExportOptions) matchDiff(rules *review.RuleSet) (*review.List, error) {
	diff, err := o.readDiff(o.diff)
	if err != nil {
		return nil, err
	}
	match, err := rules.MatchDiff(diff)
	for _, warning := range match.Warnings {
		o.warn("%s", warning)
	}
	if err != nil {
		return nil, err
	}
	if match.Note != "" {
		o.note("%s", match.Note)
	}
	o.noteExcepted(match.Excepted, "matching line")
	items, err := o.filter.Apply(rules.Corpus, match.Items)
	shown := min(len(items), o.limit)
	return &review.List{
		Items: items[:shown], Omitted: len(items) - shown, Excepted: match.Excepted,
		Domains: o.filter.ApplyToDomains(rules, match.Domains), ForChange: true, Explain: o.explain,
	}, review.Suggest(err)
}

func (o *reviewExportOptions) readDiff(name string) (*codematch.Diff, error) {
	if name == "-" {
		return codematch.ParseDiff(o.env.stdin)
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the diff: %w", err)
	}
	defer func() { _ = file.Close() }()
	return codematch.ParseDiff(file)
}

// setLayout sets the audience of a list, and links that work from its destination.
func (o *reviewExportOptions) setLayout(s *workspace.Snapshot, list *review.List) {
	w, site := s.Workspace(), s.Corpus().Config.Site
	list.Audience, list.Repository, list.Folder, list.Remote = o.audience, site.Repository, w.PrefixFrom(o.output), w.IsRemote()
	if o.audience != "" {
		list.Personas = review.Personas(s.Corpus(), o.audience, list.Items)
	}
	switch {
	case list.Remote && site.Repository == "":
		list.SiteURL = site.BaseURL
	case list.Remote || o.format == "github":
		list.Folder = w.RepositoryPrefix()
		if server, name := o.env.getenv("GITHUB_SERVER_URL"), o.env.getenv("GITHUB_REPOSITORY"); list.Repository == "" && server != "" && name != "" {
			list.Repository = server + "/" + name
		}
	}
	if o.format == "github" {
		list.Shorten()
	}
}

// writeExport writes a list to its file, or to stdout.
func (o *reviewExportOptions) writeExport(ctx context.Context, s *workspace.Snapshot, list *review.List) error {
	write := func(w io.Writer) error { return list.Write(w, o.format) }
	if o.output == "" || o.output == "-" {
		escaping := o.format
		if o.format == "github" {
			escaping = "markdown" // for the body of a pull request, and no commands
		}
		return o.env.out.Encode(escaping, write)
	}
	if err := s.CheckNotInput(o.output); err != nil {
		return err
	}
	if err := workspace.WriteOutput(o.output, write); err != nil {
		return err
	}
	o.note("wrote %s to %s", plaintext.Count(len(list.Items), "item"), o.output)
	if s.WouldRead(ctx, o.output) {
		o.warn("atelier will read %s as one of your documents, and won't overwrite it; to prevent that, add it to .gitignore", o.output)
	}
	if extension := strings.TrimPrefix(filepath.Ext(o.output), "."); extension != o.format && slices.Contains([]string{"json", "csv"}, extension) {
		o.warn("the file has the format %s; to match its name, add --format %s", o.format, extension)
	}
	return nil
}

// touched reads paths from a file and returns what they select. It warns about paths that select nothing.
func (o *reviewExportOptions) touched(ctx context.Context, s *workspace.Snapshot, name string) (*review.Touched, error) {
	content, err := o.readInput(name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the paths of the change: %w", err)
	}
	prefix := ""
	if repository, err := git.Open(ctx, s.Workspace().Dir()); err == nil { // without git, paths are relative to the corpus root
		prefix = repository.Prefix()
	}
	touched := review.Touch(s.Corpus(), git.ParseNameList(string(content)), prefix, s.Corpus().Config.DomainsOf)
	for _, path := range touched.Unmapped {
		o.warn("no domain applies to %s", path)
	}
	if len(touched.Unmapped) > 0 && len(s.Corpus().Config.CodePaths) == 0 {
		o.warn(`to choose the domains for your code, add a setting such as paths: {"src/**": messaging} to %s`, config.FileName)
	}
	return touched, nil
}
