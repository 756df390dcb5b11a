package cli

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// The corpus has this address between two words that appear nowhere else.
const (
	plantedAddress = "a.org/Kim" // without the scheme, which some outputs escape
	plantedWords   = "Quince <https://" + plantedAddress + "> Quartz"
)

// repeatedWords matches the planted words in an output. Search terms and ids don't match, because they are in lowercase.
var repeatedWords = regexp.MustCompile(`(?s)Quince.*?(Quartz|Quince|…|$)`)

// TestOutputsKeepAddresses fails if a command or a file of the site repeats a sentence without its address.
func TestOutputsKeepAddresses(t *testing.T) {
	dir := corpusWithAddresses(t)
	for _, line := range []string{
		"model", "phase status", "phase status --format json",
		"diff HEAD", "diff HEAD --format markdown", "diff HEAD --format json",
		"matrix --dry-run", "review update --dry-run", "agents sync --dry-run",
		"review export", "review export --domain jars", "review export --domain go",
		"review export --format github", "review export --format csv", "review export --format json",
		"explain C1", "explain jars", "explain lids/P1", "explain jars/P1", "explain jars/P2", "explain jars/P3",
		"explain jars/P8", "explain jars/P9", "explain D-001", "explain jars-cheap-lid",
		"explain domains/jars/filling.md", "explain open jar",
	} {
		code, text := atelier(dir, line)
		if code != 0 || !strings.Contains(text, plantedAddress) {
			t.Errorf("%s: want the exit code 0 and an address, got %d:\n%s", line, code, text)
		}
		wantAddresses(t, line, text)
	}

	output(t, "-C", dir, "build")
	site := readFolder(t, filepath.Join(dir, "_site"))
	if !strings.Contains(site["llms.txt"], plantedAddress) {
		t.Error("llms.txt has no address")
	}
	for name, text := range site {
		wantAddresses(t, name, text)
	}
}

// wantAddresses reports each place where an output has the planted words without the address, unless it shows that it
// shortened the text.
func wantAddresses(t *testing.T, name, text string) {
	t.Helper()
	for _, at := range repeatedWords.FindAllStringIndex(text, -1) {
		words := text[at[0]:at[1]]
		if !strings.Contains(words, plantedAddress) && !strings.HasSuffix(words, "…") {
			t.Errorf("%s lacks an address: %.120q", name, text[max(0, at[0]-40):at[1]])
		}
	}
}

// corpusWithAddresses returns a git repository in which the planted words are an uncommitted change.
func corpusWithAddresses(t *testing.T) string {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	archive, err := txtar.ParseFile("testdata/addresses.txtar")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	plant := func(words string) {
		for _, file := range archive.Files {
			put(t, filepath.Join(dir, file.Name), strings.ReplaceAll(string(file.Data), "%", words))
		}
	}
	plant("us")
	runGit(t, dir, "init")
	runGit(t, dir, "add", ".")
	runGit(t, dir, "-c", "user.name=Kim", "-c", "user.email=kim@example.org", "commit", "-m", "Start")
	plant(plantedWords)
	return dir
}
