package cli

import (
	"io/fs"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// workflows returns the text of our workflows, the recipes, and the templates of the generated jobs, by path.
func workflows(t *testing.T) map[string]string {
	texts := map[string]string{}
	for _, folder := range []string{".github/workflows", "docs/recipes", "internal/feature/scaffold/templates/ci"} {
		found, err := fs.Glob(os.DirFS("../../.."), folder+"/*.yml")
		if err != nil || len(found) == 0 {
			t.Fatalf("%s has no workflows: %v", folder, err)
		}
		for _, name := range found {
			texts[name] = repositoryText(t, name)
		}
	}
	return texts
}

// TestGoSeries checks that each job uses the newest patch release of the series in go.mod.
func TestGoSeries(t *testing.T) {
	series := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(repositoryText(t, "go.mod"))[1]
	setup := regexp.MustCompile(`go-version: "` + regexp.QuoteMeta(series) + `".*\n +check-latest: true\n`)
	image := regexp.MustCompile(`golang:` + regexp.QuoteMeta(series) + `[\s-]`)
	for name, text := range workflows(t) {
		setups := len(setup.FindAllString(text, -1))
		if strings.Count(text, "actions/setup-go@") != setups || strings.Count(text, "go-version") != setups {
			t.Errorf("%s: give each setup-go the go-version %q, and check-latest", name, series)
		}
		if strings.Count(text, "golang:") != len(image.FindAllString(text, -1)) {
			t.Errorf("%s: use the image golang:%s", name, series)
		}
	}
}

// TestActionsUseNode24 looks for the versions that need Node 20, which GitHub has removed.
func TestActionsUseNode24(t *testing.T) {
	firstWithNode24 := map[string]int{
		"checkout": 5, "cache": 5, "setup-go": 6, "upload-pages-artifact": 5, "deploy-pages": 5,
	}
	action := regexp.MustCompile(`uses: actions/([\w-]+)\S* # v(\d+)`)
	for name, text := range workflows(t) {
		for _, match := range action.FindAllStringSubmatch(text, -1) {
			if major, _ := strconv.Atoi(match[2]); major < firstWithNode24[match[1]] {
				t.Errorf("%s: %s needs Node 20", name, match[0])
			}
		}
	}
}

// TestWorkflows checks that the workflows and recipes are safe for forks: they use fixed
// versions, and no script contains a text that a pull request can choose.
func TestWorkflows(t *testing.T) {
	pinned := regexp.MustCompile(`uses: \S+@[0-9a-f]{40} # v`)
	for name, text := range workflows(t) {
		for line := range strings.Lines(text) {
			if (strings.Contains(line, "uses:") && !pinned.MatchString(line)) || strings.Contains(line, "pull_request_target") {
				t.Errorf("%s: %s", name, line)
			}
		}
		if strings.HasPrefix(text, "      ") { // a recipe continues the steps of a job
			text = "jobs:\n  check:\n    steps:\n" + text
		}
		var workflow any
		if err := yaml.Unmarshal([]byte(text), &workflow); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		scripts := scriptsOf(workflow)
		if len(scripts) == 0 && strings.Contains(text, " run:") {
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
