// Package preview serves a site from memory. It renders pages on request, and reloads open
// pages. If the corpus can't be loaded, the server keeps running and shows the error.
package preview

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	_ "embed"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"mime"
	"net"
	"net/http"
	"net/netip"
	"path"
	"slices"
	"strings"
	"sync"
	"time"
)

//go:embed live.js
var liveScript []byte

//go:embed error.css
var errorStyle []byte

// A Site renders its pages one by one.
type Site interface {
	// Open opens a file that the site copies from the corpus. For other paths, ok is false.
	Open(path string) (file fs.File, ok bool, err error)
	// Render returns a generated file. If the site has no such file, ok is false.
	Render(path string) (content []byte, ok bool, err error)
	// Missing returns the 404 page. Its links work at any depth.
	Missing() (content []byte, err error)
}

// A Source builds the site from the current corpus.
type Source interface {
	// Load reads the corpus. The site may lack its findings; Check adds them.
	Load(context.Context) (Site, error)
	// Check returns the same site with its findings. The result is ignored if the context is canceled.
	Check(context.Context, Site) (Site, error)
}

// A Server serves one site. Create it with [New].
type Server struct {
	source Source
	hosts  map[string]bool
	start  string // distinguishes this server's states from those of earlier runs

	mu    sync.RWMutex
	state *state
}

// New returns a server that accepts requests for localhost, its own IP address, and the given host names. It
// rejects other names to prevent DNS rebinding. Pages are available after [Server.Run] has loaded the corpus.
func New(source Source, hosts ...string) *Server {
	s := &Server{source: source, hosts: map[string]bool{"localhost": true, "127.0.0.1": true, "::1": true}}
	for _, h := range hosts {
		if h != "" {
			s.hosts[strings.ToLower(h)] = true
		}
	}
	s.start = rand.Text()
	s.state = &state{next: make(chan struct{})}
	return s
}

// checkDelay delays the check after a load, so that open pages can reload first.
const checkDelay = 30 * time.Millisecond

// Run loads and then checks the corpus after each change, and notifies open pages after both steps. If a step
// fails, every page shows the error. A change cancels the running check.
func (s *Server) Run(ctx context.Context, changes <-chan struct{}) {
	var checks sync.WaitGroup
	defer checks.Wait()
	stop := func() {} // cancels the running check
	for {
		select {
		case <-ctx.Done():
			return
		case <-changes:
		}
		stop()
		site, err := s.source.Load(ctx)
		if ctx.Err() != nil {
			return
		}
		if loaded := s.publish(site, err); err == nil {
			checking, cancel := context.WithCancel(ctx)
			stop = cancel
			checks.Go(func() { s.check(checking, loaded) })
		}
	}
}

// check adds the findings to a loaded state, unless ctx is canceled first.
func (s *Server) check(ctx context.Context, loaded *state) {
	select {
	case <-ctx.Done():
		return
	case <-time.After(checkDelay):
	}
	site, err := s.source.Check(ctx, loaded.site)
	if ctx.Err() == nil {
		s.replace(loaded, site, err)
	}
}

// policy is the content security policy of the preview. It allows the connection for live reload.
const policy = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; font-src 'self'; " +
	"img-src 'self'; media-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

// missingPage is the 404 page. The preview always serves the site at /, regardless of its configured URL.
const missingPage = "404.html"

// The paths of the preview's own files. No page uses this prefix.
const (
	livePath   = "/-/live.js"
	stylePath  = "/-/error.css"
	eventsPath = "/-/events"
)

// ServeHTTP implements [http.Handler].
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !s.allowed(r) {
		const message = "This preview accepts only local host names. " +
			"To use another name, run atelier serve with --addr."
		http.Error(w, message, http.StatusForbidden)
		return
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "Only GET and HEAD requests are allowed.", http.StatusMethodNotAllowed)
		return
	}
	header := w.Header()
	header.Set("Content-Security-Policy", policy)
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Referrer-Policy", "no-referrer")
	// The search index is a script, which a page of any site could run.
	header.Set("Cross-Origin-Resource-Policy", "same-origin")
	header.Set("Cache-Control", "no-store")
	switch r.URL.Path {
	case eventsPath:
		s.events(w, r)
	case livePath:
		send(w, r, http.StatusOK, ".js", liveScript)
	case stylePath:
		send(w, r, http.StatusOK, ".css", errorStyle)
	default:
		s.page(w, r)
	}
}

// allowed reports whether the Host header is a known name or the IP address that received the request.
func (s *Server) allowed(r *http.Request) bool {
	host := r.Host
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.Trim(host, "[]"))
	if s.hosts[host] {
		return true
	}
	local, ok := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
	named, err := netip.ParseAddr(host)
	return ok && err == nil && local.AddrPort().Addr().Unmap() == named.Unmap()
}

// page serves a file of the site.
func (s *Server) page(w http.ResponseWriter, r *http.Request) {
	state := s.now()
	live := func(content []byte) []byte { return withLiveReload(content, s.token(state)) }
	switch {
	case state.problem != nil:
		page := errorPage("The corpus cannot be loaded", state.problem.Error(), reloadHint)
		send(w, r, http.StatusInternalServerError, ".html", live(page))
		return
	case state.site == nil:
		page := errorPage("The corpus is being loaded", "This takes a moment.", "The page will reload automatically.")
		send(w, r, http.StatusServiceUnavailable, ".html", live(page))
		return
	}
	site := state.site
	name := strings.TrimPrefix(path.Clean("/"+r.URL.Path), "/")
	if name == "" || strings.HasSuffix(r.URL.Path, "/") {
		name = path.Join(name, "index.html")
	}
	var content []byte
	file, ok, err := site.Open(name)
	if ok && err == nil {
		defer file.Close()
		if copied, seekable := file.(io.ReadSeeker); seekable {
			w.Header().Set("Content-Type", contentType(path.Ext(name)))
			http.ServeContent(w, r, name, time.Time{}, copied)
			return
		}
		err = errors.New("the file doesn't support seeking")
	}
	if !ok {
		content, ok, err = site.Render(name)
	}
	status := http.StatusOK
	if err == nil && (!ok || name == missingPage) {
		status = http.StatusNotFound
		content, err = site.Missing()
		name = missingPage
	}
	if err != nil {
		page := errorPage("The page cannot be rendered", err.Error(), reloadHint)
		send(w, r, http.StatusInternalServerError, ".html", live(page))
		return
	}
	if path.Ext(name) == ".html" {
		content = live(content)
	}
	send(w, r, status, path.Ext(name), content)
}

// withLiveReload adds the live reload script and the current state's token to a page.
func withLiveReload(content []byte, token string) []byte {
	tag := `<script src="` + livePath + `" data-seen="` + token + `" defer></script>`
	if i := bytes.LastIndex(content, []byte("</body>")); i >= 0 {
		return slices.Concat(content[:i], []byte(tag+"\n"), content[i:])
	}
	return append(bytes.Clone(content), tag...)
}

// reloadHint tells the reader of an error what to do.
const reloadHint = "Fix the file. The page will reload automatically."

// errorPage returns a page that shows an error.
func errorPage(title, text, then string) []byte {
	return fmt.Appendf(nil, `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>%s</title><link rel="stylesheet" href="%s"></head>
<body data-error><main><h1>%s</h1><pre>%s</pre><p>%s</p></main></body>
</html>
`, title, stylePath, title, html.EscapeString(text), then)
}

func contentType(extension string) string {
	switch extension {
	case ".html":
		return "text/html; charset=utf-8"
	case ".js":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".md", ".txt":
		return "text/plain; charset=utf-8"
	case ".json":
		return "application/json"
	}
	return cmp.Or(mime.TypeByExtension(extension), "application/octet-stream")
}

func send(w http.ResponseWriter, r *http.Request, status int, extension string, content []byte) {
	w.Header().Set("Content-Type", contentType(extension))
	w.Header().Set("Content-Length", fmt.Sprint(len(content)))
	w.WriteHeader(status)
	if r.Method == http.MethodGet {
		_, _ = w.Write(content) // the client may have disconnected
	}
}

// NewHTTPServer returns an HTTP server with timeouts. It has no write timeout, because the event stream stays open.
func NewHTTPServer(h http.Handler) *http.Server {
	return &http.Server{Handler: h, ReadHeaderTimeout: 5 * time.Second, IdleTimeout: 2 * time.Minute}
}
