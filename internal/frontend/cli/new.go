package cli

import (
	"context"

	"github.com/spf13/cobra"

	"atelier/internal/base/source"
	"atelier/internal/feature/scaffold"
	"atelier/internal/workspace"
)

func newNew(a *app) *cobra.Command {
	c := &cobra.Command{
		Use:   "new",
		Short: "Create a domain, a principle, or a document",
		Long: `Creates the headings and tables, and adds the file to the manifest. To see what
is left to write, run "atelier check".`,
		Example: `  atelier new domain payments "Charges are Idempotent" "Refunds are Traceable"
  atelier new document payments/refunds --applies P2`,
	}
	c.AddCommand(newNewDomain(a), newNewPrinciple(a), newNewDocument(a))
	return c
}

type newDomainOptions struct {
	*app
	title  string
	dryRun bool
}

func newNewDomain(a *app) *cobra.Command {
	o := &newDomainOptions{app: a}
	c := &cobra.Command{
		Use:   "domain NAME [PRINCIPLE...]",
		Short: "Create a domain and its principles",
		Long: `Creates first-principles.md with a heading for each principle, and adds the file
to the manifest. NAME is a folder in domains/, or a path such as
languages/elixir.`,
		Example: `  atelier new domain payments "Charges are Idempotent" "Refunds are Traceable"
  atelier new domain languages/elixir --title Elixir "Processes Crash Alone"`,
		Args: cobra.MinimumNArgs(1),
		RunE: runE(o.run),
	}
	c.Flags().StringVar(&o.title, "title", "", "`TITLE` of the domain (default: derived from the name)")
	dryRunFlag(c, &o.dryRun)
	return c
}

func (o *newDomainOptions) run(ctx context.Context, args []string) error {
	s, err := o.loadCorpus(ctx)
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	file, err := scaffold.Domain(s.Corpus(), args[0], o.title, args[1:])
	if err != nil {
		return err
	}
	return o.addDocument(ctx, s, file, o.dryRun)
}

type newDocumentOptions struct {
	*app
	title   string
	applies []string
	dryRun  bool
}

func newNewDocument(a *app) *cobra.Command {
	o := &newDocumentOptions{app: a}
	c := &cobra.Command{
		Use:     "document DOMAIN/TOPIC",
		Aliases: []string{"doc"},
		Short:   "Create a document that applies principles of a domain",
		Long: `Creates the document with its title, header, and table of violations, and adds
the file to the manifest.`,
		Example: `  atelier new document payments/refunds --applies P2,P1`,
		Args:    cobra.ExactArgs(1),
		RunE:    runE(o.run),
	}
	c.Flags().StringVar(&o.title, "title", "", "`TITLE` of the document (default: derived from the topic)")
	c.Flags().StringSliceVar(&o.applies, "applies", nil, "`PRINCIPLES` that the document applies, such as P2,P1")
	dryRunFlag(c, &o.dryRun)
	return c
}

func (o *newDocumentOptions) run(ctx context.Context, args []string) error {
	s, err := o.loadCorpus(ctx)
	if err != nil {
		return err
	}
	defer s.Workspace().Close()
	file, err := scaffold.Document(s.Corpus(), args[0], o.title, o.applies)
	if err != nil {
		return err
	}
	return o.addDocument(ctx, s, file, o.dryRun)
}

// addDocument writes a new document, and adds it to the manifest.
func (a *app) addDocument(ctx context.Context, s *workspace.Snapshot, file source.Change, dryRun bool) error {
	changes, err := scaffold.Add(s.Corpus(), s.FS(), file)
	if err != nil {
		return err
	}
	changes, note, err := s.AddToManifest(ctx, changes, file.Path)
	if err != nil {
		return err
	}
	if dryRun {
		return a.printDiff(s.Workspace().PrefixFrom(""), changes...)
	}
	if err := a.applyListed(ctx, s, changes, note); err != nil {
		return err
	}
	a.note("to see what is left to write, run atelier check %s%s", file.Path, workspace.RootFlag(a.root))
	return nil
}
