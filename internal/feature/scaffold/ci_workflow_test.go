package scaffold_test

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/goccy/go-yaml"

	"atelier/internal/base/git/gittest"
	"atelier/internal/feature/scaffold"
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

func TestJobCachesTheProgram(t *testing.T) {
	commit := strings.Repeat("1", 40)
	drafted, _ := scaffold.CI(fstest.MapFS{}, scaffold.CIOptions{Host: "github", Commit: commit})
	job := parseWorkflow(t, string(drafted.File.New)).Jobs["check"]
	find := func(action string) int {
		i := slices.IndexFunc(job.Steps, func(s step) bool { return strings.HasPrefix(s.Uses, "actions/"+action+"@") })
		if i < 0 {
			t.Fatalf("the job doesn't use %s", action)
		}
		return i
	}
	first, last := find("cache/restore"), find("cache/save")
	restore, save := job.Steps[first], job.Steps[last]

	// The action includes the path in its lookup. In host mode, runner.temp is different in each run.
	want := map[string]string{
		"key":  "atelier-${{ runner.os }}-${{ runner.arch }}-${{ env.ATELIER_COMMIT }}",
		"path": "~/.cache/atelier-job/${{ env.ATELIER_COMMIT }}",
	}
	if !maps.Equal(restore.With, want) || !maps.Equal(save.With, want) || job.Env["ATELIER_COMMIT"] != commit {
		t.Errorf("with %v, the job restores %v, and saves %v", job.Env, restore.With, save.With)
	}
	if find("checkout") < last {
		t.Error("the job has the files of a pull request before it saves the program")
	}
	for i, s := range job.Steps {
		condition := ""
		if i == first { // a pull request can poison the cache, so a push and a merge queue must build
			condition = "github.event_name == 'pull_request'"
		} else if first < i && i <= last {
			condition = "steps." + restore.ID + ".outputs.cache-hit != 'true'"
		}
		if s.If != condition {
			t.Errorf("the step %s%s has the condition %q, want %q", s.Name, s.Uses, s.If, condition)
		}
	}
}

func TestCorpusJobBuildsTheSameAtEachPath(t *testing.T) {
	job := parseWorkflow(t, readProjectFile(t, ".github/workflows/ci.yml")).Jobs["corpus"]
	if job.Env["GOWORK"] != "off" {
		t.Error("a go.work can change the program")
	}
	for _, s := range job.Steps {
		if s.Run != "" && !strings.HasPrefix(s.Run, "go run -trimpath ") {
			t.Errorf("the step %q compiles atelier again for each path", s.Name)
		}
	}
}

// swapAndChange records a change of a document before the swap, the swap, and then one change per argument. For each
// change, it prints its name and the output of the step in $STEP.
const swapAndChange = `
git init -q
mkdir .ci tools domains
cp "$PROJECT/.ci/needs-tests" .ci
cp "$PROJECT/tools/program-files" tools
touch domains/bundled.txt
commit() { git add -A && git -c user.name=A -c user.email=a@example.org commit -qm change; }
report() { echo "$1 $(bash -ec "$STEP" 2>/dev/null)"; }
next() { git update-ref refs/remotes/origin/main HEAD; }
commit
export GITHUB_BASE_REF=main GITHUB_OUTPUT=/dev/null
next; touch domains/ours.md; commit; report bundled
next; rm domains/bundled.txt; commit; report swap
for file; do
  next; mkdir -p "$(dirname "$file")"; touch "$file"; commit; report "$file"
done
git tag origin/main; report tag
GITHUB_BASE_REF=
BEFORE=$(git rev-parse HEAD); export BEFORE
touch domains/pushed.md; commit; report push
BEFORE=0000000000000000000000000000000000000000; report first-push`

func TestOnlyTheProgramStartsTestsAfterTheSwap(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil || runtime.GOOS != "linux" {
		t.Skip("needs Linux and git")
	}
	root, err := filepath.Abs(project)
	if err != nil {
		t.Fatal(err)
	}
	steps := parseWorkflow(t, readProjectFile(t, ".github/workflows/ci.yml")).Jobs["test"].Steps
	changes := steps[1]
	for _, s := range steps[2:] {
		if s.If != "steps."+changes.ID+".outputs.tests != 'false'" {
			t.Errorf("the step %s%s has the condition %q", s.Name, s.Uses, s.If)
		}
	}
	shell := exec.Command("bash", "-ec", swapAndChange, "changes",
		"domains/tools/a.md", "atelier.yaml", "docs/a.md", "go.work", "internal/a.go")
	shell.Dir = t.TempDir()
	shell.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + shell.Dir, gittest.NoSystemSettings, "PROJECT=" + root, "STEP=" + changes.Run}
	output, err := shell.CombinedOutput()
	const want = `bundled tests=true
swap tests=true
domains/tools/a.md tests=false
atelier.yaml tests=false
docs/a.md tests=true
go.work tests=true
internal/a.go tests=true
tag tests=true
push tests=false
first-push tests=true
`
	if err != nil || string(output) != want {
		t.Errorf("%v:\n%s", err, output)
	}
}
