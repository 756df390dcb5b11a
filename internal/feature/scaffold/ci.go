package scaffold

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"atelier/internal/base/source"
)

// ciFiles has the path of each CI service's file, and the user's next step.
var ciFiles = map[string]struct{ path, next string }{
	"github": {".github/workflows/atelier.yml", "commit the file"},
	"gitlab": {
		".gitlab/atelier.yml",
		`add the line "include: .gitlab/atelier.yml" to .gitlab-ci.yml, and commit both files`,
	},
}

// safeFolderName matches folders that mean the same in a shell, in YAML, and in a workflow.
var safeFolderName = regexp.MustCompile(`^[\pL\pN ._/-]*$`)

// CI drafts the job that checks a corpus on "github" or "gitlab", and returns the user's next step.
// The folder and the path of the change start at the top of the repository.
func CI(service, folder string) (job source.Change, next string, err error) {
	if !safeFolderName.MatchString(folder) {
		return job, "", fmt.Errorf("the folder name %q contains characters that have a special meaning in CI; "+
			"rename the folder", folder)
	}
	content, err := templateFiles.ReadFile("templates/ci/" + service + ".yml")
	if err != nil {
		return job, "", err
	}
	text := string(content)
	if folder != "" {
		command := fmt.Sprintf("atelier check -C '%s'", strings.TrimSuffix(folder, "/"))
		text = strings.Replace(text, "atelier check", command, 1)
	}
	return source.Change{Path: ciFiles[service].path, New: []byte(text)}, ciFiles[service].next, nil
}

// HasCI reports whether a repository has a file that [CI] drafts.
func HasCI(repository fs.FS) bool {
	for _, file := range ciFiles {
		if _, err := fs.Lstat(repository, file.path); err == nil {
			return true
		}
	}
	return false
}
