package cli

import (
	"context"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"atelier/internal/base/git"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/textdiff"
	"atelier/internal/feature/roadmap"
	"atelier/internal/workspace"
)

type phaseVerifyOptions struct {
	*app
	message string
}

func newPhaseVerify(a *app) *cobra.Command {
	o := &phaseVerifyOptions{app: a}
	c := &cobra.Command{
		Use:   "verify",
		Short: "Check the message of a commit that closes a phase",
		Long: `Compares the ---ci--- block in a commit message with the roadmap, phase.json,
the requirements, and the files. If something is wrong, the command prints a
diff that corrects it. It refuses the block of a phase that has already shipped.
A message without a block is fine, so you can use it as a commit-msg hook:

  #!/bin/sh
  exec atelier phase verify --message "$1"

Without --message, the command checks the last commit, which must have a block.`,
		Example: `  atelier phase verify --message .git/COMMIT_EDITMSG
  git log -1 --format=%B | atelier phase verify --message -`,
		Annotations: map[string]string{exitOne: "the block has errors"},
		Args:        cobra.NoArgs,
		PreRunE:     requireValues("message"),
		RunE:        runE(o.run),
	}
	c.Flags().StringVar(&o.message, "message", "",
		"read the commit message from `FILE`; - means stdin (default: the message of HEAD)")
	return c
}

func (o *phaseVerifyOptions) run(ctx context.Context, _ []string) error {
	file, err := o.readMessage(ctx, o.message)
	if err != nil {
		return err
	}
	block := roadmap.ReadBlock(file.Text)
	if block == nil {
		if o.message == "" {
			return fmt.Errorf("the message of HEAD has no ---ci--- block; pass another message with --message")
		}
		o.note("the message doesn't close a phase: it has no ---ci--- block")
		return nil
	}
	snapshot, err := o.loadCorpus(ctx)
	if err != nil {
		return err
	}
	defer snapshot.Workspace().Close()
	l, err := readPhases(snapshot.Corpus(), "")
	if err != nil {
		return err
	}
	switch s := l.State; {
	case s == nil:
		return fmt.Errorf("cannot check the block: there is no readable %s with the current phase",
			l.Corpus.Config.Phase)
	case s.Problem != nil:
		return fmt.Errorf("cannot check the block: %s", s.Problem.Message)
	}
	if shipped := l.Shipped(file.Text); shipped != nil {
		return o.refuseCopy(l, shipped, file.Path, block)
	}
	verified := "the block"
	if ids := l.Unverifiable(block); len(ids) > 0 {
		verified = "the rest of the block"
		o.warn("cannot verify the requirements %s: list each in a | Requirement | Title | Phase | Status | table, "+
			"with a phase such as v0.4 P2", plaintext.List(ids, "and"))
	}
	phase, want := l.Closing(block)
	text := textdiff.Unified(file.Path, block.String(), want.String())
	for _, d := range phase.Missing() {
		text += fmt.Sprintf("%s doesn't exist, but it is a deliverable of %s\n", d.Path, phase.ID)
	}
	if err := o.print(text); err != nil {
		return err
	}
	if text != "" {
		return failWithFindings("the block isn't right for a commit that closes %s", phase.ID)
	}
	o.note("%s is correct: it closes %s", verified, phase.ID)
	return nil
}

// refuseCopy prints the block of the next phase to close, in place of one that was copied from a shipped phase.
func (o *phaseVerifyOptions) refuseCopy(
	l *roadmap.Plan, shipped *roadmap.Phase, name string, block roadmap.Block,
) error {
	next, want := l.Closing(nil)
	if next == shipped {
		return failWithFindings("%s has already shipped; add the next phase to the roadmap, or remove the block",
			shipped.ID)
	}
	if err := o.print(textdiff.Unified(name, block.String(), want.String())); err != nil {
		return err
	}
	return failWithFindings("%s has already shipped; to close %s, correct the block", shipped.ID, next.ID)
}

// maxMessage limits the size of a commit message, in bytes.
const maxMessage = 16 << 20

// readMessage reads a commit message from a file, from stdin, or from HEAD.
func (o *phaseVerifyOptions) readMessage(ctx context.Context, name string) (*source.File, error) {
	if name == "" {
		w, err := o.openWorkspace(workspace.Options{})
		if err != nil {
			return nil, err
		}
		defer w.Close()
		repository, err := git.Open(ctx, w.Dir())
		if err != nil {
			return nil, fmt.Errorf("without --message, this command reads the message of HEAD, "+
				"which needs a git repository and the git program: %w", err)
		}
		data, err := repository.Message(ctx, "HEAD")
		return source.NewFile("HEAD", data), err
	}
	in := o.env.stdin
	shown := "message"
	if name != "-" {
		file, err := os.Open(name)
		if err != nil {
			return nil, fmt.Errorf("cannot read the message: %w", err)
		}
		defer file.Close()
		in = file
		shown = name
	}
	data, err := io.ReadAll(io.LimitReader(in, maxMessage+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("cannot read the message: %w", err)
	case len(data) > maxMessage:
		return nil, fmt.Errorf("the message is longer than %d bytes", maxMessage)
	case source.Invalid(data) >= 0:
		return nil, fmt.Errorf("the message is not UTF-8 text")
	}
	return source.NewFile(shown, data), nil
}
