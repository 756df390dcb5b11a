package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"atelier/internal/base/git/gittest"
	"atelier/internal/corpus/corpustest"
)

// TestNeovim edits a corpus with CRLF line endings in a headless Neovim, with the setup from the docs.
func TestNeovim(t *testing.T) {
	if _, err := exec.LookPath("nvim"); err != nil && os.Getenv("ATELIER_REQUIRE_ALL") == "" {
		t.Skip("Neovim isn't installed")
	}
	archive, err := txtar.ParseFile("../lsp/testdata/corpus.txtar")
	if err != nil {
		t.Fatal(err)
	}
	read := func(name string) string {
		content, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	setups := regexp.MustCompile("(?s)```lua\n(.*?)```").FindAllStringSubmatch(read("../../../docs/editors.md"), 2)
	home, files := t.TempDir(), map[string]string{
		"init.lua":    "if vim.lsp.config then\n" + setups[0][1] + "else\n" + setups[1][1] + "end\n",
		"session.lua": read("testdata/neovim.lua"),
	}
	for _, f := range archive.Files {
		files["corpus/"+f.Name] = strings.ReplaceAll(string(f.Data), "\n", "\r\n")
	}
	if err := os.CopyFS(home, corpustest.FS(files)); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"nvim", "--headless", "-n", "-i", "NONE", "-u", "../init.lua", "-c", "luafile ../session.lua", "-c", "cquit"},
		{"atelier", "check"},
	} {
		command := exec.CommandContext(t.Context(), args[0], args[1:]...)
		command.Dir, command.Env = filepath.Join(home, "corpus"), []string{"HOME=" + home, gittest.NoSystemSettings, "PATH=" + os.Getenv("PATH")}
		if output, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", args[0], err, output)
		}
	}
	const want = "\r\n😀 中文 See [waits](../net/first-principles.md). Apply net P1 (Waits Have a Deadline).\r\n"
	if got := read(filepath.Join(home, "corpus/domains/jobs/workers.md")); !strings.Contains(got, want) {
		t.Errorf("the saved file is %q, want it to contain %q", got, want)
	}
}
