package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// TestWorkflows checks that the workflows and recipes are safe for forks: they use fixed
// versions, and no script contains a text that a pull request can choose.
func TestWorkflows(t *testing.T) {
	var files []string
	for _, folder := range []string{".github/workflows", "docs/recipes", "internal/feature/scaffold/templates/ci"} {
		found, err := filepath.Glob("../../../" + folder + "/*.yml")
		if err != nil || len(found) == 0 {
			t.Fatalf("%s has no workflows: %v", folder, err)
		}
		files = append(files, found...)
	}
	pinned := regexp.MustCompile(`uses: \S+@[0-9a-f]{40} # v`)
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if (strings.Contains(line, "uses:") && !pinned.MatchString(line)) || strings.Contains(line, "pull_request_target") {
				t.Errorf("%s: %s", name, line)
			}
		}
		if strings.HasPrefix(string(text), "      ") { // a recipe continues the steps of a job
			text = append([]byte("jobs:\n  check:\n    steps:\n"), text...)
		}
		var workflow any
		if err := yaml.Unmarshal(text, &workflow); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		scripts := scriptsOf(workflow)
		if len(scripts) == 0 && strings.Contains(string(text), " run:") {
			t.Errorf("%s has no script", name)
		}
		for _, script := range scripts {
			if strings.Contains(script, "${{") {
				t.Errorf("%s: pass the expression in a variable:\n%s", name, script)
			}
		}
	}
}

// scriptsOf returns the scripts in a workflow.
func scriptsOf(value any) []string {
	var out []string
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			out = append(out, scriptsOf(item)...)
		}
	case map[string]any:
		for key, item := range value {
			if script, ok := item.(string); ok && (key == "run" || key == "script") {
				out = append(out, script)
			}
			out = append(out, scriptsOf(item)...)
		}
	}
	return out
}
