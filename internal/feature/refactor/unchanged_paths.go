package refactor

import (
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// A pathSearch finds the text that still names one moved file or folder.
type pathSearch struct {
	pathPair
	// oldNames and newNames are its paths from the root, with and without the extension and escapes.
	oldNames, newNames []string
	isFolder           bool
	// nameSuffices means that the file name alone is outdated: it changes, and no other document has it.
	nameSuffices bool
}

func (p *Plan) newPathSearch(after *corpus.Corpus, moved pathPair) *pathSearch {
	names := func(name string) []string {
		all := []string{name, source.TrimMarkdownExt(name)}
		for _, name := range all {
			all = append(all, (&url.URL{Path: name}).EscapedPath())
		}
		slices.Sort(all)
		return slices.Compact(all)
	}
	hasName := func(d *corpus.Document) bool { return path.Base(d.Path) == path.Base(moved.old) }
	return &pathSearch{
		pathPair:     moved,
		oldNames:     names(moved.old),
		newNames:     names(moved.new),
		isFolder:     p.folders[moved.old] != "",
		nameSuffices: !slices.ContainsFunc(after.Documents, hasName),
	}
}

// pageEnd matches what can follow the name of a file or page. It doesn't match in "a/b.png" and "a.png".
var pageEnd = regexp.MustCompile(`^(?:\.html|/|/index\.html)?\.?(?:$|[^\pL\pN_./-])`)

// offsetsIn returns the places that name the old path.
//
// For example, guide/a.md is named by "./a.md" next to it, "/guide/a/", and "guide/a", but not by "api/a.md" or "a".
func (s *pathSearch) offsetsIn(file *source.File) (offsets []int) {
	const context = 500 // bytes
	for _, old := range s.oldNames {
		name := path.Base(old)
		for _, at := range wordOffsets(file.Text, name) {
			end := at + len(name)
			before := file.Text[max(file.LineSpan(file.Line(at)).Start, at-context):at]
			after := file.Text[end:min(len(file.Text), end+context)]
			continues := s.isFolder && strings.HasPrefix(after, "/")
			if !continues && !pageEnd.MatchString(after) {
				continue
			}
			written := pathAtEnd(before+name, old)
			isWord := written == name && path.Ext(name) == "" && !strings.HasPrefix(after, "/") &&
				!strings.HasPrefix(after, ".html")
			if !isWord && s.isOutdated(path.Dir(file.Path), written, old) {
				offsets = append(offsets, at)
			}
		}
	}
	return offsets
}

// pathAtEnd returns the path that a text ends with. It may contain spaces only within a known path.
func pathAtEnd(text, known string) string {
	text = strings.ReplaceAll(text, `\`, "/")
	if !strings.HasSuffix(text, known) {
		known = path.Base(known)
	}
	start := strings.TrimRightFunc(strings.TrimSuffix(text, known), func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("_./%-", r)
	})
	return text[len(start):]
}

// isOutdated reports whether a path, written in a folder, fits one old name better than any new name.
func (s *pathSearch) isOutdated(folder, written, old string) bool {
	relative := path.Join(folder, written)
	switch {
	case relative == s.old:
		return true
	case relative == source.TrimMarkdownExt(s.old):
		return !slices.Contains(s.newNames, written) // a.md and a/index.md have the same URL
	case relative == s.new, relative == source.TrimMarkdownExt(s.new):
		return false
	}
	isNameOnly := !strings.Contains(written, "/")
	written = path.Join("/", written)
	old = "/" + old
	fit := 0
	switch {
	case strings.HasSuffix(written, old):
		fit = len(old)
	case strings.HasSuffix(old, written) && (!isNameOnly || s.nameSuffices):
		fit = len(written)
	}
	fitsAsWell := func(name string) bool { return len("/"+name) >= fit && strings.HasSuffix(written, "/"+name) }
	return fit > 0 && !slices.ContainsFunc(s.newNames, fitsAsWell)
}

var pathInText = regexp.MustCompile(`[\pL\pN_.%@/+-]*[./][\pL\pN_.%@/+-]*[\pL\pN_/]`)

// strandedPaths lists the relative paths in moved files that meant another file at the old place, such as the path
// of an include. References aren't listed, because they were updated.
func (p *Plan) strandedPaths(after *corpus.Corpus, files fs.FS) (places []Place) {
	for _, moved := range p.movedData {
		name := p.Moves[moved.Path]
		file := searchableFile(files, name)
		if file == nil {
			continue
		}
		for _, at := range pathInText.FindAllIndex(withoutReferences(file, after.Document(name)), -1) {
			written, _ := url.PathUnescape(file.Text[at[0]:at[1]])
			target := path.Join(path.Dir(moved.Path), written)
			if written == "" || path.IsAbs(written) || path.Join(path.Dir(name), written) == p.newPath(target) {
				continue
			}
			if p.mayBeRelative(written, target) && len(places) < maxSkipped {
				places = append(places, excerptAt(file, at[0]))
			}
		}
	}
	return places
}

// mayBeRelative reports whether a path is meant to start at its file. If it does, it names target.
func (p *Plan) mayBeRelative(written, target string) bool {
	exists, _, _ := p.corpus.Find(target)
	if exists || strings.HasPrefix(written, "../") {
		return true
	}
	// An import or the URL of a page has no extension.
	matches, _ := fs.Glob(p.files, target+".*") // the path has no wildcards
	return strings.Contains(written, "/") && len(matches) > 0
}

// withoutReferences returns the text of a file, with spaces in place of the references of its document, if any.
func withoutReferences(file *source.File, d *corpus.Document) []byte {
	text := []byte(file.Text)
	if d == nil || d.File.Text != file.Text {
		return text
	}
	blank := func(span source.Span) { copy(text[span.Start:], strings.Repeat(" ", span.Len())) }
	for _, ref := range slices.Concat(d.References, d.BareURLs, unusedDefinitions(d)) {
		switch {
		case ref.Link == nil && hasTarget(ref):
			blank(ref.Span)
		case ref.Link == nil, ref.Status == corpus.External:
		case ref.Link.Kind == parse.HTMLLink: // other attributes may have paths too
			blank(ref.Link.Span)
		default:
			blank(ref.Link.Whole)
			blank(ref.Link.Span)
		}
	}
	return text
}
