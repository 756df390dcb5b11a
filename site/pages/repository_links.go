package pages

import (
	"path"
	"time"

	"atelier/internal/corpus"
)

// An origin describes the source file of a page and its last change.
type origin struct {
	Source        string
	Changed, Date string // for people, and for machines
	Commit        string // the address of the commit, or ""
}

// originOf returns the origin of a document, or nil if it is unknown.
func (s *builder) originOf(d *corpus.Document) *origin {
	repository := s.options.Repository
	o := &origin{Source: repository.File(s.repositoryPath(d.Path))}
	if c, ok := s.Changes[d.Path]; ok {
		o.Date = c.Time.UTC().Format(time.DateOnly)
		o.Changed = c.Time.UTC().Format("2 January 2006")
		o.Commit = repository.Commit(c.Commit)
	}
	if *o == (origin{}) {
		return nil
	}
	return o
}

// repositoryPath returns the path of a file of the corpus from the top of the repository.
func (s *builder) repositoryPath(name string) string { return path.Join(s.options.Folder, name) }

// elsewhere returns the repository URL for a linked file that the site doesn't copy.
func (s *builder) elsewhere(ref *corpus.Reference) string {
	if ref.Status != corpus.Resolved || ref.UnpublishedReason == "" || s.Corpus.Checkout.GitIgnores(ref.Path) {
		return ""
	}
	return s.options.Repository.File(s.repositoryPath(ref.Path))
}
