package workspace

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"

	"atelier/internal/base/config"
	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
)

// Options configure a workspace. Relative paths start at the current folder.
type Options struct {
	// Dir is the corpus root. The default is the nearest corpus at or above the current folder,
	// or else the top of the git repository, or else the current folder.
	Dir string
	// ConfigFile and BaselineFile replace the standard files in the root, and must exist.
	ConfigFile, BaselineFile string
	// LayerConfig lays a ConfigFile outside the root over the standard file. Never set it for a check, because CI
	// relies on ConfigFile to keep out the settings of a pull request.
	LayerConfig bool
	// Publishing means that others will read the result. Then it is an error if git can't list the
	// files that it ignores, and the rules about the site also apply to plain Markdown.
	Publishing bool
	// Today, if set, returns the date on which exceptions are judged. Without it, none expires.
	Today func() config.Date
	// Warnf, if set, receives problems that don't stop the work. It must be safe for concurrent use.
	Warnf func(format string, args ...any)
}

// A Workspace is a corpus root with its overlays.
type Workspace struct {
	options    Options
	dir        string
	loader     *corpus.Loader
	checkout   checkoutView
	gitWarning sync.Once
	// corpusFrom is the corpus that the agent files in this folder come from, or nil for its own.
	corpusFrom *Workspace

	mu       sync.Mutex
	root     *os.Root
	overlays map[string]source.Change // by path
}

// Open finds and opens the corpus root. It reads no documents, so the folder may be empty.
func Open(o Options) (*Workspace, error) {
	if o.Warnf == nil {
		o.Warnf = func(string, ...any) {}
	}
	dir, err := findRoot(o.Dir)
	if err != nil {
		return nil, err
	}
	if err := requireCheckedOut(dir); err != nil {
		return nil, err
	}
	w := &Workspace{options: o, dir: dir, loader: new(corpus.Loader), overlays: map[string]source.Change{}}
	w.root, err = w.openRoot()
	if err != nil {
		return nil, err
	}
	return w, nil
}

// Close releases the folder. Don't use the workspace or its snapshots afterward.
func (w *Workspace) Close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	_ = w.root.Close()
}

// Dir returns the corpus root. It is relative if [Options.Dir] is.
func (w *Workspace) Dir() string { return w.dir }

// Today returns the date from [Options.Today], or "".
func (w *Workspace) Today() config.Date {
	if w.options.Today == nil {
		return ""
	}
	return w.options.Today()
}

// SetOverlay gives a file this content in later snapshots. The file and its folder needn't exist.
// The path is relative to the root, with slashes. A path outside the root has no effect.
func (w *Workspace) SetOverlay(path string, content []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.overlays[path] = source.Change{Path: path, New: bytes.Clone(content)}
}

// SetDeleted sets an overlay that hides a file from later snapshots.
func (w *Workspace) SetDeleted(path string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.overlays[path] = source.Change{Path: path, Delete: true}
}

// ClearOverlay makes later snapshots read a file from disk again.
func (w *Workspace) ClearOverlay(path string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.overlays, path)
}

// FS returns the files of the root with the current overlays.
func (w *Workspace) FS() (fs.FS, error) { return w.files() }

func (w *Workspace) files() (*overlayFS, error) {
	root, err := w.currentRoot()
	if err != nil {
		return nil, err
	}
	checkout, err := w.checkout.over(safefs.RootFS(root), w.dir)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	return newOverlayFS(checkout, slices.Collect(maps.Values(w.overlays))), nil
}

// currentRoot returns the open root. If another folder has taken its place, it opens that one. Older
// snapshots may still use the previous root, so the garbage collector closes it.
func (w *Workspace) currentRoot() (*os.Root, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	opened, err := w.root.Stat(".")
	if errors.Is(err, fs.ErrClosed) {
		return nil, err
	}
	if current, err := os.Stat(w.dir); err == nil && os.SameFile(current, opened) {
		return w.root, nil
	}
	root, err := w.openRoot()
	if err == nil {
		w.root = root
	}
	return root, err
}

func (w *Workspace) openRoot() (*os.Root, error) {
	if link, top := untrustedLink(w.options.Dir); link != "" { // a pull request can replace the folder that CI names
		if _, inside := safefs.RelPath(top, w.dir); !inside {
			return nil, fmt.Errorf("the symbolic link %s leads out of the repository; "+
				"if you trust it, pass its target to -C", link)
		}
	}
	if err := RefuseLinkIntoGit(w.options.Dir); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(w.dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("there is no folder %s; name the corpus root with -C", w.dir)
	case err != nil:
		return nil, fmt.Errorf("cannot open the corpus root %s: %w; make it readable, or name another folder with -C",
			w.dir, safefs.Cause(err))
	}
	return root, nil
}
