package giteatest

import (
	"bytes"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
)

// A job runs the commands of a workflow, with the variables of Gitea's runner and an empty home folder. It ignores
// actions, so it has no cache. It also ignores all conditions except those that only name an output.
type job struct {
	workflow        string
	repository, ref string
	// base is the target branch of a pull request, or "".
	base string
	// expressions has the value of each expression in the workflow.
	expressions map[string]string
	// skip has the names of the steps to leave out.
	skip []string
}

var (
	expression      = regexp.MustCompile(`\$\{\{ (\S+) \}\}`)
	outputCondition = regexp.MustCompile(`^steps\.\w+\.outputs\.(\w+)$`)
)

// runJob returns the log of a job, and the error of the step that failed.
func (s *server) runJob(t *testing.T, j job) (string, error) {
	var workflow struct {
		Jobs map[string]struct {
			Env   map[string]string
			Steps []struct {
				Name, If, Run string
				Env           map[string]string
			}
		}
	}
	check(t, yaml.Unmarshal([]byte(j.workflow), &workflow))
	dir := s.checkout(t, j.repository, j.ref)
	temp := t.TempDir()
	pathFile := filepath.Join(temp, "path")
	write(t, pathFile, "")
	outputFile := filepath.Join(temp, "output")
	write(t, outputFile, "")
	env := slices.Concat(s.env, []string{
		"CI=true", "GITHUB_ACTIONS=true", "GITEA_ACTIONS=true", "RUNNER_TEMP=" + temp, "TMPDIR=" + temp,
		"GITHUB_SERVER_URL=" + s.url, "GITHUB_API_URL=" + s.url + "/api/v1", "GITHUB_PATH=" + pathFile,
		"GITHUB_REPOSITORY=" + user + "/" + j.repository, "GITHUB_REF_NAME=" + j.ref, "GITHUB_BASE_REF=" + j.base,
		"GITHUB_OUTPUT=" + outputFile, "HOME=" + t.TempDir(),
	})
	for _, name := range []string{"GOCACHE", "GOENV", "GOMODCACHE"} { // by default, they are in the home folder
		env = append(env, name+"="+strings.TrimSpace(s.run(t, temp, "go", "env", name)))
	}
	evaluate := func(text string) string { return j.expressions[expression.FindStringSubmatch(text)[1]] }
	var log bytes.Buffer
	for _, only := range workflow.Jobs {
		for name, value := range only.Env {
			env = append(env, name+"="+value)
		}
		for _, step := range only.Steps {
			if step.Run == "" || slices.Contains(j.skip, step.Name) {
				continue
			}
			if output := outputCondition.FindStringSubmatch(step.If); output != nil && !strings.Contains(read(t, outputFile), output[1]+"=") {
				continue
			}
			added := strings.ReplaceAll(read(t, pathFile), "\n", ":")
			shell := exec.Command("bash", "-ec", "PATH=$1$PATH\n"+step.Run, "step", added)
			shell.Dir = dir
			shell.Env = slices.Clone(env)
			for name, value := range step.Env {
				shell.Env = append(shell.Env, name+"="+expression.ReplaceAllStringFunc(value, evaluate))
			}
			shell.Stdout = &log
			shell.Stderr = &log
			if err := shell.Run(); err != nil {
				return log.String(), err
			}
		}
	}
	return log.String(), nil
}
