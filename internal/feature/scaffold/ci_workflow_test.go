package scaffold_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// project is the root of this repository.
const project = "../../../"

// A workflow is a CI file for GitHub or Gitea.
type workflow struct {
	On struct {
		PullRequest map[string][]string `yaml:"pull_request"`
	}
	Jobs map[string]struct {
		If, Needs string
		Env       map[string]string
		Steps     []step
	}
}

type step struct {
	ID, Name, If, Uses, Run string
	With                    map[string]string
}

func parseWorkflow(t *testing.T, text string) workflow {
	t.Helper()
	var w workflow
	if err := yaml.Unmarshal([]byte(text), &w); err != nil {
		t.Fatal(err)
	}
	return w
}

func readProjectFile(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(project + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// The verdict depends on the base, and a host counts a skipped job as passed.
func TestRequiredJobRunsForEachEdit(t *testing.T) {
	for _, test := range []struct{ name, job, text string }{
		{"build", "check", string(draftJob(t, "github", "").File.New)},
		{"download", "check", string(draftJob(t, "gitea", "https://example.org/v1").File.New)},
		{"ci.yml", "corpus", readProjectFile(t, ".github/workflows/ci.yml")},
	} {
		w := parseWorkflow(t, test.text)
		filters := w.On.PullRequest
		if len(filters) != 1 || !slices.Equal(filters["types"], []string{"opened", "synchronize", "reopened", "edited"}) {
			t.Errorf("%s: pull requests have the filters %v", test.name, filters)
		}
		job := w.Jobs[test.job]
		check := slices.IndexFunc(job.Steps, func(s step) bool { return strings.Contains(s.Run, "atelier check") })
		if check < 0 || job.If+job.Needs+job.Steps[check].If != "" {
			t.Errorf("%s: the check is missing, or can be skipped: %+v", test.name, job)
		}
	}
}

func TestRecipeCommentsOnlyOnANewPullRequest(t *testing.T) {
	w := parseWorkflow(t, string(draftJob(t, "github", "").File.New)+readProjectFile(t, "docs/recipes/comment.yml"))
	steps := w.Jobs["check"].Steps
	export, post := steps[len(steps)-2], steps[len(steps)-1]
	if !strings.Contains(export.If, "&& github.event.action == 'opened' &&") ||
		!strings.HasSuffix(post.If, "&& steps."+export.ID+".outcome == 'success'") {
		t.Errorf("an edit can post the checklist again:\n%s\n%s", export.If, post.If)
	}
}
