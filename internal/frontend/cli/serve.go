package cli

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"atelier/internal/frontend/publish"
	"atelier/internal/workspace"
	"atelier/site/preview"
)

type serveOptions struct {
	*app
	addr string
	open bool
}

func newServe(a *app) *cobra.Command {
	o := &serveOptions{app: a}
	c := &cobra.Command{
		Use:   "serve",
		Short: "Preview the site while you write",
		Long: `Open pages reload when you save a file, and show the findings of "atelier
check". By default, the server accepts requests from this machine only. To
change that, use --addr.`,
		Example:     "  atelier serve\n  atelier serve --addr 127.0.0.1:9000 --open",
		Args:        cobra.NoArgs,
		Annotations: map[string]string{exitZero: "done: stopped with Ctrl-C or SIGTERM"},
		RunE:        runE(o.run),
	}
	c.Flags().StringVar(&o.addr, "addr", "127.0.0.1:8000", "`ADDRESS` and port of the server")
	c.Flags().BoolVar(&o.open, "open", false, "open the site in your browser")
	return c
}

func (o *serveOptions) run(ctx context.Context, _ []string) error {
	host, _, err := net.SplitHostPort(o.addr)
	if err != nil {
		return fmt.Errorf("--addr takes HOST:PORT, such as 127.0.0.1:9000: %w", err)
	}
	dir := o.root
	if dir != "" { // the current folder may be deleted and created again
		dir, err = filepath.Abs(dir)
		if err != nil {
			return err
		}
	}
	w, err := o.openWorkspace(workspace.Options{Dir: dir})
	if err != nil {
		return err
	}
	defer w.Close()
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", o.addr)
	if ctx.Err() != nil {
		return nil // interrupted
	}
	if err != nil {
		return fmt.Errorf("cannot listen on %s: %w; "+
			"choose another address with --addr, such as 127.0.0.1:0 for any free port", o.addr, err)
	}
	names, url := allowedHosts(host, listener.Addr().(*net.TCPAddr))
	o.note("serving %s at %s (press Ctrl-C to stop)", w.Dir(), url)
	if !listener.Addr().(*net.TCPAddr).IP.IsLoopback() {
		o.note("other machines can read it too")
	}

	ctx, cancel := context.WithCancel(ctx)
	source := publish.NewPreview(w, o.note)
	server := preview.New(source, names...)
	var running sync.WaitGroup
	defer waitBriefly(&running)
	defer cancel()
	running.Go(func() { source.Run(ctx, server) })
	if o.open {
		go o.openBrowser(ctx, url)
	}
	httpServer := preview.NewHTTPServer(server)
	httpServer.BaseContext = func(net.Listener) context.Context { return ctx }
	context.AfterFunc(ctx, func() {
		stop, done := context.WithTimeout(context.Background(), time.Second)
		defer done()
		_ = httpServer.Shutdown(stop)
	})
	if err := httpServer.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// waitBriefly gives the server's goroutines a moment to end. It's safe not to wait for a
// long check, because none of them writes files.
func waitBriefly(running *sync.WaitGroup) {
	done := make(chan struct{})
	go func() {
		running.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(300 * time.Millisecond):
	}
}

// allowedHosts returns the host names that the server accepts in addition to localhost, and
// the URL to show to the user.
func allowedHosts(host string, at *net.TCPAddr) (names []string, url string) {
	if at.IP.IsUnspecified() {
		host = "localhost"
		if name, err := os.Hostname(); err == nil {
			names = append(names, name)
		}
	}
	if host == "" {
		host = at.IP.String()
	}
	return append(names, host), "http://" + net.JoinHostPort(host, fmt.Sprint(at.Port)) + "/"
}

// openBrowser opens a URL in the default browser, which stays open when the server ends.
func (o *serveOptions) openBrowser(ctx context.Context, url string) {
	command := map[string][]string{
		"darwin":  {"open"},
		"windows": {"rundll32", "url.dll,FileProtocolHandler"},
	}[runtime.GOOS]
	if command == nil {
		command = []string{"xdg-open"}
	}
	err := exec.CommandContext(context.WithoutCancel(ctx), command[0], append(command[1:], url)...).Run()
	if err == nil || ctx.Err() != nil {
		return
	}
	if !errors.Is(err, exec.ErrNotFound) {
		err = fmt.Errorf("%s: %w", command[0], err)
	}
	o.note("cannot open a browser: %v; open %s yourself", err, url)
}
