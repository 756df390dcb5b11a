package scaffold

import (
	"bytes"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/safefs"
	"atelier/internal/base/source"
)

// CIHosts are the hosts that [CI] drafts a job for.
var CIHosts = []string{"github", "gitea", "gitlab"}

const (
	githubWorkflows = ".github/workflows"
	giteaWorkflows  = ".gitea/workflows"
	workflowName    = "/atelier.yml"
	gitlabJob       = ".gitlab/atelier.yml"

	// protectedPatterns cover all workflows, because a second one can report the same status. Gitea matches a path
	// as git prints it, so a path with an unusual character starts with a quotation mark.
	protectedPatterns = `.gitea/**;.github/**;"**`
	readAboutGaps     = "read what that doesn't protect, such as the cache, in atelier's docs/protection.md"
)

// These patterns match texts that mean the same in a shell, in YAML, and in a workflow.
var (
	safeFolderName = regexp.MustCompile(`^[\pL\pN ._/-]*$`)
	fullHash       = regexp.MustCompile(`^[0-9a-f]{40}$`)
	safeReleaseURL = regexp.MustCompile(`^https?://[\w.:/%+~\[\]-]+$`)
)

// CIOptions describe the job that [CI] drafts.
type CIOptions struct {
	// Host is one of [CIHosts].
	Host string
	// Folder is the path of the corpus from the top of the repository.
	Folder string
	// Release is the URL of the folder with the files of a release of atelier. If it is "", the job builds atelier.
	Release string
	// Commit is the full hash of the commit to build, or "" if the user must fill it in.
	Commit string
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
	method := "download"
	commit := `"` + o.Commit + `"`
	if !safeReleaseURL.MatchString(o.Release) {
		method = "build"
		job.Warnings = append(job.Warnings,
			"the job builds atelier, so set ATELIER_REPOSITORY in the file to the URL of your copy of atelier")
		if !fullHash.MatchString(o.Commit) {
			commit = `"" # fill in: the output of git rev-parse HEAD in that copy`
			job.Warnings = append(job.Warnings, "also set ATELIER_COMMIT to the full hash of a commit there, "+
				"because this atelier was built with uncommitted changes, or doesn't know its commit")
		}
	}
	template := "github.yml"
	if o.Host == "gitlab" {
		template = "gitlab.yml"
	}
	check := "atelier check"
	if o.Folder != "" {
		check += " -C '" + strings.TrimSuffix(o.Folder, "/") + "'"
	}
	values := strings.NewReplacer(
		"__METHOD__", method, "__RELEASE__", `"`+o.Release+`"`, "__COMMIT__", commit, "__CHECK__", check)
	job.File.New = []byte(ciTemplate(template, "", values))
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
		job.Next = []string{
			"commit the file",
			`to block merges, require the status "atelier / check (pull_request)"`,
			`block outdated branches, and set "Protected file patterns" to:` + "\n  " + protectedPatterns,
			readAboutGaps,
		}
	default:
		job.File.Path = githubWorkflows + workflowName
		job.Next = []string{
			"commit the file",
			`to block merges, require the status "check"`,
			"require up-to-date branches, and a code owner's review for /.github/",
			readAboutGaps,
		}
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

// ciTemplate returns an indented file of templates/ci, with values for its placeholders. It replaces each line
// "# include NAME" with that file.
func ciTemplate(name, indent string, values *strings.Replacer) string {
	content, err := templateFiles.ReadFile("templates/ci/" + name)
	if err != nil {
		panic(err) // the file is embedded
	}
	text := ""
	for line := range strings.Lines(values.Replace(string(content))) {
		if spaces, included, ok := strings.Cut(line, "# include "); ok {
			text += ciTemplate(strings.TrimSpace(included), indent+spaces, values)
		} else {
			text += indent + line
		}
	}
	return text
}

// HasCI reports whether a workflow of a repository runs the check.
func HasCI(repository fs.FS) bool {
	workflows, _ := fs.Glob(repository, ".git?*/workflows/*") // .github and .gitea; the pattern is valid
	return slices.ContainsFunc(append(workflows, gitlabJob), func(name string) bool {
		content, _ := safefs.ReadFile(repository, name, safefs.MaxFileSize) // an unreadable file runs nothing
		return bytes.Contains(content, []byte("atelier check"))
	})
}
