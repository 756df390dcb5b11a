// Package repourl makes the web URLs of a git repository. They work on GitHub, GitLab, and Gitea.
package repourl

import (
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

// A Repository is the web URL of a repository. If it is "", all its URLs are "".
type Repository string

const (
	user     = `(?:[^/?#]*@)?`
	host     = `([A-Za-z0-9][A-Za-z0-9._-]+|\[[0-9A-Fa-f:]+\])` // one letter is a drive on Windows
	port     = `(:[0-9]+)?`
	repoPath = `(\w[\w.%+~/-]*|\.\w[\w.%+~/-]*)`

	maxRemoteLength = 2000
)

// Only the user part of these forms can contain "@", so no piece of a password passes as a host or a path.
var (
	webRemote = regexp.MustCompile(`^(https?)://` + user + host + port + `/` + repoPath + `(?:[?#][^@]*)?$`)
	sshRemote = regexp.MustCompile(`^(?:ssh|git|git\+ssh|ssh\+git)://` + user + host + port + `/` + repoPath + `$`)
	scpRemote = regexp.MustCompile(`^(?:[^/:]*@)?` + host + `:/?` + repoPath + `$`)
)

// FromRemote returns the repository of a git remote, without its user name, password, or token. An SSH remote
// becomes its https address without the port. For a local remote or an unknown form, the result is "".
func FromRemote(remote string) Repository {
	if len(remote) > maxRemoteLength {
		return ""
	}
	if m := webRemote.FindStringSubmatch(remote); m != nil {
		return Repository(m[1] + "://" + m[2] + m[3] + "/" + m[4])
	}
	if m := sshRemote.FindStringSubmatch(remote); m != nil {
		return Repository("https://" + m[1] + "/" + m[3])
	}
	if m := scpRemote.FindStringSubmatch(remote); m != nil {
		return Repository("https://" + m[1] + "/" + m[2])
	}
	return ""
}

// File returns the URL of a file on the default branch. The path starts at the top of the repository.
func (r Repository) File(path string) string { return r.page("blob/HEAD/"+path, "") }

// Line returns the URL of a line in the source text of a file. Gitea needs "display", and the others "plain".
func (r Repository) Line(path string, line int) string {
	return r.page("blob/HEAD/"+path, "?plain=1&display=source#L"+strconv.Itoa(line))
}

// Commit returns the URL of a commit.
func (r Repository) Commit(hash string) string { return r.page("commit/"+hash, "") }

var parentheses = strings.NewReplacer("(", "%28", ")", "%29")

// page returns the URL of a page of the repository, which can also be the destination of a Markdown link.
func (r Repository) page(path, suffix string) string {
	base := strings.TrimSuffix(strings.TrimSuffix(string(r), "/"), ".git")
	parsed, err := url.Parse(base)
	if base == "" || err != nil {
		return ""
	}
	// GitLab prefers this separator. A GitLab with another name also accepts the URL without it.
	if strings.Contains(parsed.Host, "gitlab") {
		base += "/-"
	}
	escaped := (&url.URL{Path: path}).EscapedPath()
	return parentheses.Replace(base+"/"+escaped) + suffix
}
