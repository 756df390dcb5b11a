// Package giteatest follows atelier from a pushed tag to a required check, on a real Gitea on loopback.
// To install the programs and run it, use ".ci/run gitea".
package giteatest

import (
	"bytes"
	"fmt"
	"html"
	"mime/multipart"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

const (
	project = "../.."
	tag     = "v0.0.1" // exists only on the test's server

	releases  = "/repos/" + user + "/atelier/releases/"
	rules     = "/repos/" + user + "/rules"
	corpus    = "team rules"
	principle = corpus + "/domains/locks/first-principles.md"
)

// A trial has the state that the steps of [TestGitea] share.
type trial struct {
	*server
	atelier  string // the released program
	archive  string // the name of its archive
	dir      string // the user's clone of the repository "rules"
	workflow string // the text of the generated job
	status   string // the name of the status that init says to require
	patterns string // the files that init says to protect
}

func TestGitea(t *testing.T) {
	programs := os.Getenv("ATELIER_GITEA_BIN")
	if programs == "" {
		t.Skip("run .ci/run gitea")
	}
	tr := &trial{server: startServer(t, programs), atelier: filepath.Join(t.TempDir(), "atelier"), dir: t.TempDir()}
	for _, step := range []struct {
		name string
		run  func(*testing.T)
	}{
		{"a tag makes a release", tr.release},
		{"a tag without a heading changes nothing", tr.otherTags},
		{"the generated job is green", tr.green},
		{"all links work", tr.links},
		{"14 errors are in the log and block the merge", tr.red},
		{"the recipe posts the checklist", tr.comment},
		{"the printed patterns block a second workflow", tr.secondWorkflow},
		{"a private release needs its token", tr.private},
		{"a wrong checksum fails the job", tr.wrongChecksum},
		{"an atelier from a clone writes a job that builds it", tr.fromClone},
	} {
		if !t.Run(step.name, step.run) {
			return
		}
	}
}

func wantText(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Fatalf("%q is missing from:\n%.5000s", part, text)
		}
	}
}

// firstMatch returns the first match of a pattern, or its last group.
func firstMatch(t *testing.T, pattern, text string) string {
	t.Helper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if match == nil {
		t.Fatalf("%s is missing from:\n%.5000s", pattern, text)
	}
	return match[len(match)-1]
}

// copyProject copies the working tree, and limits its releases to this platform.
func (tr *trial) copyProject(t *testing.T) string {
	dir := t.TempDir()
	tr.run(t, project, "bash", "-ec", `git ls-files -z --cached --others --exclude-standard |
		while IFS= read -r -d '' file; do [ ! -f "$file" ] || printf '%s\0' "$file"; done |
		tar -cf - --null -T - | tar -xf - -C "$0"`, dir)
	name := filepath.Join(dir, ".goreleaser.yaml")
	config := read(t, name)
	for key, value := range map[string]string{"goos": runtime.GOOS, "goarch": runtime.GOARCH} {
		config = strings.Replace(config, firstMatch(t, key+`: \[.*\]`, config), key+": ["+value+"]", 1)
	}
	write(t, name, config)
	return dir
}

func (tr *trial) release(t *testing.T) {
	dir := tr.copyProject(t)
	write(t, dir+"/CHANGELOG.md", "## Unreleased\n\n- Later.\n\n## "+tag+" (today)\n\n- The first\n  [release](README.md).\n")
	tr.create(t, dir, "atelier")
	tr.push(t, dir)
	tr.git(t, dir, "tag", tag)
	tr.git(t, dir, "push", "--quiet", "origin", tag)
	tr.awaitStatus(t, "/repos/"+user+"/atelier", "main", "ci / corpus (push)")
	tr.awaitStatus(t, "/repos/"+user+"/atelier", "main", "ci / test (push)")
	tr.awaitStatus(t, "/repos/"+user+"/atelier", "main", "release / release (push)")
	j := tr.releaseJob(t, tag)
	j.skip = []string{"Test", "Install GoReleaser"}
	log, err := tr.runJob(t, j)
	if err != nil || strings.Contains(log, tr.token) {
		t.Fatalf("%v:\n%s", err, log)
	}

	var release struct{ Body string }
	tr.api(t, "GET", releases+"tags/"+tag, nil, &release)
	tr.get(t, firstMatch(t, `^\s*- The first \[release\]\((.*)\)\.\s*$`, release.Body))

	files := tr.url + "/" + user + "/atelier/releases/download/" + tag + "/"
	tr.archive = firstMatch(t, `atelier_\S+`, tr.get(t, files+"checksums.txt"))
	bin := filepath.Dir(tr.atelier)
	write(t, filepath.Join(bin, tr.archive), tr.get(t, files+tr.archive))
	tr.run(t, bin, "tar", "-xzf", tr.archive)
	wantText(t, tr.run(t, bin, tr.atelier, "version"), "atelier "+tag+"\n")
	wantText(t, read(t, bin+"/THIRD-PARTY-LICENSES"), "==== Go\n", "==== github.com/yuin/goldmark\n", "==== geist\n")
}

func (tr *trial) releaseJob(t *testing.T, ref string) job {
	return job{
		workflow: read(t, project+"/.github/workflows/release.yml"), repository: "atelier", ref: ref,
		expressions: map[string]string{"github.token": tr.token},
	}
}

// otherTags makes releases of the corpus, which the workflow must leave alone.
func (tr *trial) otherTags(t *testing.T) {
	for _, other := range []string{"v0.3.1", "v0.0"} {
		var before, after object
		tr.api(t, "POST", strings.TrimSuffix(releases, "/"), object{"tag_name": other, "target_commitish": "main", "name": "Locks"}, nil)
		tr.api(t, "GET", releases+"tags/"+other, nil, &before)
		log, err := tr.runJob(t, tr.releaseJob(t, other))
		tr.api(t, "GET", releases+"tags/"+other, nil, &after)
		if err != nil || !reflect.DeepEqual(before, after) {
			t.Fatalf("%v: the release was %v, and is %v:\n%s", err, before, after, log)
		}
		wantText(t, log, "nothing to publish")
	}
}

// awaitStatus waits until Gitea has queued a job for a branch, which it does also without a runner.
func (tr *trial) awaitStatus(t *testing.T, repository, branch, name string) {
	eventually(t, "Gitea has the status "+name, func() bool {
		_, statuses := tr.request(t, "GET", tr.url+"/api/v1"+repository+"/commits/"+branch+"/statuses", "", nil)
		return strings.Contains(statuses, `"context":"`+name+`"`)
	})
}

func (tr *trial) checkJob(ref string) job {
	return job{workflow: tr.workflow, repository: "rules", ref: ref}
}

func (tr *trial) green(t *testing.T) {
	tr.create(t, tr.dir, "rules")
	write(t, filepath.Join(tr.dir, principle), "# Locks — First Principles\n\n### P1. One Gate at a Time\n\n"+
		"Close one gate before you open the other. [A script](open.sh) does that.\n")
	write(t, filepath.Join(tr.dir, filepath.Dir(principle), "open.sh"), "echo the gate is open\n")
	said := tr.run(t, tr.dir, tr.atelier, "init", "--ci", "gitea", corpus)
	tr.status = firstMatch(t, `require the status "(.*)"`, said)
	tr.patterns = firstMatch(t, `"Protected file patterns" to:\s+(\S+)`, said)
	tr.workflow = read(t, tr.dir+"/.gitea/workflows/atelier.yml")
	tr.push(t, tr.dir)
	log, err := tr.runJob(t, tr.checkJob("main"))
	if err != nil {
		t.Fatalf("%v:\n%s", err, log)
	}
	wantText(t, log, tr.archive+": OK", " in 1 document")
}

func (tr *trial) links(t *testing.T) {
	site := filepath.Join(t.TempDir(), "site")
	root := filepath.Join(tr.dir, corpus)
	output := tr.run(t, root, tr.atelier, "build", "--output", site)
	output += tr.run(t, root, tr.atelier, "review", "export", "--format", "github")
	output += tr.run(t, site, "find", ".", "-type", "f", "-exec", "cat", "{}", "+")
	if strings.Contains(output, tr.token) || strings.Contains(output, "//"+user) {
		t.Fatal("the output has the token or the user name of the remote")
	}
	pages := map[string]string{}
	for _, link := range regexp.MustCompile(regexp.QuoteMeta(tr.url)+`[^\s")<]*`).FindAllString(output, -1) {
		link = html.UnescapeString(link)
		if pages[link] == "" {
			pages[link] = tr.get(t, link)
		}
	}
	for kind, want := range map[string]string{
		`principles\.md$`:      "Close one gate",
		`principles\.md#p1-.*`: `id="user-content-p1-one-gate-at-a-time"`,
		`principles\.md\?.*L3`: `id="L3"`,
		`/open\.sh$`:           "the gate is open",
		`/commit/\w+$`:         "Change the files",
	} {
		found := false
		for link, page := range pages {
			if regexp.MustCompile(kind).MatchString(link) {
				found = true
				wantText(t, page, want)
				t.Log(link)
			}
		}
		if !found {
			t.Errorf("no link matches %s", kind)
		}
	}
}

func (tr *trial) red(t *testing.T) {
	protection := object{"rule_name": "main", "enable_status_check": true, "status_check_contexts": []string{tr.status}}
	tr.api(t, "POST", rules+"/branch_protections", protection, nil)
	tr.git(t, tr.dir, "switch", "--quiet", "--create", "topic")
	name := filepath.Join(tr.dir, principle)
	text := read(t, name)
	var targets []string
	for i := range 14 {
		targets = append(targets, fmt.Sprintf("basin-%d.md", i))
		text += fmt.Sprintf("\nSee [basin %d](%s).\n", i, targets[i])
	}
	write(t, name, text)
	write(t, tr.dir+"/gate.go", "package gate\n")
	tr.push(t, tr.dir)
	tr.api(t, "POST", rules+"/pulls", object{"title": "Add basins", "head": "topic", "base": "main"}, nil)
	tr.awaitStatus(t, rules, "topic", tr.status)

	pullRequest := tr.checkJob("topic")
	pullRequest.base = "main"
	log, err := tr.runJob(t, pullRequest)
	if err == nil || strings.Contains(log, "::error") {
		t.Fatalf("the job is green, or has raw annotations:\n%s", log)
	}
	wantText(t, log, append(targets, "14 errors", "\x1b[")...)

	commit := tr.git(t, tr.dir, "rev-parse", "HEAD")
	tr.api(t, "POST", rules+"/statuses/"+commit, object{"context": tr.status, "state": "failure"}, nil)
	tr.awaitRefusal(t, 1, "required status checks")
}

// awaitRefusal tries to merge a pull request, until Gitea refuses that for a reason.
func (tr *trial) awaitRefusal(t *testing.T, number int, reason string) {
	url := fmt.Sprintf("%s/api/v1%s/pulls/%d/merge", tr.url, rules, number)
	eventually(t, "Gitea refuses the merge with: "+reason, func() bool {
		status, response := tr.request(t, "POST", url, "application/json", []byte(`{"Do": "merge"}`))
		if status < 300 {
			t.Fatalf("Gitea merged pull request %d", number)
		}
		return strings.Contains(response, reason)
	})
}

// secondWorkflow requires no status, as if the second workflow had reported a green one.
func (tr *trial) secondWorkflow(t *testing.T) {
	protection := object{"enable_status_check": false, "protected_file_patterns": tr.patterns}
	tr.api(t, "PATCH", rules+"/branch_protections/main", protection, nil)
	for i, name := range []string{"second.yml", `quoted".yml`} {
		branch := fmt.Sprint("workflow-", i)
		tr.git(t, tr.dir, "switch", "--quiet", "--create", branch, "main")
		write(t, tr.dir+"/.gitea/workflows/"+name, tr.workflow)
		tr.push(t, tr.dir)
		var pull struct{ Number int }
		tr.api(t, "POST", rules+"/pulls", object{"title": "Add a workflow", "head": branch, "base": "main"}, &pull)
		tr.awaitRefusal(t, pull.Number, "Changed protected files")
	}
}

func (tr *trial) comment(t *testing.T) {
	recipe := read(t, project+"/docs/recipes/comment.yml")
	j := tr.checkJob("topic")
	j.workflow += strings.Replace(recipe, "review export", "review export -C '"+corpus+"'", 1)
	j.base = "main"
	j.skip = []string{"Check the documents"}
	j.expressions = map[string]string{"github.token": tr.token, "github.event.pull_request.number": "1"}
	withoutCode := j
	withoutCode.base = "topic"
	for _, j := range []job{withoutCode, j} {
		if log, err := tr.runJob(t, j); err != nil {
			t.Fatalf("%v:\n%s", err, log)
		}
	}
	var comments []struct{ Body string }
	tr.api(t, "GET", rules+"/issues/1/comments", nil, &comments)
	if len(comments) != 1 {
		t.Fatalf("only the change with code needs a comment: %q", comments)
	}
	body := fmt.Sprint(comments)
	wantText(t, body, "- [ ] **One Gate at a Time**")
	tr.get(t, firstMatch(t, `\]\((.*?)\)`, body))
}

func (tr *trial) private(t *testing.T) {
	tr.api(t, "PATCH", "/repos/"+user+"/atelier", object{"private": true}, nil)
	defer tr.api(t, "PATCH", "/repos/"+user+"/atelier", object{"private": false}, nil)
	j := tr.checkJob("main")
	if log, err := tr.runJob(t, j); err == nil {
		t.Fatalf("the job is green without a token:\n%s", log)
	}
	j.expressions = map[string]string{"secrets.ATELIER_TOKEN": tr.token}
	j.workflow += "      - name: Print the variables\n        run: env | grep -e ^ATELIER -e ^CI=\n"
	log, err := tr.runJob(t, j)
	if err != nil || strings.Contains(log, tr.token) {
		t.Fatalf("the job failed, or a later step sees the token: %v:\n%s", err, log)
	}
}

// wrongChecksum replaces the archive of the release with another one.
func (tr *trial) wrongChecksum(t *testing.T) {
	var release struct {
		ID     int
		Assets []struct {
			ID   int
			Name string
		}
	}
	tr.api(t, "GET", releases+"tags/"+tag, nil, &release)
	assets := fmt.Sprintf("%s%d/assets", releases, release.ID)
	for _, asset := range release.Assets {
		if asset.Name == tr.archive {
			tr.api(t, "DELETE", fmt.Sprintf("%s/%d", assets, asset.ID), nil, nil)
		}
	}
	dir := t.TempDir()
	write(t, dir+"/atelier", "#!/bin/sh\necho the wrong program ran\n")
	tr.run(t, dir, "sh", "-ec", "chmod +x atelier; tar -czf archive atelier")
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("attachment", tr.archive)
	check(t, err)
	_, err = file.Write([]byte(read(t, dir+"/archive")))
	check(t, err)
	check(t, form.Close())
	if status, response := tr.request(t, "POST", tr.url+"/api/v1"+assets, form.FormDataContentType(), body.Bytes()); status != http.StatusCreated {
		t.Fatalf("status %d: %s", status, response)
	}
	log, err := tr.runJob(t, tr.checkJob("main"))
	if err == nil || strings.Contains(log, "the wrong program ran") {
		t.Fatalf("the job accepts the archive:\n%s", log)
	}
	wantText(t, log, tr.archive+": FAILED")
}

// fromClone runs the job that needs no release, with a public and a private copy of atelier.
func (tr *trial) fromClone(t *testing.T) {
	program := filepath.Join(t.TempDir(), "atelier")
	tr.run(t, tr.checkout(t, "atelier", "main"), "env", "CGO_ENABLED=0", "go", "build", "-buildvcs=true", "-trimpath", "-o", program, "./cmd/atelier")
	dir := t.TempDir()
	const older = "# Locks\n\n### P1. One Gate\n\nClose one gate first.\n"
	write(t, dir+"/domains/locks/first-principles.md", older)
	write(t, dir+"/domains/piers/first-principles.md", "# Piers\n\n### P1. Two Ropes\n\nTie each boat twice.\n")
	const phase = "\n## v0.%d\n\n| Phase | Name | Status | Key Deliverables |\n|-|-|-|-|\n| 1 | A | complete | domains/%s/ |\n"
	write(t, dir+"/ROADMAP.md", fmt.Sprintf("# Roadmap\n"+phase+phase, 1, "locks", 2, "piers"))
	write(t, dir+"/go.work", "a pull request can add this file")
	tr.create(t, dir, "harbor")
	tr.run(t, dir, program, "init", "--ci", "gitea")
	tr.push(t, dir)
	for branch, sentence := range map[string]string{"correct": "Then wait.", "back-link": "See `domains/piers/`."} {
		tr.git(t, dir, "switch", "--quiet", "--create", branch, "main")
		write(t, dir+"/domains/locks/first-principles.md", older+sentence+"\n")
		tr.push(t, dir)
	}
	j := job{workflow: read(t, dir+"/.gitea/workflows/atelier.yml"), repository: "harbor", base: "main"}
	j.workflow = strings.Replace(j.workflow, `""`, tr.url+"/"+user+"/atelier.git", 1)
	for _, test := range []struct {
		private             bool
		token, branch, want string
	}{
		{false, "", "correct", "no findings"},
		{false, "", "back-link", "link/back-link"},
		{true, "", "correct", "needs ATELIER_TOKEN"},
		{true, tr.token, "correct", "no findings"},
		{true, tr.token, "back-link", "link/back-link"},
	} {
		tr.api(t, "PATCH", "/repos/"+user+"/atelier", object{"private": test.private}, nil)
		j.ref = test.branch
		j.expressions = map[string]string{"secrets.ATELIER_TOKEN": test.token}
		log, err := tr.runJob(t, j)
		if (err == nil) != (test.want == "no findings") || strings.Contains(log, tr.token) {
			t.Fatalf("%s, private: %v: %v:\n%s", test.branch, test.private, err, log)
		}
		wantText(t, log, test.want)
	}
}
