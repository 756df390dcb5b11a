package publish

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"

	"atelier/internal/base/config"
	"atelier/internal/base/git"
	"atelier/internal/corpus/filetree"
	"atelier/internal/workspace"
	"atelier/site"
	"atelier/site/highlight"
	"atelier/site/preview"
)

// A Preview provides a [preview.Server] with the current site of a workspace.
type Preview struct {
	workspace  *workspace.Workspace
	notef      func(format string, args ...any)
	scopeNotes sync.Once
	selection  atomic.Pointer[filetree.Selection] // of the last successful load
	changes    chan struct{}                      // requests a load
	// highlighter keeps colored code from one load to the next.
	highlighter highlight.Highlighter

	history   atomic.Pointer[history]
	historyMu sync.Mutex // guards head, and allows one refresh at a time
	head      string     // the commit that history belongs to
}

// NewPreview returns a preview that passes messages for the user to notef.
func NewPreview(w *workspace.Workspace, notef func(format string, args ...any)) *Preview {
	p := &Preview{workspace: w, notef: notef, changes: make(chan struct{}, 1)}
	p.selection.Store(&filetree.Selection{Config: config.Default()})
	p.history.Store(&history{})
	return p
}

// Run reloads the server after each change of the workspace, until ctx ends.
func (p *Preview) Run(ctx context.Context, server *preview.Server) {
	var running sync.WaitGroup
	running.Go(func() { server.Run(ctx, p.changes) })
	running.Go(func() { p.workspace.Watch(ctx, p.selection.Load, p.changed, p.notef) })
	running.Go(func() { p.refreshHistory(ctx) })
	running.Wait()
}

// A snapshotSite is a site with the snapshot that it shows.
type snapshotSite struct {
	*site.Site
	snapshot *workspace.Snapshot
}

// Load returns the site of a new snapshot, without findings.
func (p *Preview) Load(ctx context.Context) (preview.Site, error) {
	s, err := p.workspace.Snapshot(ctx)
	if err != nil {
		return nil, err
	}
	p.selection.Store(s.Corpus().Selection())
	p.scopeNotes.Do(func() {
		for _, note := range s.ScopeNotes() {
			p.notef("%s", note)
		}
	})
	options, err := siteOptions(s.Corpus().Config.Site, "")
	if err != nil {
		return nil, err
	}
	p.history.Load().addTo(&options)
	options.Drafts = true
	p.highlighter.Trim()
	options.Highlighter = &p.highlighter
	prepared, err := site.Prepare(s.Corpus(), s.FS(), options)
	if err != nil {
		return nil, err
	}
	return &snapshotSite{prepared, s}, nil
}

// Check adds the findings that aren't in the baseline to a result of [Preview.Load].
func (p *Preview) Check(ctx context.Context, loaded preview.Site) (preview.Site, error) {
	s := loaded.(*snapshotSite)
	found, err := s.snapshot.FindingsForPages(ctx)
	if err != nil {
		return nil, err
	}
	p.refreshHistory(ctx)
	runtime.GC() // free the previous snapshot now, while nobody waits for a page
	return &snapshotSite{s.WithFindings(found), s.snapshot}, nil
}

// refreshHistory reads the history again if HEAD has moved. That takes longer than a load, so it
// requests another load when it is done.
func (p *Preview) refreshHistory(ctx context.Context) {
	p.historyMu.Lock()
	defer p.historyMu.Unlock()
	head := ""
	if r, err := git.Open(ctx, p.workspace.Dir()); err == nil {
		head, _ = r.Commit(ctx, "HEAD")
	}
	if head == p.head {
		return
	}
	h := readHistory(ctx, p.workspace.Dir())
	if ctx.Err() != nil {
		return
	}
	p.head = head
	p.history.Store(&h)
	p.changed()
}

func (p *Preview) changed() {
	select {
	case p.changes <- struct{}{}:
	default: // a load is due already, and will see this change too
	}
}
