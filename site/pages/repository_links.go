package pages

import (
	"path"
	"strings"
	"time"

	"atelier/internal/corpus"
	"atelier/site/routes"
)

// An origin describes the source file of a page and its last change.
type origin struct {
	Source, Edit  string
	Changed, Date string // for people, and for machines
	Commit        string // the address of the commit, or ""
}

// originOf returns the origin of a document, or nil if it is unknown.
func (s *builder) originOf(d *corpus.Document) *origin {
	o := &origin{Source: s.repositoryURL("blob", d.Path), Edit: s.repositoryURL("edit", d.Path)}
	if d.Imported() {
		o.Edit = ""
	}
	if c, ok := s.Changes[d.Path]; ok {
		o.Date = c.Time.UTC().Format(time.DateOnly)
		o.Changed = c.Time.UTC().Format("2 January 2006")
		if repository, part := s.repository(); repository != "" {
			o.Commit = repository + part + "commit/" + c.Commit
		}
	}
	if *o == (origin{}) {
		return nil
	}
	return o
}

// repositoryURL returns the web URL of a file in the repository, or "". view is "blob" or "edit".
func (s *builder) repositoryURL(view, name string) string {
	repository, part := s.repository()
	if repository == "" {
		return ""
	}
	file := strings.TrimPrefix(routes.EscapePath(path.Join(s.options.Folder, name)), "./")
	return repository + part + view + "/HEAD/" + file
}

// repository returns the URL of the repository or "", and the separator that its host uses before "blob".
func (s *builder) repository() (address, part string) {
	address = strings.TrimSuffix(strings.TrimSuffix(s.options.Repository, "/"), ".git")
	part = "/"
	if strings.Contains(address, "gitlab") {
		part = "/-/"
	}
	return address, part
}

// elsewhere returns the repository URL for a linked file that the site doesn't copy.
func (s *builder) elsewhere(ref *corpus.Reference) string {
	if ref.Status != corpus.Resolved || ref.UnpublishedReason == "" || s.Corpus.Config.GitIgnores(ref.Path) {
		return ""
	}
	return s.repositoryURL("blob", ref.Path)
}
