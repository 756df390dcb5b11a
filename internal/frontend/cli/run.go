// Package cli is the command line of atelier.
//
// Each command has a file with its options, a constructor that defines its help and flags, and a run
// function. A run function gets a snapshot from the workspace, calls a feature, and prints the result.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/mattn/go-isatty"

	"atelier/internal/base/config"
	"atelier/internal/base/term"
)

// The exit codes of every command.
const (
	exitOK          = 0
	exitFindings    = 1
	exitFailure     = 2
	exitInterrupted = 130
)

// gcPercent is the default for GOGC. Most of the heap is the corpus, which stays until the end, so
// collecting half as often as Go's default saves time and costs little memory.
const gcPercent = 200

// Main runs the command line of this process and returns its exit code.
func Main() int {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	return interruptible(&environment{
		args: os.Args[1:], stdin: os.Stdin, stdout: os.Stdout, stderr: os.Stderr, getenv: os.Getenv,
		stdoutTTY: isTerminal(os.Stdout), stderrTTY: isTerminal(os.Stderr),
	})
}

// interruptible runs one command line, which Ctrl-C and SIGTERM end.
func interruptible(env *environment) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// Files are replaced whole or not at all, so a run that does not heed the
	// interruption within a second can be ended anywhere.
	ended := make(chan struct{})
	defer close(ended)
	forget := context.AfterFunc(ctx, func() {
		stop()
		select {
		case <-ended: // with an exit code of its own
		case <-time.After(time.Second):
			os.Exit(exitInterrupted)
		}
	})
	defer forget()
	return run(ctx, env)
}

func isTerminal(f *os.File) bool {
	return isatty.IsTerminal(f.Fd()) || isatty.IsCygwinTerminal(f.Fd())
}

// environment has the arguments, streams, and variables of a process, so that tests can replace them.
type environment struct {
	args                 []string
	stdin                io.Reader
	stdout, stderr       io.Writer
	getenv               func(string) string
	stdoutTTY, stderrTTY bool
	// out and err are the sanitizing streams that [run] puts around stdout and stderr.
	out, err *term.Stream
}

// run executes one command line and returns its exit code.
func run(ctx context.Context, env *environment) int {
	safe := *env
	runner := env.getenv("GITHUB_ACTIONS") != ""
	safe.out = &term.Stream{Out: env.stdout, TTY: env.stdoutTTY, GitHubRunner: runner}
	safe.err = &term.Stream{Out: env.stderr, TTY: env.stderrTTY, GitHubRunner: runner, ShowsProgress: true}
	safe.stdout = safe.out
	safe.stderr = safe.err
	env = &safe
	command := newRoot(env)
	command.SetArgs(env.args)
	command.SetIn(env.stdin)
	command.SetErr(env.stderr)
	err := command.ExecuteContext(ctx)
	var status *exitStatus
	var place *config.Error
	switch {
	case err == nil:
		return exitOK
	case ctx.Err() != nil:
		env.err.Message("atelier: interrupted")
		return exitInterrupted
	case errors.Is(err, syscall.EPIPE):
		return exitOK
	case errors.As(err, &status):
		if status.message != "" {
			env.err.Message("atelier: " + status.message)
		}
		return status.code
	case errors.As(err, &place):
		env.err.Message(err.Error()) // one line per mistake, each starting with its place
		return exitFailure
	}
	env.err.Message("atelier: " + err.Error())
	return exitFailure
}

// exitStatus ends a command with a code that isn't a failure of the tool.
type exitStatus struct {
	code    int
	message string
}

func (e *exitStatus) Error() string { return fmt.Sprintf("exit status %d %s", e.code, e.message) }

// failWithFindings ends a command with exit code 1 and a message, which may be empty.
func failWithFindings(format string, args ...any) error {
	return &exitStatus{exitFindings, fmt.Sprintf(format, args...)}
}
