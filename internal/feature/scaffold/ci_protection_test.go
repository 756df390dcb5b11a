package scaffold_test

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// printedPatterns returns the value for Gitea's "Protected file patterns" in a message.
func printedPatterns(t *testing.T, message string) string {
	t.Helper()
	match := regexp.MustCompile(`"Protected file patterns" to:\n +(\S+)`).FindStringSubmatch(message)
	if match == nil {
		t.Fatalf("the patterns are missing from:\n%s", message)
	}
	return match[1]
}

func TestSwapProtectsEachPackageOfTheProgram(t *testing.T) {
	patterns := strings.Split(printedPatterns(t, readProjectFile(t, "tools/swap-corpus")), ";")
	const ownFolders = "{{with .Module}}{{if .Main}}{{slice $.Dir (len .Dir)}}/{{end}}{{end}}"
	output, err := exec.Command("go", "list", "-deps", "-f", ownFolders, project+"cmd/atelier").Output()
	folders := strings.Fields(strings.ReplaceAll(string(output), `\`, "/"))
	if err != nil || !slices.Contains(folders, "/cmd/atelier/") {
		t.Fatalf("go list: %v: %s", err, output)
	}
	for _, folder := range folders {
		if !slices.Contains(patterns, strings.Split(folder, "/")[1]+"/**") {
			t.Errorf("a pull request can change the package %s; add its folder to the patterns in tools/swap-corpus", folder)
		}
	}
	// Go also builds from go.work, and from a symbolic link named vendor.
	forJob := printedPatterns(t, strings.Join(draftJob(t, "gitea", "").Next, "\n"))
	for _, pattern := range append(strings.Split(forJob, ";"), "go.*", "vendor", "vendor/**") {
		if !slices.Contains(patterns, pattern) {
			t.Errorf("tools/swap-corpus lacks the pattern %s", pattern)
		}
	}
}

func TestManualHasThePrintedPatterns(t *testing.T) {
	forJob := printedPatterns(t, strings.Join(draftJob(t, "gitea", "").Next, "\n"))
	if !strings.Contains(readProjectFile(t, "docs/protection.md"), "\n    "+forJob+"\n") {
		t.Errorf("docs/protection.md lacks %s", forJob)
	}
	forSwap := printedPatterns(t, readProjectFile(t, "tools/swap-corpus"))
	lines := []string{forSwap}
	for pattern := range strings.SplitSeq(forSwap, ";") {
		if pattern != `"**` && pattern != "vendor/**" { // in CODEOWNERS, /vendor also matches a folder
			lines = append(lines, "/"+strings.TrimSuffix(pattern, "**")+" @OWNER")
		}
	}
	page := readProjectFile(t, "docs/protection.md")
	for _, line := range lines {
		if !strings.Contains(page, "\n    "+line+"\n") {
			t.Errorf("docs/protection.md lacks %s", line)
		}
	}
}
