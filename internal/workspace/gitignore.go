package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/git"
	"atelier/internal/base/safefs"
	"atelier/internal/corpus"
)

// ignoredByGit lists the files and folders that git ignores. They are never read or published.
func (w *Workspace) ignoredByGit(ctx context.Context) (map[string]bool, error) {
	repository, err := git.Open(ctx, w.dir)
	switch {
	case w.isOutsideGit(err):
		if _, err := os.Lstat(filepath.Join(w.dir, ".gitignore")); err == nil && w.options.Publishing {
			w.gitWarning.Do(func() {
				w.options.Warnf("the site may expose files that .gitignore lists, " +
					"because this isn't a git repository; run git init")
			})
		}
		return nil, nil
	case errors.Is(err, git.ErrNoGit) && w.options.Publishing:
		return nil, errors.New("nothing was written, because the site might expose files that git ignores; " +
			"install git, or build from the output of git archive")
	case err != nil && w.options.Publishing:
		// A pull request can cause this, with a folder that looks like a repository.
		return nil, fmt.Errorf("nothing was written, because git can't list the files that it ignores, "+
			"and the site might expose them: %w", err)
	case err != nil:
		w.gitWarning.Do(func() { w.options.Warnf("atelier also reads files that git ignores: %v", err) })
		return nil, nil
	}
	ignored, err := repository.Ignored(ctx)
	maps.DeleteFunc(ignored, func(name string, _ bool) bool {
		return config.Hidden(name) || strings.HasSuffix(name, "~") // never read, and editors make them at every save
	})
	return ignored, err
}

// isOutsideGit reports whether an error of [git.Open] means that the root isn't in a repository.
// Without the git program, only a .git entry in the root or above it can tell.
func (w *Workspace) isOutsideGit(err error) bool {
	if errors.Is(err, git.ErrNoRepository) {
		return true
	}
	return errors.Is(err, git.ErrNoGit) && safefs.FindUp(w.dir, isGitRoot) == ""
}

// checkIgnoredMoves returns an error if a move would expose a file that git ignores, or take a file
// out of version control.
//
// For example, if git ignores drafts/, a file can't move from drafts/a.md to docs/a.md, or back. But a
// folder can move together with its own .gitignore.
func (w *Workspace) checkIgnoredMoves(ctx context.Context, moves map[string]string) error {
	if len(moves) == 0 {
		return nil
	}
	repository, err := git.Open(ctx, w.dir)
	if err != nil {
		return nil // ignoredByGit has warned, if there is a repository
	}
	sources := slices.Sorted(maps.Keys(moves))
	paths := slices.Concat(sources, slices.Collect(maps.Values(moves)))
	ignoredBy, err := repository.IgnoreFiles(ctx, paths)
	if err != nil {
		w.options.Warnf("check that git ignores the same files after the move: %v", err) // as in a submodule
		return nil
	}
	for _, from := range sources {
		to := moves[from]
		before := ignoredBy[from]
		after := ignoredBy[to]
		switch {
		case (before == "") == (after == ""): // git ignores both paths, or neither
		case slices.Contains(paths, cmp.Or(before, after)): // the .gitignore moves too
		case after == "":
			return fmt.Errorf("git ignores %s but not %s, so the file could get published; "+
				"add the new path to .gitignore first", from, to)
		default:
			return fmt.Errorf("git ignores %s, so the next commit would lose the file; "+
				"choose another path, or change .gitignore", to)
		}
	}
	return nil
}

// repositoryFS lets a corpus ask the repository of a workspace about files that it can't see.
type repositoryFS struct {
	*overlayFS
	workspace *Workspace
	commit    string // "" for the working tree
}

var _ corpus.RepositoryFS = repositoryFS{}

func (g repositoryFS) WouldIgnore(paths []string) map[string]bool {
	ctx := context.Background() // a snapshot outlives the request that loaded it
	repository, err := git.Open(ctx, g.workspace.dir)
	if err != nil {
		return nil
	}
	ignored, err := repository.WouldIgnore(ctx, paths)
	if err != nil {
		g.workspace.options.Warnf("files that git ignores may be reported as outdated: %v", err)
	}
	return ignored
}

func (g repositoryFS) RepositoryFiles() []string {
	ctx := context.Background()
	repository, err := git.Open(ctx, g.workspace.dir)
	if err != nil {
		return nil
	}
	files, err := repository.AllFiles(ctx, g.commit)
	if err != nil {
		g.workspace.options.Warnf("links that leave the corpus aren't checked: %v", err)
	}
	return files
}
