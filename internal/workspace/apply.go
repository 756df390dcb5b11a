package workspace

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/git"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/filetree"
	"atelier/internal/feature/generate"
)

// Apply writes changes to disk. It is the only way to change a file of the corpus. Each path may
// occur once: see [source.MergeChanges]. Overlays stay as they are.
//
// If a file differs from the content that its change is based on, nothing is written, and the error
// wraps [safefs.ErrChanged]. Each file is replaced atomically, but the list isn't: if a write fails, or
// somebody saves in between, Apply stops and returns the changes that it made. Deletions come last,
// so that an interrupted move loses nothing.
//
// Before the first write, [Options.Warnf] gets the text that a person may have put into a generated block.
// Until then, canceling ctx stops the work.
func (w *Workspace) Apply(ctx context.Context, changes []source.Change) (applied []source.Change, err error) {
	root, err := w.currentRoot()
	if err != nil {
		return nil, err
	}
	if err := checkCheckout(w.dir, pathsOf(changes)); err != nil {
		return nil, err
	}
	recovered := map[string]bool{}
	for _, c := range changes {
		if dir := path.Dir(c.Path); !recovered[dir] {
			recovered[dir] = true
			safefs.Recover(root, dir, w.options.Warnf)
		}
		if err := checkApplies(root, c); err != nil {
			return nil, fmt.Errorf("cannot write %s: %w", c.Path, err)
		}
	}
	message := w.DescribeRemovedText(ctx, changes)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if message != "" {
		w.options.Warnf("%s", message)
	}
	writes := xslices.Filter(changes, func(c source.Change) bool { return !c.Delete })
	deletions := xslices.Filter(changes, func(c source.Change) bool { return c.Delete })
	for _, c := range slices.Concat(writes, deletions) {
		if err := applyChange(root, c); err != nil {
			return applied, err
		}
		applied = append(applied, c)
	}
	return applied, nil
}

// ApplyAll is like [Workspace.Apply] for changes that delete no file. If a write fails, it undoes the earlier ones.
func (w *Workspace) ApplyAll(ctx context.Context, changes []source.Change) error {
	applied, err := w.Apply(ctx, changes)
	if err == nil || len(applied) == 0 {
		return err
	}
	undo := xslices.Map(applied, func(c source.Change) source.Change {
		return source.Change{Path: c.Path, Old: c.New, New: c.Old, Delete: c.Old == nil, Unedited: true}
	})
	_, undoErr := w.Apply(context.WithoutCancel(ctx), undo)
	return errors.Join(err, undoErr)
}

// DescribeRemovedText returns a message with the [generate.RemovedLines] of changes that aren't applied yet, or "".
func (w *Workspace) DescribeRemovedText(ctx context.Context, changes []source.Change) string {
	lines := generate.RemovedLines(ctx, changes, w.currentCorpus, w.committedCorpus)
	if len(lines) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("Removing old generated text. If you wrote any of it, put it outside the markers:")
	for _, line := range lines {
		fmt.Fprintf(&b, "\n  %s:%d: %s", line.Path, line.Number, line.Text)
	}
	return b.String()
}

// currentCorpus is the [generate.Origin] of blocks that are up to date. After an error, more lines are shown.
func (w *Workspace) currentCorpus(ctx context.Context, _ []string) *corpus.Corpus {
	s, err := cmp.Or(w.corpusFrom, w).Snapshot(ctx)
	if err != nil {
		return nil
	}
	return s.corpus
}

// committedCorpus is the [generate.Origin] of blocks that an edit has outdated: the corpus at the last commit
// that changed their files.
func (w *Workspace) committedCorpus(ctx context.Context, paths []string) *corpus.Corpus {
	repository, err := git.Open(ctx, w.dir)
	if err != nil {
		return nil
	}
	commit, err := repository.LastCommit(ctx, paths)
	if err != nil || commit == "" {
		return nil
	}
	s, err := cmp.Or(w.corpusFrom, w).Snapshot(ctx)
	if err != nil {
		return nil
	}
	old, err := s.AtRevision(ctx, commit)
	if err != nil {
		return nil
	}
	return old.corpus
}

// checkApplies returns an error if a file has neither the old nor the new content of a change.
func checkApplies(root *os.Root, c source.Change) error {
	if !fs.ValidPath(c.Path) {
		return errors.New("it isn't a path in the corpus")
	}
	current, err := safefs.ReadIfExists(root.FS(), c.Path)
	if err != nil {
		return nil // the write explains the problem
	}
	hasOld := (current == nil) == (c.Old == nil) && bytes.Equal(current, c.Old)
	hasNew := current != nil && !c.Delete && bytes.Equal(current, c.New)
	if hasOld || hasNew {
		return nil
	}
	return safefs.ErrChanged
}

func applyChange(root *os.Root, c source.Change) error {
	if c.Delete {
		return safefs.Remove(root, c.Path, c.Old)
	}
	if c.Old == nil {
		if err := safefs.MkdirAll(root, path.Dir(c.Path)); err != nil {
			return err
		}
	}
	err := safefs.Replace(root, c.Path, c.Old, c.New)
	if err == nil && c.Mode != 0 {
		_ = root.Chmod(c.Path, c.Mode) // some file systems have no permissions
	}
	return err
}

// RecoverWrites cleans up after killed commands in all folders of the corpus. [Workspace.Apply] does
// so only in the folders that it writes to.
func (s *Snapshot) RecoverWrites() {
	root, err := s.workspace.currentRoot()
	if err != nil {
		return // the next write reports it
	}
	folders := map[string]bool{}
	_ = fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return nil // the corpus has a finding about it
		case entry.IsDir() && name != "." && filetree.Skips(s.corpus.Selection(), name):
			return fs.SkipDir
		case entry.Type().IsRegular() && safefs.IsTempFile(entry.Name()):
			folders[path.Dir(name)] = true
		}
		return nil
	})
	for name := range folders {
		safefs.Recover(root, name, s.workspace.options.Warnf)
	}
}
