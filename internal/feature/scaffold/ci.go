package scaffold

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"atelier/internal/base/source"
)

// CIHosts are the hosts that [CI] drafts a job for.
var CIHosts = []string{"github", "gitea", "gitlab"}

const (
	githubWorkflows = ".github/workflows"
	giteaWorkflows  = ".gitea/workflows"
	workflowName    = "/atelier.yml"
	gitlabJob       = ".gitlab/atelier.yml"

	// releaseForm shows the URL of the folder with the files of a release.
	releaseForm = "https://HOST/OWNER/atelier/releases/download/TAG"
)

// These patterns match texts that mean the same in a shell, in YAML, and in a workflow.
var (
	safeFolderName = regexp.MustCompile(`^[\pL\pN ._/-]*$`)
	safeReleaseURL = regexp.MustCompile(`^https?://[\w.:/%+~\[\]-]+$`)
)

// CIOptions describe the job that [CI] drafts.
type CIOptions struct {
	// Host is one of [CIHosts].
	Host string
	// Folder is the path of the corpus from the top of the repository.
	Folder string
	// Release is the URL of the folder with the files of a release of atelier, or "" if the user must fill it in.
	Release string
}

// A CIJob is a file that checks a corpus in CI.
type CIJob struct {
	// File has a path from the top of the repository.
	File source.Change
	// Warnings are reasons why the job won't run yet, and Next has the user's next steps.
	Warnings, Next []string
}

// CI drafts the job that checks a corpus of a repository.
func CI(repository fs.FS, o CIOptions) (CIJob, error) {
	if !safeFolderName.MatchString(o.Folder) {
		return CIJob{}, fmt.Errorf("the folder name %q contains characters that have a special meaning in CI; "+
			"rename the folder", o.Folder)
	}
	job := placeJob(repository, o.Host)
	release := `"` + o.Release + `"`
	if !safeReleaseURL.MatchString(o.Release) {
		release = `"" # fill in: ` + releaseForm
		job.Warnings = append(job.Warnings, "this atelier isn't from a release, so set ATELIER_RELEASE in the file to "+
			releaseForm+"; to make a release, see docs/install.md in atelier's repository")
	}
	template := "github.yml"
	if o.Host == "gitlab" {
		template = "gitlab.yml"
	}
	text := insertLines(ciTemplate(template), "__INSTALL__", ciTemplate("install.sh"))
	text = strings.Replace(text, "__RELEASE__", release, 1)
	if o.Folder != "" {
		command := fmt.Sprintf("atelier check -C '%s'", strings.TrimSuffix(o.Folder, "/"))
		text = strings.Replace(text, "atelier check", command, 1)
	}
	job.File.New = []byte(text)
	return job, nil
}

// placeJob returns a job without content, at the path where a host runs it. Gitea reads GitHub's folder only if
// its own doesn't exist.
func placeJob(repository fs.FS, host string) CIJob {
	var job CIJob
	switch host {
	case "gitlab":
		job.File.Path = gitlabJob
		job.Next = []string{
			`add the line "include: ` + gitlabJob + `" to .gitlab-ci.yml, and commit both files`,
			`to block merges, turn on "Pipelines must succeed"`,
		}
	case "gitea":
		job.File.Path = giteaWorkflows + workflowName
		if hasFiles(repository, githubWorkflows) && !hasFiles(repository, giteaWorkflows) {
			job.File.Path = githubWorkflows + workflowName
		}
		job.Next = []string{"commit the file", `to block merges, require the status "atelier / check (pull_request)"`}
	default:
		job.File.Path = githubWorkflows + workflowName
		job.Next = []string{"commit the file", `to block merges, require the status "check"`}
		if hasFiles(repository, giteaWorkflows) {
			job.Warnings = []string{
				"Gitea won't run this file, because " + giteaWorkflows + " exists; for Gitea, use --ci gitea",
			}
		}
	}
	return job
}

func hasFiles(repository fs.FS, folder string) bool {
	entries, _ := fs.ReadDir(repository, folder) // a missing folder has none
	return len(entries) > 0
}

func ciTemplate(name string) string {
	content, err := templateFiles.ReadFile("templates/ci/" + name)
	if err != nil {
		panic(err) // the file is embedded
	}
	return string(content)
}

// insertLines replaces a placeholder with lines, and indents them all like the placeholder.
func insertLines(text, placeholder, lines string) string {
	before, after, _ := strings.Cut(text, placeholder)
	lineStart := before[strings.LastIndexByte(before, '\n'):]
	return before + strings.ReplaceAll(strings.TrimSpace(lines), "\n", lineStart) + after
}

// HasCI reports whether a repository has a file that [CI] drafts.
func HasCI(repository fs.FS) bool {
	exists := func(name string) bool {
		_, err := fs.Lstat(repository, name)
		return err == nil
	}
	return exists(githubWorkflows+workflowName) || exists(giteaWorkflows+workflowName) || exists(gitlabJob)
}
