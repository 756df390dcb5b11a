package lsp

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"sync"

	"go.lsp.dev/protocol"
	"go.lsp.dev/uri"

	"atelier/internal/base/safefs"
	"atelier/internal/base/xslices"
	"atelier/internal/workspace"
)

// A root is a corpus in which the editor has used a file.
type root struct {
	dir       string // absolute, and spelled as the editor does
	workspace *workspace.Workspace
	monitor   *workspace.Monitor

	// mu guards the fields below. The message loop is the only writer of buffers and edits, so it
	// reads them without the lock.
	mu        sync.Mutex
	buffers   map[string]buffer // by path
	edits     int               // how often a buffer has changed
	published map[string]*protocol.PublishDiagnosticsParams
	failing   bool // the user has been told that the check can't run
}

// A buffer is a file that is open in the editor.
type buffer struct {
	uri     uri.URI
	version int32
}

// locate returns the root of a file, and the path from there. The root is nil if the file has none.
func (s *server) locate(ctx context.Context, address uri.URI) (*root, string) {
	file := filePath(address)
	if file == "" {
		return nil, ""
	}
	for _, r := range s.roots { // an open file keeps its root
		if name, _ := pathIn(r.dir, file); r.buffers[name].uri != "" {
			return r, name
		}
	}
	dir := s.rootFolder(file)
	name, inside := pathIn(dir, file)
	if !inside {
		return nil, ""
	}
	return s.openRoot(ctx, dir), name
}

// rootFolder returns the root for a file, or "". Outside of corpora and repositories, it is the
// editor's project folder. The file's own folder could be the whole home folder.
func (s *server) rootFolder(file string) string {
	if dir := cmp.Or(s.options.Dir, workspace.RootOf(filepath.Dir(file))); dir != "" {
		resolved := safefs.RealPath(dir)
		isSameFolder := func(above string) bool { return safefs.RealPath(above) == resolved }
		return cmp.Or(safefs.FindUp(file, isSameFolder), resolved)
	}
	for _, dir := range s.projectFolders() {
		if _, inside := pathIn(dir, file); inside {
			return dir
		}
	}
	return ""
}

func (s *server) projectFolders() []string {
	folders, _ := s.client.WorkspaceFolders.Get()
	return xslices.Map(folders, func(f protocol.WorkspaceFolder) string { return filePath(f.URI) })
}

// openRoot returns the root in a folder, and starts to check it on first use. It returns nil on failure.
func (s *server) openRoot(ctx context.Context, dir string) *root {
	if r := s.roots[dir]; r != nil {
		return r
	}
	options := s.options
	options.Dir = dir
	w, err := workspace.Open(options)
	if err != nil {
		s.log(ctx, err.Error())
		return nil
	}
	r := &root{
		dir: dir, workspace: w, monitor: workspace.NewMonitor(w),
		buffers: map[string]buffer{}, published: map[string]*protocol.PublishDiagnosticsParams{},
	}
	s.roots[dir] = r
	s.running.Go(func() {
		r.monitor.Run(ctx, func(ctx context.Context, report workspace.Report) { s.publish(ctx, r, report) })
	})
	return r
}

func (s *server) closeRoots() {
	s.running.Wait()
	for _, r := range s.roots {
		r.workspace.Close()
	}
}

func (s *server) didOpen(ctx context.Context, p *protocol.DidOpenTextDocumentParams) (any, error) {
	s.setBuffer(ctx, buffer{p.TextDocument.URI, p.TextDocument.Version}, p.TextDocument.Text)
	return nil, nil
}

func (s *server) didChange(ctx context.Context, p *protocol.DidChangeTextDocumentParams) (any, error) {
	for _, change := range p.ContentChanges {
		whole, ok := change.(*protocol.TextDocumentContentChangeWholeDocument)
		if !ok {
			return nil, errors.New("the change has a range; send the whole text")
		}
		s.setBuffer(ctx, buffer{p.TextDocument.URI, p.TextDocument.Version}, whole.Text)
	}
	return nil, nil
}

func (s *server) setBuffer(ctx context.Context, b buffer, text string) {
	if r, name := s.locate(ctx, b.uri); r != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.buffers[name] = b
		r.edits++
		r.monitor.Edit(name, []byte(text))
	}
}

func (s *server) didClose(ctx context.Context, p *protocol.DidCloseTextDocumentParams) (any, error) {
	if r, name := s.locate(ctx, p.TextDocument.URI); r != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.buffers, name)
		r.edits++
		r.monitor.Revert(name)
	}
	return nil, nil
}
