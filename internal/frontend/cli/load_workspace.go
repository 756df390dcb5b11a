package cli

import (
	"bytes"
	"cmp"
	"context"
	"io"

	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/workspace"
)

// openWorkspace opens a workspace with the global flags. The caller closes it.
func (a *app) openWorkspace(o workspace.Options) (*workspace.Workspace, error) {
	o.Dir = cmp.Or(o.Dir, a.root)
	o.ConfigFile = a.config
	o.Warnf = a.warn
	o.Today = a.today.date
	return workspace.Open(o)
}

// load returns the first snapshot of a workspace, if it meets the requirements. The caller closes
// the workspace.
func (a *app) load(
	ctx context.Context, o workspace.Options, requirements ...func(*workspace.Snapshot) error,
) (*workspace.Snapshot, error) {
	w, err := a.openWorkspace(o)
	if err != nil {
		return nil, err
	}
	s, err := w.Snapshot(ctx)
	for _, require := range requirements {
		if err == nil {
			err = require(s)
		}
	}
	if err != nil {
		w.Close()
		return nil, err
	}
	if a.verbose {
		a.note("reading the corpus in %s with %s", w.Dir(), cmp.Or(s.Corpus().Config.File, "the default configuration"))
	}
	return s, nil
}

// loadCorpus is like load, for commands that don't work with plain Markdown.
func (a *app) loadCorpus(ctx context.Context) (*workspace.Snapshot, error) {
	return a.load(ctx, workspace.Options{}, (*workspace.Snapshot).RequireCorpus)
}

// loadModel is like load, and tells the user which files and folders the model lacks.
func (a *app) loadModel(ctx context.Context) (*workspace.Snapshot, error) {
	s, err := a.load(ctx, workspace.Options{})
	if err == nil {
		a.notes(s.ScopeNotes())
		a.warnUnread(s)
	}
	return s, err
}

// warnUnread names the files whose content is missing, for commands that print no findings.
func (a *app) warnUnread(s *workspace.Snapshot) {
	for _, warning := range s.UnreadWarnings() {
		a.warn("%s", warning)
	}
}

func (a *app) readInput(name string) ([]byte, error) {
	if name == "-" {
		return io.ReadAll(source.DecodeBOM(a.env.stdin))
	}
	content, err := safefs.ReadNamed(name)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(source.DecodeBOM(bytes.NewReader(content)))
}
