package workspace

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"sync"
	"testing/fstest"

	"atelier/internal/base/git"
	"atelier/internal/base/memfs"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
)

// A checkoutView shows the root as a complete clone with symbolic links would have it, so that a commit gives
// the same result in every clone. All reads of a workspace go through it.
type checkoutView struct {
	mu sync.Mutex
	// omitted has the content of entries, because reading it from git for each snapshot would be slow.
	entries []git.IndexEntry
	omitted fstest.MapFS
}

// readCheckout is [git.Repository.Checkout] for a folder. If git fails, the result is empty, and
// [Workspace.ignoredByGit] reports the failure.
func readCheckout(dir string) (*git.Repository, git.Checkout) {
	repository, err := git.Open(context.Background(), dir)
	if err != nil {
		return nil, git.Checkout{}
	}
	checkout, _ := repository.Checkout(context.Background())
	return repository, checkout
}

// over returns the files of a folder on disk, with the corrections that git's index calls for.
func (v *checkoutView) over(disk fs.FS, dir string) (*overlayFS, error) {
	repository, checkout := readCheckout(dir)
	v.mu.Lock()
	defer v.mu.Unlock()
	if !slices.Equal(v.entries, checkout.Omitted) {
		omitted, err := repository.ReadOmitted(context.Background(), checkout.Omitted, isReadByCheck)
		if err != nil {
			return nil, fmt.Errorf("cannot read the files outside the sparse checkout: %w; "+
				"run git sparse-checkout disable", err)
		}
		v.entries = checkout.Omitted
		v.omitted = omitted
	}
	view := newOverlayFS(disk, nil)
	maps.Copy(view.written, v.omitted)
	for _, name := range checkout.Links {
		target, _ := safefs.ReadIfExists(disk, name) // without a target, the link is broken
		view.written[name] = &fstest.MapFile{Data: target, Mode: fs.ModeSymlink}
	}
	view.upper = memfs.New(view.written)
	view.omitted = map[string]bool{}
	for _, name := range slices.AppendSeq(checkout.EmptySubmodules, maps.Keys(v.omitted)) {
		view.omitted[name] = true
	}
	return view, nil
}

// requireCheckedOut returns an error if a folder is an empty submodule, or would be in one.
func requireCheckedOut(dir string) error {
	top, prefix := RepositoryOf(dir)
	if entries, _ := os.ReadDir(dir); len(entries) > 0 || top == "" {
		return nil
	}
	_, checkout := readCheckout(top)
	for _, name := range checkout.EmptySubmodules {
		if isWithin(prefix, name) {
			return fmt.Errorf("the submodule %s isn't checked out; run git submodule update --init", name)
		}
	}
	return nil
}

// isReadByCheck reports whether the content of a file can matter to the check.
func isReadByCheck(name string) bool {
	settings := []string{".json", ".mdc", ".yaml", ".yml"}
	return source.IsMarkdown(name) || slices.Contains(settings, path.Ext(name))
}

// checkCheckout returns an error if git would misread or miss a write to one of some paths in a folder.
func checkCheckout(dir string, paths []string) error {
	_, checkout := readCheckout(dir)
	problems := map[string]string{}
	for _, name := range checkout.Links {
		problems[name] = "git records it as a symbolic link; change the link's target instead"
	}
	for _, entry := range checkout.Omitted {
		problems[entry.Path] = "the sparse checkout leaves it out; add its folder with git sparse-checkout add"
	}
	for _, name := range paths {
		if problem := problems[name]; problem != "" {
			return fmt.Errorf("cannot write %s: %s", name, problem)
		}
	}
	return nil
}

func pathsOf(changes []source.Change) []string {
	return xslices.Map(changes, func(c source.Change) string { return c.Path })
}
