package workspace

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/git"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/feature/refactor"
)

// JournalFile exists in the root while a command changes several files that depend on each other.
const JournalFile = ".atelier-journal.json"

const maxJournalSize = 2 * refactor.MaxMoveSize

// A Transaction applies the changes of a command so that the same command can finish them after a
// crash. Its journal has only the old content of files. The next run sees that content as overlays,
// and plans the changes again. A move copies that content, so a journal that git tracks is refused.
type Transaction struct {
	workspace *Workspace
	command   string
	existing  []byte          // the journal of an interrupted run, or nil
	done      map[string]bool // the paths that it has changed
}

type journal struct {
	Command string         `json:"command"`
	Files   []journalEntry `json:"files"`
}

type journalEntry struct {
	Path string `json:"path"`
	// Old is nil for a new file. NewHash is the SHA-256 of the new content, or nil for a deletion.
	Old     []byte `json:"old"`
	NewHash []byte `json:"newHash"`
}

// Begin starts a transaction for a command line, and writes nothing. If that command was interrupted,
// later snapshots show the files as they were before. It is an error if another command was.
func (w *Workspace) Begin(command string) (*Transaction, error) {
	files, err := w.files()
	if err != nil {
		return nil, err
	}
	t := &Transaction{workspace: w, command: command, done: map[string]bool{}}
	content, err := safefs.ReadFile(files, JournalFile, maxJournalSize)
	if errors.Is(err, fs.ErrNotExist) {
		return t, nil
	}
	if w.tracksJournal() {
		return nil, fmt.Errorf("git tracks %[1]s, so someone else may have written it; delete it\n"+
			"if it is from your own interrupted command, run git rm --cached %[1]s instead", JournalFile)
	}
	j, valid := decodeJournal(content)
	if err != nil || !valid {
		return nil, fmt.Errorf("%s isn't a valid journal; delete it, and run atelier check", JournalFile)
	}
	if j.Command != command {
		return nil, fmt.Errorf("%s records an unfinished command: %.300s\n"+
			"if you started it, run it again; otherwise, delete that file", JournalFile, j.Command)
	}
	t.existing = content
	seen := map[string]bool{}
	for _, e := range j.Files {
		if !fs.ValidPath(e.Path) || seen[e.Path] || slices.ContainsFunc(strings.Split(e.Path, "/"), safefs.IsGitDir) {
			return nil, fmt.Errorf("%s has the invalid path %.100q; delete it, and run atelier check",
				JournalFile, e.Path)
		}
		seen[e.Path] = true
		t.rewind(files, e)
	}
	return t, nil
}

// decodeJournal reports false for invalid JSON. It first counts the commas, because decoding
// a long list takes much more memory than its text.
func decodeJournal(content []byte) (j journal, valid bool) {
	const maxFiles = 100_000
	const commasPerFile = 3
	if bytes.Count(content, []byte(",")) > commasPerFile*maxFiles {
		return j, false
	}
	err := json.Unmarshal(content, &j)
	return j, err == nil
}

// tracksJournal reports whether the journal may have come with a commit.
func (w *Workspace) tracksJournal() bool {
	ctx := context.Background()
	repository, err := git.Open(ctx, w.dir)
	if err != nil {
		return false
	}
	tracked, err := repository.Tracks(ctx, JournalFile)
	return tracked || err != nil
}

// rewind shows the old content of a file, if the file is exactly as the interrupted run left it.
func (t *Transaction) rewind(files fs.FS, e journalEntry) {
	content, err := safefs.ReadFile(files, e.Path, refactor.MaxMoveSize)
	wasDeleted := e.NewHash == nil && errors.Is(err, fs.ErrNotExist)
	wasWritten := err == nil && bytes.Equal(hashOf(content), e.NewHash)
	if !wasWritten && !wasDeleted {
		return
	}
	t.done[e.Path] = true
	if e.Old == nil {
		t.workspace.SetDeleted(e.Path)
	} else {
		t.workspace.SetOverlay(e.Path, e.Old)
	}
}

func hashOf(content []byte) []byte {
	sum := sha256.Sum256(content)
	return sum[:]
}

// Explain adds advice to an error if the transaction continues an interrupted run.
func (t *Transaction) Explain(err error) error {
	if err == nil || t.existing == nil {
		return err
	}
	return fmt.Errorf("%w\nan earlier run was interrupted; "+
		"if you have edited files since, undo that, or delete %s and finish with atelier check", err, JournalFile)
}

// Commit writes the journal, applies the changes, and deletes the journal and emptied folders.
func (t *Transaction) Commit(ctx context.Context, changes []source.Change) error {
	w := t.workspace
	j := journal{Command: t.command}
	pending := []source.Change{}
	replanned := 0
	resumesDeletions := slices.ContainsFunc(changes, func(c source.Change) bool { return c.Delete && t.done[c.Path] })
	for _, c := range changes {
		entry := journalEntry{Path: c.Path, Old: c.Old}
		if !c.Delete {
			entry.NewHash = hashOf(c.New)
		}
		j.Files = append(j.Files, entry)
		if t.done[c.Path] {
			replanned++
			w.ClearOverlay(c.Path)
		}
		if t.done[c.Path] && resumesDeletions {
			c.Mode = 0 // it is set already, and its source may be an overlay
		}
		if !t.done[c.Path] || !c.Delete {
			pending = append(pending, c)
		}
	}
	if replanned < len(t.done) {
		return t.Explain(fmt.Errorf("%s lists files that this command doesn't change", JournalFile))
	}
	if err := w.checkWritable(pending); err != nil {
		return t.Explain(err)
	}
	content, _ := json.Marshal(j) // strings and bytes can't fail
	writeJournal := source.Change{Path: JournalFile, Old: t.existing, New: content, Mode: 0o600}
	if _, err := w.Apply(ctx, []source.Change{writeJournal}); err != nil {
		return err
	}
	if _, err := w.Apply(ctx, pending); err != nil {
		return fmt.Errorf("%w\nthe change is unfinished, but no text is lost; to finish it, run the same command again",
			err)
	}
	w.removeEmptyFolders(changes)
	_, err := w.Apply(context.WithoutCancel(ctx), []source.Change{{Path: JournalFile, Old: content, Delete: true}})
	return err
}

// checkWritable finds the failures that are known in advance, so that they leave nothing unfinished.
func (w *Workspace) checkWritable(changes []source.Change) error {
	root, err := w.currentRoot()
	if err != nil {
		return err
	}
	if err := checkCheckout(w.dir, pathsOf(changes)); err != nil {
		return err
	}
	for _, c := range changes {
		tooLong := func(name string) bool { return len(name) > safefs.MaxNameLength }
		if slices.ContainsFunc(strings.Split(c.Path, "/"), tooLong) {
			return fmt.Errorf("cannot write %s: a name can have at most %d bytes", c.Path, safefs.MaxNameLength)
		}
		if err := checkApplies(root, c); err != nil {
			return fmt.Errorf("cannot write %s: %w", c.Path, err)
		}
		if info, err := root.Stat(c.Path); err == nil && info.Mode().Perm()&0o222 == 0 {
			return fmt.Errorf("cannot write %s: it is read-only; make it writable first", c.Path)
		}
	}
	return nil
}

// removeEmptyFolders removes the folders above deleted files, if nothing else is in them.
func (w *Workspace) removeEmptyFolders(changes []source.Change) {
	root, err := w.currentRoot()
	if err != nil {
		return // the next write reports it
	}
	for _, c := range changes {
		if !c.Delete {
			continue
		}
		for dir := path.Dir(c.Path); dir != "."; dir = path.Dir(dir) {
			if info, err := root.Lstat(dir); err == nil && info.IsDir() {
				_ = root.Remove(dir) // fails unless it is empty
			}
		}
	}
}
