package review

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// An adopted rule means what its document says around it: a heading such as "Mistakes to avoid" can reverse it. So
// agents read the whole document, and atelier adds only what the document lacks.

// ReadDocuments introduces a list of [Source.Pointer] items.
const ReadDocuments = "Read all of each document that applies to a changed file. " +
	"A document without paths applies to all code.\n"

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

// A Source is a document with adopted rules of one domain.
type Source struct {
	*corpus.Document
	// Paths are the globs of the code that any of its rules applies to. Without any, that is all source files.
	Paths []string

	domain  *Domain
	rules   []*Principle
	visible *parse.Document // see [Source.Copy]
}

// Sources returns the documents that have the domain's principles. A domain in atelier's own format has none.
func (d *Domain) Sources() (sources []*Source) {
	if !d.Selected() {
		return nil
	}
	for _, p := range d.Principles {
		if sources == nil || sources[len(sources)-1].Document != p.Document {
			sources = append(sources, &Source{Document: p.Document, domain: d})
		}
		last := sources[len(sources)-1]
		last.rules = append(last.rules, p)
	}
	for _, s := range sources {
		s.Paths = corpus.JoinScopes(xslices.Map(s.rules, func(p *Principle) []string { return p.Paths }))
	}
	return sources
}

// Label returns the path of the document in Markdown, with the paths of its rules if they have any.
func (s *Source) Label(at Location) string { return codeSpan(at.Corpus+s.Path) + onlyFor(s.Paths) }

// Pointer returns a list item with the scope and the [Source.Notes] of the document, after a link to it.
func (s *Source) Pointer(link string) string {
	notes := strings.ReplaceAll(strings.TrimSuffix(s.Notes(), "\n"), "\n", "\n  ")
	return "- " + link + onlyFor(s.Paths) + "\n  " + notes + "\n"
}

// Notes returns a list of what the document doesn't say: how to cite its rules, which of them have narrower paths, the
// exceptions, and the mistakes that other documents list.
func (s *Source) Notes() string {
	var m markup
	notes := append([]string{s.howToCite()}, s.narrowerScopes()...)
	for _, p := range s.rules {
		for _, w := range p.Waivers {
			notes = append(notes, p.reference()+": "+m.waiver(w))
		}
		for _, v := range p.Violations {
			if !slices.ContainsFunc(v.Rows, func(row *Row) bool { return row.Document == s.Document }) {
				mistake := m.violation(v)
				notes = append(notes, p.reference()+": One mistake that breaches it is “"+mistake+"”.")
			}
		}
	}
	for _, w := range s.domain.Other.Waivers {
		if w.Violation.Document == s.Document {
			notes = append(notes, m.waiver(w))
		}
	}
	return "- " + strings.Join(notes, "\n- ") + "\n"
}

func (s *Source) howToCite() string {
	first := s.rules[0]
	switch {
	case len(s.rules) == 1:
		return "Cite it as " + codeSpan(first.Citation) + "."
	case !slices.ContainsFunc(s.rules, func(p *Principle) bool { return !p.HasWrittenID }):
		return "Cite a rule by its id, as in " + codeSpan(first.Citation) + "."
	}
	return "Cite a rule as " + codeSpan(s.domain.Key+": TITLE") + ", with its heading or its first sentence."
}

// narrowerScopes names the rules that don't have the paths of the whole document, with one sentence per scope.
func (s *Source) narrowerScopes() []string {
	var scopes []string
	names := map[string][]string{}
	for _, p := range s.rules {
		if scope := onlyFor(p.Paths); !slices.Equal(p.Paths, s.Paths) {
			scopes = append(scopes, scope)
			names[scope] = append(names[scope], p.reference())
		}
	}
	return xslices.Map(unique(scopes), func(scope string) string {
		return "These rules have their own paths" + scope + ": " + strings.Join(names[scope], "; ")
	})
}

// reference returns the words by which a reader finds an adopted rule in its document.
func (p *Principle) reference() string {
	var m markup
	title := "“" + m.text(p.Title, p.TitleCode...) + "”"
	if p.HasWrittenID {
		title = m.text(p.Citation) + " " + title
	}
	if context := cmp.Or(p.Introduction.Text, p.Caption); context != "" {
		title += " (under “" + m.text(context) + "”)"
	}
	return title
}

// Copy returns the whole document for a tool that can't follow a pointer. It has no comments, and its links work at
// the location. The front matter becomes a code block. The error is that of [parse.Document.CleanText].
func (s *Source) Copy(at Location) (string, error) {
	if s.visible == nil {
		text, err := s.withoutAgentBlock().CleanText(false)
		if err != nil {
			return "", err
		}
		s.visible = parse.Bytes(s.Path, []byte(text))
	}
	text := at.withLinks(s.visible, s.LocalLinks())
	front := s.visible.File.Slice(s.visible.Front.Span)
	body := contained(strings.Trim(strings.TrimPrefix(text, front), "\n")) + "\n"
	if front == "" {
		return body, nil
	}
	return codeBlock(front) + "\n" + body, nil
}

// withoutAgentBlock returns the document without the block that atelier writes into a file such as AGENTS.md.
func (s *Source) withoutAgentBlock() *parse.Document {
	for _, g := range s.Generated {
		if g.Name == "agents" {
			text := s.File.Text[:g.Begin.Span.Start] + s.File.Text[g.End.Span.End:]
			return parse.Bytes(s.Path, []byte(text))
		}
	}
	return s.Document.Document
}
