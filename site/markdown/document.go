package markdown

import (
	"path"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"atelier/internal/base/source"
	"atelier/internal/parse"
)

// A Document is a parsed document that is ready to be rendered. It is immutable.
type Document struct {
	doc   *parse.Document
	tree  ast.Node
	title *parse.Section // or nil
	// untitled means that the text has no title, not even in raw HTML.
	untitled bool

	sections map[int]*parse.Section // by start of the heading's text
	links    map[int]*parse.Link    // by position
	leaves   map[int]ast.Node       // blocks with text, by start of the first line
	levels   map[int]int            // of headings, by start of the text
	htmlIDs  map[int][]string       // the ids that raw HTML sets, by offset of the tag

	childMarks map[ast.Node][]childMark // by parent
}

// Level returns the nesting depth of a heading, starting at 1. Unlike the source, a page never skips a level.
func (d *Document) Level(sec *parse.Section) int { return d.levels[sec.Span.Start] }

// siteIDPrefix is the prefix of the site's own ids. Heading ids are lowercase, and raw HTML can't use the prefix.
const siteIDPrefix = "A-"

// NewDocument indexes the syntax tree of a document. See [TitleSection] for defaultTitle.
func NewDocument(d *parse.Document, tree ast.Node, defaultTitle string) *Document {
	out := &Document{
		doc: d, tree: tree, sections: map[int]*parse.Section{}, links: map[int]*parse.Link{},
		leaves: make(map[int]ast.Node, len(d.Blocks)), levels: map[int]int{}, childMarks: map[ast.Node][]childMark{},
	}
	for _, sec := range d.Sections {
		out.sections[sec.Span.Start] = sec
	}
	for _, l := range d.Links {
		out.links[l.At] = l
	}
	out.htmlIDs = htmlIDs(d, out.sections)
	var above, quoted []int // source levels of the enclosing headings, outside and inside a block quote
	title, untitled := TitleSection(d, defaultTitle)
	out.title = title
	out.untitled = untitled
	if untitled || !slices.ContainsFunc(d.Sections, func(s *parse.Section) bool { return s.Level == 1 }) {
		above = []int{0} // the title is above all headings
	}
	_ = ast.Walk(out.tree, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		if n.Type() == ast.TypeInline {
			return ast.WalkSkipChildren, nil
		}
		out.markChildren(n)
		if h, ok := n.(*ast.Heading); ok && h.Lines().Len() > 0 {
			if title != nil && title.Level > 1 && h.Lines().At(0).Start == title.Span.Start {
				above = []int{0}
			} else if inQuote(h) {
				quoted = pushLevel(quoted, h.Level)
			} else {
				above = pushLevel(above, h.Level)
				quoted = nil
			}
			out.levels[h.Lines().At(0).Start] = len(above) + len(quoted)
		}
		if n.Type() == ast.TypeBlock && n.Lines().Len() > 0 {
			out.leaves[n.Lines().At(0).Start] = n
		}
		return ast.WalkContinue, nil
	})
	return out
}

// TitleSection returns the section whose heading is the title, or nil. The result untitled is true if the text has no
// title, not even in raw HTML. The argument defaultTitle is the title that the page gets in that case, or "".
func TitleSection(d *parse.Document, defaultTitle string) (title *parse.Section, untitled bool) {
	isShownTitle := func(t *parse.RawHTML) bool { return t.Tag == "h1" && t.Policy == parse.Shown }
	switch {
	case slices.ContainsFunc(d.RawHTML, isShownTitle):
		return nil, false
	case len(d.Sections) == 0 || d.Sections[0].Span.Len() == 0:
		return nil, true
	case d.Sections[0].Level > 1 && !repeatsTitle(d, d.Sections[0], defaultTitle):
		return nil, true
	}
	return d.Sections[0], false
}

// repeatsTitle reports whether a heading starts the text and repeats the title in the front matter. Without a
// title, it compares the heading with the default title, and with the names of the file and its folder.
func repeatsTitle(d *parse.Document, sec *parse.Section, defaultTitle string) bool {
	if slices.Index(d.Blocks, sec.Block) != 0 {
		return false
	}
	if d.Title != "" {
		return d.TitleSpan.Start < d.Front.Span.End && strings.EqualFold(sec.Text, d.Title)
	}
	if strings.EqualFold(sec.Text, defaultTitle) {
		return true
	}
	folder, file := path.Split(source.TrimMarkdownExt(d.File.Path))
	return strings.EqualFold(sec.Anchor, file) || strings.EqualFold(sec.Anchor, path.Base(folder))
}

// htmlIDs returns the ids that raw HTML sets, including the ids of HTML headings.
func htmlIDs(d *parse.Document, sections map[int]*parse.Section) map[int][]string {
	if len(d.RawHTML) == 0 {
		return nil
	}
	out := map[int][]string{}
	for _, id := range d.Anchors.All() {
		at, _ := d.Anchors.Lookup(id)
		if sec := sections[at.Start]; (sec == nil || sec.Anchor != id) && !strings.HasPrefix(id, siteIDPrefix) {
			out[at.Start] = append(out[at.Start], id)
		}
	}
	return out
}

// pushLevel updates the stack of enclosing heading levels for a new heading.
func pushLevel(above []int, level int) []int {
	for len(above) > 0 && above[len(above)-1] >= level {
		above = above[:len(above)-1]
	}
	return append(above, level)
}

func inQuote(n ast.Node) bool {
	for p := n.Parent(); p != nil; p = p.Parent() {
		if p.Kind() == ast.KindBlockquote {
			return true
		}
	}
	return false
}

// TitleID returns the anchor of the title, which [Document.Article] omits, or "".
func (d *Document) TitleID() string {
	if d.title == nil {
		return ""
	}
	return d.title.Anchor
}
