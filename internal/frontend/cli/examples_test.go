package cli

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/spf13/cobra"

	"atelier/internal/parse"
)

// commandLine matches a command of atelier in a line of a shell, without what
// follows a pipe or a comment.
var (
	commandLine = regexp.MustCompile(`(?m)(?:^|[ (])(?:go run \./cmd/)?atelier ([a-z](?:\b#|[^|#&)\n])*)`)
	shellWord   = regexp.MustCompile(`"[^"]*"|\S+`)
)

// TestExamples runs the commands in the code blocks of the documentation, which includes the
// help. TestDocs runs the blocks that show their output.
func TestExamples(t *testing.T) {
	pages, err := filepath.Glob("../../../docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile(`^\s*(git .*\| |claude .* -- |source <\()?atelier [a-z][^[]*$`)
	lines := map[string]bool{}
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, fence := range parse.Bytes(page, text).Fences {
			for line := range strings.Lines(fence.Text) {
				// In the help, examples are indented. In a session, such a line is output.
				if example.MatchString(line) && fence.Language != "console" && (fence.Language != "text" || line[0] == ' ') {
					command, _, _ := strings.Cut(line, " #")
					lines[strings.TrimSpace(command)] = true
				}
			}
		}
	}
	if len(lines) < 50 {
		t.Errorf("found only %d commands", len(lines))
	}
	repository := exampleRepository(t)
	for line := range lines {
		t.Run(line, func(t *testing.T) { runExample(t, repository, line) })
	}
}

// runExample runs a command line in a copy of a repository.
func runExample(t *testing.T, repository, line string) {
	args := shellWord.FindAllString(commandLine.FindStringSubmatch(line)[1], -1)
	for i := range args {
		args[i] = strings.Trim(args[i], `"`)
		if i > 0 && args[i-1] == "-C" && args[0] != "adopt" {
			args[i] = "." // the example names another corpus
		}
	}
	dir := t.TempDir()
	t.Chdir(dir)
	if line != "atelier init" {
		if err := os.CopyFS(dir, os.DirFS(repository)); err != nil {
			t.Fatal(err)
		}
	}
	switch {
	case args[0] == "serve" || args[0] == "lsp":
		args = append(args, "--help") // servers have their own tests, so only the flags are checked
	case strings.Contains(line, "baseline prune"):
		output(t, "baseline", "write")
	case args[0] == "rename" || args[0] == "retire" || strings.Contains(line, "new principle"):
		output(t, "new", "domain", "errors", "One", "Two", "Three", "Four", "Five", "Six", "Seven")
		reader := docReader{t, dir, dir}
		reader.write("MANIFEST.md", "# Manifest\n")
		reader.write("domains/errors/retries.md", "# Retries\n\n## Hedged Requests\n\n| Violation | Principle | Id |\n|-|-|-|\n| Two layers retry | P7 | stacked-retries |\n")
	case strings.Contains(line, "new document"):
		output(t, "new", "domain", "payments", "One", "Two")
	}
	var stdin, out bytes.Buffer
	if before, _, piped := strings.Cut(line, "| atelier"); piped {
		shell := exec.Command("sh", "-c", before)
		shell.Stdout = &stdin
		if err := shell.Run(); err != nil {
			t.Fatal(err)
		}
	}
	code := run(t.Context(), &environment{args: args, stdin: &stdin, stdout: &out, stderr: &out, getenv: func(string) string { return "" }})
	// The repository has no generated files, so --check finds them outdated.
	if code != exitOK && (code != exitFindings || !strings.Contains(line, "--check")) {
		t.Errorf("exit code %d:\n%s", code, &out)
	}
	if strings.HasPrefix(line, "atelier review export") {
		output(t, args...) // its output must not be in the way of a second run
	}
}

// exampleRepository creates a git repository with the files and ids that the examples use.
func exampleRepository(t *testing.T) string {
	for _, program := range []string{"sh", "git"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs " + program)
		}
	}
	archive, err := txtar.ParseFile("testdata/examples.txtar")
	if err != nil {
		t.Fatal(err)
	}
	reader := docReader{t, t.TempDir(), t.TempDir()}
	for _, file := range archive.Files {
		reader.write(file.Name, string(file.Data))
	}
	reader.run(string(archive.Comment))
	return reader.dir
}

// allCommands lists a command and every command below it.
func allCommands(c *cobra.Command) []*cobra.Command {
	out := []*cobra.Command{c}
	for _, sub := range c.Commands() {
		out = append(out, allCommands(sub)...)
	}
	return out
}
