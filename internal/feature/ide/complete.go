package ide

import (
	"cmp"
	"net/url"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// A Completion is text that can replace the word before the cursor.
type Completion struct {
	Text, Detail string
	Kind         Kind
}

// These patterns match the end of the line before the cursor. They can't use the parser, because
// an unfinished link or code span is only text.
var (
	openLink  = regexp.MustCompile(`(?:\]\(|^ {0,3}\[[^\]^]+\]: +)([^\s()]*)$`)
	openImage = regexp.MustCompile(`!\[[^\]]*\]\([^\s()]*$`)
	openCode  = regexp.MustCompile("`([^\\s`]*)$")
	openWord  = regexp.MustCompile(`[\w./#-]*$`)
	// qualifier is the word before a number, which may be on the previous line.
	qualifier = regexp.MustCompile(`([\pL\d/-]+)(?:['’]s)?(?: +| *\n[ >]*)$`)
)

// Complete returns up to 200 completions for an offset, and the span that each one replaces. It
// leaves out targets that would be back-links.
func Complete(c *corpus.Corpus, d *corpus.Document, offset int) ([]Completion, source.Span) {
	if slices.ContainsFunc(d.Fences, func(f *parse.Fence) bool { return touches(f.Span, offset) }) {
		return nil, source.Span{}
	}
	line := d.File.Text[d.File.LineSpan(d.File.Line(offset)).Start:offset]
	x := &completer{corpus: c, document: d, offset: offset, line: line, inCode: strings.Count(line, "`")%2 == 1}
	switch link, code := openLink.FindStringSubmatch(line), openCode.FindStringSubmatch(line); {
	case link != nil && !x.inCode:
		x.typed = link[1]
		if openImage.MatchString(line) {
			x.addOtherFiles(imageName.MatchString)
		} else {
			x.addPaths(x.linkTo)
			x.addOtherFiles(func(string) bool { return true })
		}
	case code != nil && x.inCode:
		x.typed = code[1]
		x.addNames()
		for _, a := range c.AntiPatterns {
			x.add(a.ID, Completion{a.ID, a.Summary, ID})
		}
		x.addPaths(path.Clean)
	default:
		x.typed = openWord.FindString(line)
		x.addNames()
	}
	return x.found[:min(len(x.found), maxResults)], source.Span{Start: offset - len(x.typed), End: offset}
}

type completer struct {
	corpus   *corpus.Corpus
	document *corpus.Document
	offset   int
	// line and typed are the line and the word before the cursor.
	line, typed string
	inCode      bool
	found       []Completion
}

// add offers a completion if key starts with the typed word. Case matters, so that ordinary
// words don't open a menu.
func (x *completer) add(key string, c Completion) {
	if strings.HasPrefix(key, x.typed) {
		x.found = append(x.found, c)
	}
}

// addNames offers principles, core principles, and the ids of registers.
func (x *completer) addNames() {
	scope := cmp.Or(x.namedDomain(), x.document.DomainAt(x.offset))
	for _, domain := range x.corpus.Domains {
		for _, p := range domain.Principles {
			switch hasOwnPrefix := p.Name() == p.ID(); {
			case domain == scope:
				x.add(p.ID(), Completion{x.citation(p.ID(), p.Title), domain.Name, Principle})
			case (scope == nil || hasOwnPrefix) && x.mayLinkTo(domain.First):
				x.add(p.ID(), Completion{x.citation(p.Name(), p.Title), domain.Name, Principle})
			}
		}
	}
	for _, core := range x.corpus.Cores {
		x.add(core.ID(), Completion{x.citation(core.ID(), core.Title), "core principle", Principle})
	}
	for _, register := range x.corpus.Registers {
		for _, e := range register.Entries {
			x.add(e.ID, Completion{e.ID, e.Title, ID})
		}
	}
}

// namedDomain returns the domain whose name is before the typed word, or nil.
func (x *completer) namedDomain() *corpus.Domain {
	const maxNameLength = 200
	end := x.offset - len(x.typed)
	match := qualifier.FindStringSubmatch(x.document.File.Text[max(0, end-maxNameLength):end])
	if match == nil {
		return nil
	}
	return cmp.Or(x.corpus.DomainByName(match[1]), x.corpus.DomainCalled(match[1]))
}

// citation returns "P4 (Title)" in a sentence, and "P4 Title" in code, cells, and parentheses.
func (x *completer) citation(name, title string) string {
	inParentheses := strings.Count(x.line, "(") > strings.Count(x.line, ")")
	switch {
	case x.inCode:
		return name + " " + title
	case inParentheses, strings.HasPrefix(strings.TrimLeft(x.line, " >"), "|"):
		return name + " " + parse.Escape(title)
	}
	return name + " (" + parse.Escape(title) + ")"
}

// addPaths offers documents, or the anchors of one document after "#". spell converts a path from
// the root to the form that is being typed.
func (x *completer) addPaths(spell func(string) string) {
	file, _, hasAnchor := strings.Cut(x.typed, "#")
	for _, d := range x.corpus.Documents {
		switch name, isSelf := spell(d.Path), d == x.document; {
		case !hasAnchor:
			if strings.Contains(name, file) && !isSelf && x.mayLinkTo(d) {
				x.found = append(x.found, Completion{name, d.Title, File})
			}
		case file == name, file == source.TrimMarkdownExt(name), file == "" && isSelf:
			for _, h := range d.Sections {
				x.add(file+"#"+h.Anchor, Completion{file + "#" + h.Anchor, h.Title, Heading})
			}
		}
	}
}

var imageName = regexp.MustCompile(`(?i)\.(a?png|avif|bmp|gif|ico|jpe?g|svg|tiff?|webp)$`)

// addOtherFiles offers the files that aren't documents as the destination of a link.
func (x *completer) addOtherFiles(fits func(name string) bool) {
	for _, name := range x.corpus.OtherFiles() {
		if len(x.found) >= maxResults {
			return
		}
		destination := x.linkTo(name)
		if !strings.Contains(destination, x.typed) || !fits(name) {
			continue
		}
		exists, isFolder, _ := x.corpus.Find(name)
		if exists && !isFolder && filetree.ExclusionReason(x.corpus.Selection(), name) == "" {
			x.found = append(x.found, Completion{Text: destination, Kind: File})
		}
	}
}

// linkTo returns the destination of a Markdown link to a path from the root.
func (x *completer) linkTo(name string) string {
	relative, _ := filepath.Rel(path.Dir(x.document.Path), name) // both start at the root
	switch relative = filepath.ToSlash(relative); {
	case strings.HasPrefix(x.typed, "/"):
		relative = "/" + x.corpus.Checkout.Folder + name
	case strings.HasPrefix(x.typed, "./"):
		relative = "./" + relative
	}
	return unsafeInLink.ReplaceAllStringFunc(relative, url.PathEscape)
}

var unsafeInLink = regexp.MustCompile(`[\s%#?()<>|\\]`)

func (x *completer) mayLinkTo(target *corpus.Document) bool {
	from := x.corpus.FolderOf(x.document)
	crosses := from != "" && target.Domain != nil && target.Domain.Path != from
	return !crosses || !x.corpus.IsBackLink(x.document, target.Path)
}
