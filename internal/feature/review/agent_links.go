package review

import (
	"path"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A Location says how a file for agents reaches the files of the corpus. The zero value is the root of the corpus.
type Location struct {
	// Project is the path from the file to the top of the project, and Corpus is the path from there to the corpus.
	// Each is empty, or has a trailing slash.
	Project, Corpus string
	// Detached means that the corpus is in another repository, so no link can reach it.
	Detached bool
}

// Link returns a Markdown link to a file of the project.
func (at Location) Link(name string) string {
	return "[" + codeSpan(name) + "](" + destination(at.Project+name) + ")"
}

// withLinks returns a text with links that work at the location. They are relative to the document that has the
// [corpus.Document.LocalLinks]. A link that can't work becomes its text.
func (at Location) withLinks(text *parse.Document, links map[string]*corpus.Reference) string {
	return text.WithDestinations(func(old string) (string, bool) {
		ref := links[old]
		switch {
		case ref == nil:
			return "", false
		case at.Detached, ref.Status != corpus.Resolved && ref.Target == nil:
			return "", true
		}
		return ref.LinkTo(destination(path.Join(at.Project, at.Corpus, ref.Path))), true
	})
}

// Copy returns a whole document for a project that can't link to it. It has no comments, and its links work at
// the location. The front matter becomes a code block. The error is that of [parse.Document.CleanText].
func (at Location) Copy(d *corpus.Document) (string, error) {
	text, err := d.CleanText()
	if err != nil {
		return "", err
	}
	visible := parse.Bytes(d.Path, []byte(text))
	text = at.withLinks(visible, d.LocalLinks())
	front := visible.File.Slice(visible.Front.Span)
	body := contained(strings.Trim(strings.TrimPrefix(text, front), "\n")) + "\n"
	if front == "" {
		return body, nil
	}
	return codeBlock(front) + "\n" + body, nil
}
