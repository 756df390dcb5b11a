package giteatest

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const user = "owner"

// settings make a Gitea that talks only to loopback. The arguments are its folder and its port.
const settings = `
WORK_PATH = %[1]s
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %[2]d
ROOT_URL = http://127.0.0.1:%[2]d/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
PATH = %[1]s/gitea.db
[security]
INSTALL_LOCK = true
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Warn
`

// A server is a running Gitea with one user.
type server struct {
	url, token string
	// env is the environment of all commands: it has the programs, and no settings of git or of a CI host.
	env []string
}

// startServer starts the Gitea in a folder of programs, until the test ends.
func startServer(t *testing.T, programs string) *server {
	dir := t.TempDir()
	port := freePort(t)
	s := &server{url: fmt.Sprintf("http://127.0.0.1:%d", port), env: cleanEnv(programs)}
	config := filepath.Join(dir, "app.ini")
	write(t, config, fmt.Sprintf(settings, dir, port))
	gitea := filepath.Join(programs, "gitea")
	s.run(t, dir, gitea, "-c", config, "migrate")
	admin := []string{gitea, "-c", config, "admin", "user"}
	s.run(t, dir, append(admin, "create", "--admin", "--username", user, "--password", rand.Text(),
		"--email", "owner@example.org", "--must-change-password=false")...)
	words := strings.Fields(s.run(t, dir, append(admin, "generate-access-token", "-u", user, "--scopes", "all", "--raw")...))
	s.token = words[len(words)-1]

	var log bytes.Buffer
	ctx := t.Context()
	if deadline, ok := t.Deadline(); ok { // a test that times out runs no cleanup
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline.Add(-5*time.Second))
		t.Cleanup(cancel)
	}
	web := exec.CommandContext(ctx, gitea, "-c", config, "web")
	web.Dir = dir
	web.Env = s.env
	web.Stdout = &log
	web.Stderr = &log
	web.WaitDelay = 5 * time.Second
	check(t, web.Start())
	t.Cleanup(func() {
		_ = web.Wait() // the end of the context has killed it
		if t.Failed() {
			t.Logf("the log of Gitea:\n%s", &log)
		}
	})
	eventually(t, "Gitea answers", func() bool {
		response, err := http.Get(s.url + "/api/v1/version")
		return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
	})
	return s
}

func cleanEnv(programs string) []string {
	var env []string
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "_")
		if name != "GITHUB" && name != "GITEA" && name != "ATELIER" {
			env = append(env, entry)
		}
	}
	return append(env, "PATH="+os.Getenv("PATH")+string(os.PathListSeparator)+programs,
		"no_proxy=127.0.0.1", "NO_PROXY=127.0.0.1", "GIT_TERMINAL_PROMPT=0")
}

func freePort(t *testing.T) int {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port
}

// run returns the output of a command that must succeed.
func (s *server) run(t *testing.T, dir string, args ...string) string {
	t.Helper()
	command := exec.Command(args[0], args[1:]...)
	command.Dir = dir
	command.Env = s.env
	output, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%q: %v\n%s", args, err, output)
	}
	return string(output)
}

// git runs git as the owner of the repositories.
func (s *server) git(t *testing.T, dir string, args ...string) string {
	t.Helper()
	git := []string{"git", "-c", "user.name=Owner", "-c", "user.email=owner@example.org"}
	return strings.TrimSpace(s.run(t, dir, append(git, args...)...))
}

// remote returns the URL of a repository, with the user's name and token.
func (s *server) remote(name string) string {
	return strings.Replace(s.url, "//", "//"+user+":"+s.token+"@", 1) + "/" + user + "/" + name + ".git"
}

// create makes a repository on the server, and one in a folder whose origin it is.
func (s *server) create(t *testing.T, dir, name string) {
	s.api(t, "POST", "/user/repos", object{"name": name, "default_branch": "main"}, nil)
	s.git(t, dir, "init", "--quiet", "--initial-branch", "main")
	s.git(t, dir, "remote", "add", "origin", s.remote(name))
}

// push commits all files of a folder, and pushes its branch.
func (s *server) push(t *testing.T, dir string) {
	s.git(t, dir, "add", "--all")
	s.git(t, dir, "commit", "--quiet", "--message", "Change the files")
	s.git(t, dir, "push", "--quiet", "origin", "HEAD")
}

// checkout does what actions/checkout does without persist-credentials, and returns the folder.
func (s *server) checkout(t *testing.T, name, ref string) string {
	dir := t.TempDir()
	s.git(t, dir, "clone", "--quiet", "--branch", ref, s.remote(name), ".")
	s.git(t, dir, "remote", "set-url", "origin", s.url+"/"+user+"/"+name)
	return dir
}

type object = map[string]any

// request returns the status and the body of a response. It sends the token only to the API.
func (s *server) request(t *testing.T, method, url, contentType string, body []byte) (int, string) {
	t.Helper()
	request, err := http.NewRequest(method, url, bytes.NewReader(body))
	check(t, err)
	if strings.HasPrefix(url, s.url+"/api/") {
		request.Header.Set("Authorization", "Bearer "+s.token)
		request.Header.Set("Content-Type", contentType)
	}
	response, err := http.DefaultClient.Do(request)
	check(t, err)
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	check(t, err)
	return response.StatusCode, string(content)
}

// get returns a page that must exist for a visitor.
func (s *server) get(t *testing.T, url string) string {
	t.Helper()
	status, page := s.request(t, "GET", url, "", nil)
	if status != http.StatusOK {
		t.Fatalf("%s: status %d", url, status)
	}
	return page
}

// api makes a call that must succeed, and decodes its response into result, which may be nil.
func (s *server) api(t *testing.T, method, path string, body, result any) {
	t.Helper()
	content, err := json.Marshal(body)
	check(t, err)
	status, response := s.request(t, method, s.url+"/api/v1"+path, "application/json", content)
	if status >= 300 {
		t.Fatalf("%s %s: status %d: %s", method, path, status, response)
	}
	if result != nil {
		check(t, json.Unmarshal([]byte(response), result))
	}
}

func eventually(t *testing.T, what string, isTrue func() bool) {
	t.Helper()
	for start := time.Now(); !isTrue(); time.Sleep(200 * time.Millisecond) {
		if time.Since(start) > 3*time.Minute {
			t.Fatalf("still waiting until %s", what)
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	check(t, err)
	return string(content)
}

func write(t *testing.T, name, text string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(name), 0o755))
	check(t, os.WriteFile(name, []byte(text), 0o644))
}
