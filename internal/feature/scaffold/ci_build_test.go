package scaffold_test

import (
	"net/http"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/goccy/go-yaml"

	"atelier/internal/base/git/gittest"
	"atelier/internal/feature/scaffold"
)

// fakeCopy creates a repository with two commits, and prints the first. Its git logs its arguments and stores
// credentials. Its go prints what a build would see.
const fakeCopy = `
git init -q copy
for version in pinned later; do
  echo $version >copy/version
  git -C copy add . && git -C copy -c user.name=A -c user.email=a@example.org commit -qm $version
done
git config --global credential.helper store
mkdir bin checkout
printf '#!/bin/sh\necho "$*" >>"$HOME/arguments"\nexec %s "$@"\n' "$(command -v git)" >bin/git
printf '#!/bin/sh\necho "built $(cat version), GOWORK=$GOWORK, token=[$ATELIER_TOKEN]"\n' >bin/go
chmod +x bin/*
git -C copy rev-parse HEAD~`

// TestJobBuildsThePinnedCommit runs the job for GitLab against git's own server. The other hosts have the same fetch,
// and tools/giteatest runs their whole job.
func TestJobBuildsThePinnedCommit(t *testing.T) {
	git, err := exec.LookPath("git")
	if err != nil || runtime.GOOS != "linux" {
		t.Skip("needs Linux and git")
	}
	home := t.TempDir()
	run := func(script string, env ...string) (string, error) {
		shell := exec.Command("sh", "-ec", script)
		shell.Dir = home
		shell.Env = append([]string{"PATH=" + home + "/bin:" + os.Getenv("PATH"), "HOME=" + home, gittest.NoSystemSettings, "TMPDIR=" + home}, env...)
		output, err := shell.CombinedOutput()
		return strings.TrimSpace(string(output)), err
	}
	commit, err := run(fakeCopy)
	if err != nil {
		t.Fatal(commit)
	}
	job, _ := scaffold.CI(fstest.MapFS{}, scaffold.CIOptions{Host: "gitlab", Commit: commit})
	var jobs map[string]struct {
		Variables map[string]string
		Script    []string `yaml:"before_script"`
	}
	if err := yaml.Unmarshal(job.File.New, &jobs); err != nil || jobs[".atelier"].Variables["ATELIER_COMMIT"] != commit || len(job.Warnings) != 1 {
		t.Fatalf("%v, %q:\n%s", err, job.Warnings, job.File.New)
	}

	serve := func(handler http.HandlerFunc) string {
		server := httptest.NewServer(handler)
		t.Cleanup(server.Close)
		return server.URL
	}
	backend := &cgi.Handler{Path: git, Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + home, "GIT_HTTP_EXPORT_ALL=1", gittest.NoSystemSettings}}
	public := serve(backend.ServeHTTP)
	private := serve(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password == "s3cret" {
			backend.ServeHTTP(w, r)
			return
		}
		w.Header().Set("WWW-Authenticate", `Basic realm="git"`)
		w.WriteHeader(http.StatusUnauthorized)
	})
	redirect := serve(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, private+r.RequestURI, http.StatusFound)
	})

	const built = "built pinned, GOWORK=off, token=[]"
	for _, test := range []struct{ host, commit, token, want string }{
		{public, commit, "", built},
		{private, commit, "s3cret", built},
		{private, commit, "", "needs ATELIER_TOKEN"},
		{redirect, commit, "s3cret", "can't fetch"}, // the token stays on its host
		{public, strings.Repeat("1", 40), "", "push the commit 111"},
		{public, "HEAD", "", "must be a full hash"},
	} {
		output, err := run("cd checkout\n"+jobs[".atelier"].Script[0],
			"ATELIER_REPOSITORY="+test.host+"/copy", "ATELIER_COMMIT="+test.commit, "ATELIER_TOKEN="+test.token)
		if !strings.Contains(output, test.want) || (err == nil) != (test.want == built) {
			t.Errorf("%v: %v: %s", test, err, output)
		}
	}
	if found, _ := run("ls -A checkout; grep -rl s3cret ."); found != "" {
		t.Errorf("the job wrote into the checkout, or left the token in: %s", found)
	}
}
