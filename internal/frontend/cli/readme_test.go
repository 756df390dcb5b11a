package cli

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
)

// TestReadme runs the README's examples in a fresh clone, and compares their output with the page.
func TestReadme(t *testing.T) {
	for _, program := range []string{"sh", "git"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs " + program)
		}
	}
	readme := repositoryText(t, "README.md")
	if !docStep.MatchString(readme) {
		t.Fatal("the README has no examples")
	}
	home := t.TempDir()
	reader := &docReader{t, home, filepath.Join(home, "atelier")}
	copyRepository(t, reader)
	reader.run("$ git init -q && git add .")
	reader.follow(readme)
}

// copyRepository writes the files of this repository into the reader's folder, without history and build output.
func copyRepository(t *testing.T, reader *docReader) {
	err := fs.WalkDir(os.DirFS("../../.."), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		skipped := slices.Contains([]string{".git", "_site", "node_modules"}, entry.Name())
		if skipped && entry.IsDir() {
			return fs.SkipDir
		}
		if !skipped && entry.Type().IsRegular() {
			reader.write(name, repositoryText(t, name))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func repositoryText(t *testing.T, name string) string {
	text, err := os.ReadFile("../../../" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestReadmeCounts compares the README's numbers, and the manual's list of domains, with the corpus.
func TestReadmeCounts(t *testing.T) {
	readme := repositoryText(t, "README.md")
	c, err := corpus.Load(context.Background(), os.DirFS("../../.."), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	principles, subjects := 0, 0
	for _, d := range c.Domains {
		if len(d.Principles) > 0 {
			principles += len(d.Principles)
			subjects++
			if !strings.Contains(repositoryText(t, "docs/bundled-corpus.md"), "["+d.Name+"](") {
				t.Errorf("docs/bundled-corpus.md doesn't list %s", d.Name)
			}
		}
	}
	const named = 4 // APIs, databases, messaging, security
	if want := fmt.Sprintf("%d ready-to-use principles for APIs, databases, messaging, security, and %d other subjects", principles, subjects-named); !strings.Contains(readme, want) {
		t.Errorf("the README doesn't say %q", want)
	}
}

// TestSetupCommands checks that the README starts with the commands to build and to test, and that
// CI runs the same test command.
func TestSetupCommands(t *testing.T) {
	for name, pattern := range map[string]string{
		"README.md": `\A(.*\n){0,18}    go run \./cmd/atelier build( +#.*)?\n    go test \./\.\.\.( +#.*)?\n`,
		".ci/run":   `(?m)^ *go test \./\.\.\.$`,
	} {
		if !regexp.MustCompile(pattern).MatchString(repositoryText(t, name)) {
			t.Errorf("%s doesn't match %s", name, pattern)
		}
	}
}
