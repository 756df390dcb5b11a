package scaffold_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/goccy/go-yaml"

	"atelier/internal/feature/scaffold"
)

func draftJob(t *testing.T, host, release string) scaffold.CIJob {
	t.Helper()
	job, err := scaffold.CI(fstest.MapFS{}, scaffold.CIOptions{Host: host, Release: release})
	if err != nil {
		t.Fatal(err)
	}
	return job
}

func TestCIPinsOnlyASafeRelease(t *testing.T) {
	for release, isPinned := range map[string]bool{
		"https://example.org/team/atelier/releases/download/v1.2.3":        true,
		"http://gitea.lan:3000/team/atelier/releases/download/v1.2.3-rc.1": true,
		"https://secret@example.org/team/atelier/releases/download/v1":     false,
		"https://example.org/team/atelier/releases/download/${{secret}}":   false,
		"https://example.org/secret\"\nrun: id":                            false,
		"":                                                                 false,
	} {
		for _, host := range scaffold.CIHosts {
			job := draftJob(t, host, release)
			text := string(job.File.New)
			want := `ATELIER_COMMIT: "" # fill in`
			if isPinned {
				want = `ATELIER_RELEASE: "` + release + "\"\n"
			}
			if !strings.Contains(text, want) || isPinned != (len(job.Warnings) == 0) {
				t.Errorf("%s, %q: got the warnings %q, and:\n%s", host, release, job.Warnings, text)
			}
		}
	}
}

// A fakeRelease is a folder with the files of a release. Its program prints the token that it can see.
type fakeRelease struct {
	t            *testing.T
	dir, archive string
}

func newFakeRelease(t *testing.T) fakeRelease {
	t.Helper()
	if _, err := exec.LookPath("curl"); err != nil || runtime.GOOS != "linux" {
		t.Skip("needs Linux and curl")
	}
	r := fakeRelease{t: t, dir: t.TempDir()}
	r.write("atelier", "#!/bin/sh\necho \"ran with [$ATELIER_TOKEN]\"\n")
	pack := exec.Command("sh", "-ec", `a=atelier_$(uname -s)_$(uname -m).tar.gz; tar -czf $a atelier; sha256sum $a >checksums.txt; printf $a`)
	pack.Dir = r.dir
	name, err := pack.Output()
	if err != nil {
		t.Fatal(err)
	}
	r.archive = string(name)
	return r
}

func (r fakeRelease) write(name, text string) {
	if err := os.WriteFile(filepath.Join(r.dir, name), []byte(text), 0o700); err != nil {
		r.t.Fatal(err)
	}
}

// install runs the download of the job for GitLab, and then the program. The other hosts have the same lines.
func (r fakeRelease) install(env ...string) (string, error) {
	var jobs map[string]struct {
		Script []string `yaml:"before_script"`
	}
	if err := yaml.Unmarshal(draftJob(r.t, "gitlab", "https://example.org/v1").File.New, &jobs); err != nil {
		r.t.Fatal(err)
	}
	shell := exec.Command("sh", "-ec", jobs[".atelier"].Script[0]+"atelier")
	shell.Dir = r.t.TempDir()
	shell.Env = append([]string{"PATH=" + os.Getenv("PATH"), "TMPDIR=" + shell.Dir}, env...)
	output, err := shell.CombinedOutput()
	return string(output), err
}

func TestDownloadKeepsTheTokenOnItsHost(t *testing.T) {
	release := newFakeRelease(t)
	storage := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "" {
			t.Error("the token followed the redirect")
		}
		http.FileServer(http.Dir(release.dir)).ServeHTTP(w, r)
	}))
	defer storage.Close()
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer secret" {
			http.NotFound(w, r)
			return
		}
		http.Redirect(w, r, strings.Replace(storage.URL, "127.0.0.1", "localhost", 1)+r.URL.Path, http.StatusFound)
	}))
	defer host.Close()
	output, err := release.install("ATELIER_RELEASE="+host.URL, "ATELIER_TOKEN=secret")
	if err != nil || !strings.Contains(output, "ran with []") || strings.Contains(output, "secret") {
		t.Errorf("%v: %s", err, output)
	}
}

// Other users of a runner can read the arguments of a process.
func TestDownloadKeepsTheTokenOutOfArguments(t *testing.T) {
	release := newFakeRelease(t)
	release.write("curl", "#!/bin/sh\necho \"curl $*\"\nexit 22\n")
	output, _ := release.install("PATH="+release.dir+":"+os.Getenv("PATH"), "ATELIER_TOKEN=secret",
		"ATELIER_RELEASE=https://example.org/v1")
	if !strings.Contains(output, "example.org/v1/checksums.txt") || strings.Contains(output, "secret") {
		t.Error(output)
	}
}

// Without a token, a host answers with status 404, or with its page to sign in.
func TestDownloadSaysThatAPrivateReleaseNeedsAToken(t *testing.T) {
	release := newFakeRelease(t)
	for _, status := range []int{http.StatusNotFound, http.StatusOK} {
		host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, ok := r.Header["Authorization"]; ok {
				t.Error("the request has an empty token")
			}
			w.WriteHeader(status)
			fmt.Fprint(w, "<html>Sign in</html>")
		}))
		output, err := release.install("ATELIER_RELEASE=" + host.URL)
		host.Close()
		if err == nil || !strings.Contains(output, "needs ATELIER_TOKEN") {
			t.Errorf("status %d: %v: %s", status, err, output)
		}
	}
}

func TestDownloadFromPrivateGitHub(t *testing.T) {
	release := newFakeRelease(t)
	release.write("gh", "#!/bin/sh\necho \"$GH_TOKEN: $*\"\ncp \"${0%/gh}/$7\" \"$9\"\n")
	output, err := release.install("PATH="+release.dir+":"+os.Getenv("PATH"), "ATELIER_TOKEN=secret",
		"ATELIER_RELEASE=https://github.com/team/atelier/releases/download/v1.2.3")
	want := "secret: release download v1.2.3 -R https://github.com/team/atelier -p " + release.archive
	if err != nil || !strings.Contains(output, want) {
		t.Errorf("%v: %s", err, output)
	}
}

func TestDownloadFailsWithoutTheRightChecksum(t *testing.T) {
	release := newFakeRelease(t)
	host := httptest.NewServer(http.FileServer(http.Dir(release.dir)))
	defer host.Close()
	for _, checksums := range []string{
		fmt.Sprintf("%x  %s\n", sha256.Sum256(nil), release.archive),
		fmt.Sprintf("%x  /dev/null\n", sha256.Sum256(nil)),
		"<html>Sign in</html>",
		"",
	} {
		release.write("checksums.txt", checksums)
		if output, err := release.install("ATELIER_RELEASE=" + host.URL); err == nil || strings.Contains(output, "ran with") {
			t.Errorf("the job accepts %q: %s", checksums, output)
		}
	}
	if output, err := release.install(); err == nil || !strings.Contains(output, "ATELIER_RELEASE: set it") {
		t.Errorf("without a release: %v: %s", err, output)
	}
}
