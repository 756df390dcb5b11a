package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/feature/scaffold"
	"atelier/internal/workspace"
)

type initOptions struct {
	*app
	ci     string
	dryRun bool
}

func newInit(a *app) *cobra.Command {
	o := &initOptions{app: a}
	c := &cobra.Command{
		Use:   "init [DIR]",
		Short: "Create a corpus: core principles, a manifest, and empty registers",
		Long: `Creates the files of a new corpus: eight core principles to adapt, a manifest
that lists your documents, and registers of anti-patterns and decisions. If one
of the files exists, init stops and writes nothing. Unless you have settings, it
also writes an atelier.yaml. That file requires the optional parts of the
format, and stops pull requests that make atelier check less.

With --ci, init writes only a file that runs "atelier check" in CI. That job
builds the commit that this atelier was built from, or downloads its release.`,
		Example: `  atelier init                 # in the current folder
  atelier init docs/principles
  atelier init --ci github     # check each pull request`,
		Args: cobra.MaximumNArgs(1),
		RunE: runE(o.run),
	}
	choiceVar(c.Flags(), &o.ci, "ci", "", "`HOST` that runs the check", scaffold.CIHosts...)
	dryRunFlag(c, &o.dryRun)
	return c
}

func (o *initOptions) run(ctx context.Context, args []string) error {
	dir := o.root
	if len(args) == 1 {
		if dir != "" {
			return errors.New("name the folder only once, as DIR or with -C")
		}
		dir = args[0]
	}
	if o.ci != "" {
		return o.createCI(ctx, dir)
	}
	dir = cmp.Or(dir, ".")
	if err := workspace.RefuseLinkIntoGit(dir); err != nil {
		return err
	}
	if _, err := os.Stat(dir); err != nil && o.dryRun {
		files, err := scaffold.Corpus(os.DirFS(dir))
		return cmp.Or(err, o.printDiff(filepath.ToSlash(filepath.Clean(dir))+"/", files...))
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("cannot create the folder %s: %w", dir, safefs.Cause(err))
	}
	return o.createCorpus(ctx, dir)
}

func (o *initOptions) createCorpus(ctx context.Context, dir string) error {
	w, err := o.openWorkspace(workspace.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer w.Close()
	fsys, err := w.FS()
	if err != nil {
		return err
	}
	files, err := scaffold.Corpus(fsys)
	if err != nil {
		return err
	}
	rows := o.listExisting(ctx, w, files)
	if o.dryRun {
		return o.printDiff(w.PrefixFrom(""), source.MergeChanges(append(files, rows...)...)...)
	}
	// The rows come last, so that an interrupted run leaves only drafts, which the next run recognizes.
	if err := o.apply(ctx, w, files); err != nil {
		return err
	}
	if _, err := w.Apply(ctx, rows); err != nil {
		return err
	}
	if len(rows) > 0 {
		o.note("listed your documents in %s", rows[0].Path)
	}
	if top, folder := workspace.RepositoryOf(dir); folder != "" && scaffold.HasCI(os.DirFS(top)) {
		o.warn("this is a separate corpus; make sure that your CI job also runs atelier check -C %s",
			strings.TrimSuffix(folder, "/"))
	}
	o.note(`next: atelier new domain NAME "Title of a Principle"%s`, workspace.RootFlag(dir))
	return nil
}

// listExisting returns the change that adds the documents of a folder to its drafted manifest.
func (o *initOptions) listExisting(
	ctx context.Context, w *workspace.Workspace, drafts []source.Change,
) []source.Change {
	for _, draft := range drafts {
		w.SetOverlay(draft.Path, draft.New)
	}
	s, err := w.Snapshot(ctx)
	if err != nil {
		o.warn("existing documents weren't added to the manifest: %v", err)
		return nil
	}
	return s.CompleteManifest()
}

// createCI writes the file that checks the corpus in CI. If dir is "", it searches for the corpus.
func (o *initOptions) createCI(ctx context.Context, dir string) error {
	w, err := o.openWorkspace(workspace.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer w.Close()
	sel, err := w.Selection(ctx)
	if err != nil {
		return err
	}
	checked := w.Dir()
	skipped := sel.Corpora
	if dir == "" && sel.File == "" && len(skipped) == 1 { // the only folder that is set up for atelier
		checked = filepath.Join(checked, skipped[0])
		skipped = nil
	}
	top, folder := workspace.RepositoryOf(checked)
	if top == "" {
		return fmt.Errorf("%s isn't in a git repository: run git init first", w.Dir())
	}
	options := scaffold.CIOptions{Host: o.ci, Folder: folder, Release: release, Commit: builtCommit()}
	job, err := scaffold.CI(os.DirFS(top), options)
	if err != nil {
		return err
	}
	if err := o.createFile(ctx, top, job.File); err != nil || o.dryRun {
		return err
	}
	o.note("the job checks the documents in %s", cmp.Or(folder, "the repository"))
	for _, other := range skipped {
		o.warn("the job skips %s, which is a separate corpus; to check it, add the command atelier check -C %[1]s",
			folder+other)
	}
	for _, warning := range job.Warnings {
		o.warn("%s", warning)
	}
	for _, step := range job.Next {
		o.note("next: %s", step)
	}
	return nil
}

// createFile writes a new file below dir.
func (o *initOptions) createFile(ctx context.Context, dir string, file source.Change) error {
	w, err := o.openWorkspace(workspace.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer w.Close()
	fsys, err := w.FS()
	if err != nil {
		return err
	}
	files, err := scaffold.Missing(fsys, file)
	if err != nil {
		return err
	}
	if o.dryRun {
		return o.printDiff(w.PrefixFrom(""), files...)
	}
	return o.apply(ctx, w, files)
}
