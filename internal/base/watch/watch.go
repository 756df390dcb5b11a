// Package watch reports changes to the files in a folder.
package watch

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/fsnotify/fsnotify"
)

// Events less than settle apart count as one change, such as a save in several steps or a checkout. If the
// events don't stop, the watcher reports a change after longest.
const (
	debounceDelay    = 10 * time.Millisecond
	maxDebounceDelay = 200 * time.Millisecond
	poll             = time.Second
)

// A Watcher reports changes in a folder. It uses file system notifications, and falls back to polling.
type Watcher struct {
	// Dir is the absolute path of the folder, or of a symbolic link to it.
	Dir string
	// Files are the absolute paths of other files to watch. They don't have to exist.
	Files []string
	// Skip reports whether to ignore a file or folder. The path is relative to Dir and uses slashes.
	Skip func(name string) bool
	// Changed is called when watching starts, and after every change.
	Changed func()
	// OnPolling is called if the watcher falls back to polling.
	OnPolling func(reason error, every time.Duration)
}

// errGone means that the folder itself was moved, removed, or replaced.
var errGone = errors.New("the folder is gone")

// Run watches until ctx is canceled. If the folder is removed, Run waits for it to return.
func (w *Watcher) Run(ctx context.Context) {
	for ctx.Err() == nil {
		err := w.listen(ctx)
		switch {
		case errors.Is(err, errGone):
			w.Changed()
			w.await(ctx)
		case err != nil:
			w.OnPolling(err, poll)
			w.poll(ctx, poll)
		}
	}
}

// await waits until the folder exists.
func (w *Watcher) await(ctx context.Context) {
	tick := time.Tick(poll / 4)
	for {
		if info, err := os.Stat(w.Dir); err == nil && info.IsDir() {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
	}
}

// listen calls Changed after file system notifications.
func (w *Watcher) listen(ctx context.Context) error {
	notices, err := fsnotify.NewWatcher()
	if err != nil {
		return err
	}
	defer notices.Close()
	// Watch the parent, because an open folder doesn't report its own removal.
	for _, file := range append([]string{w.Dir}, w.Files...) {
		if err := ignoreUnreadable(notices.Add(filepath.Dir(file))); err != nil {
			return err
		}
	}
	dir, err := filepath.EvalSymlinks(w.Dir)
	if err != nil {
		return errGone
	}
	if err := w.add(notices, dir, dir); err != nil {
		return err
	}
	w.Changed()
	due := debounce{timer: time.NewTimer(time.Hour)}
	due.timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case err := <-notices.Errors:
			if !errors.Is(err, fsnotify.ErrEventOverflow) {
				return err
			}
			// Events were lost, so there may be new folders to watch.
			if err := w.add(notices, dir, dir); err != nil {
				return err
			}
			due.push()
		case event := <-notices.Events:
			if event.Op == fsnotify.Chmod && runtime.GOOS == "darwin" {
				continue // Spotlight changes the attributes of every file that is written
			}
			name := filepath.Clean(event.Name)
			if (name == w.Dir || name == dir) && event.Op&(fsnotify.Write|fsnotify.Chmod) != event.Op {
				return errGone
			}
			if !w.isRelevant(dir, event.Name) {
				continue
			}
			if event.Has(fsnotify.Create) {
				if err := w.add(notices, dir, event.Name); err != nil {
					return err
				}
			}
			due.push()
		case <-due.timer.C:
			due.since = time.Time{}
			w.Changed()
		}
	}
}

// debounce combines a burst of events into one change.
type debounce struct {
	timer *time.Timer
	since time.Time // the time of the first event
}

func (d *debounce) push() {
	now := time.Now()
	if d.since.IsZero() {
		d.since = now
	}
	d.timer.Reset(min(debounceDelay, maxDebounceDelay-now.Sub(d.since)))
}

// isRelevant reports whether a change to a path is reported.
func (w *Watcher) isRelevant(dir, name string) bool {
	if slices.Contains(w.Files, filepath.Clean(name)) {
		return true
	}
	relative, err := filepath.Rel(dir, name)
	if err != nil || !filepath.IsLocal(relative) {
		return false // a sibling of the folder or of a watched file
	}
	return relative == "." || !w.Skip(filepath.ToSlash(relative))
}

// add watches a folder and its subfolders. It ignores files.
func (w *Watcher) add(notices *fsnotify.Watcher, dir, name string) error {
	return filepath.WalkDir(name, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || !entry.IsDir():
			return nil
		case !w.isRelevant(dir, name):
			return fs.SkipDir
		}
		return ignoreUnreadable(notices.Add(name))
	})
}

// ignoreUnreadable ignores errors for missing or unreadable folders, because they aren't part of the corpus.
func ignoreUnreadable(err error) error {
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return nil
	}
	return err
}

// poll polls the names, sizes, and modification times of all files.
func (w *Watcher) poll(ctx context.Context, every time.Duration) {
	tick := time.Tick(every)
	before := "not polled yet"
	for {
		if now := w.fingerprint(); now != before {
			before = now
			w.Changed()
		}
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
	}
}

// fingerprint returns a fingerprint of the watched files.
func (w *Watcher) fingerprint() string {
	var b strings.Builder
	note := func(name string, info fs.FileInfo, err error) {
		if err == nil {
			fmt.Fprintf(&b, "%q %d %d %s\n", name, info.Size(), info.ModTime().UnixNano(), info.Mode())
		}
	}
	for _, file := range w.Files {
		info, err := os.Stat(file)
		note(file, info, err)
	}
	dir, err := filepath.EvalSymlinks(w.Dir)
	if err != nil {
		return ""
	}
	_ = filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return nil
		case !w.isRelevant(dir, name):
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		info, err := entry.Info()
		note(name, info, err)
		return nil
	})
	return b.String()
}
