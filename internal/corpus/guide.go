package corpus

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// Guides returns the documents of the kind [KindGuide], by path.
func (c *Corpus) Guides() []*Document {
	return xslices.Filter(c.Documents, func(d *Document) bool { return d.Kind == KindGuide })
}

// CollectionOf returns the folder of a guide's collection, such as "languages".
func (c *Corpus) CollectionOf(guide *Document) string { return c.collectionOf(guide.Path) }

// GuideName returns the name of a guide within its collection. The guides in a folder share it: "go" for both
// languages/go.md and languages/go/errors.md.
func (c *Corpus) GuideName(guide *Document) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(guide.Path, c.CollectionOf(guide)+"/"), "/")
	return source.TrimMarkdownExt(name)
}

// isGuide reports whether a document outside of domains is a guide. The index of a whole collection isn't one.
func (c *Corpus) isGuide(d *Document) bool {
	folder := c.collectionFolder(d.Path)
	isIndex := path.Dir(d.Path) == folder && source.IndexName(d.Path) != ""
	return folder != "" && !isIndex && c.HasDomains()
}

// collectionFolder returns the folder of the collection that contains a path. It returns "" outside of collections,
// and for a collection without a folder, which says nothing about its files.
func (c *Corpus) collectionFolder(name string) string {
	for _, glob := range c.Config.Collections {
		if root := filetree.CollectionRoot(glob); root != "." && config.MatchDocument([]string{glob}, name) {
			return root
		}
	}
	return ""
}

// onlyApplies reports whether a document cites principles, and shows no sign of its own: no heading, no trace table,
// and no "derives from" sentence. Then its folder isn't a domain, even if it is named first-principles.md.
func onlyApplies(d *Document) bool {
	cites := func(m *parse.Mention) bool { return m.Kind == parse.PrincipleMention || m.Principle > 0 }
	isTrace := func(t *parse.Table) bool { return t.HasColumn("p-rule") }
	return len(d.Principles) == 0 && slices.ContainsFunc(d.Mentions, cites) &&
		!slices.ContainsFunc(d.Tables, isTrace) && !tracesPrinciple(d)
}

// numberedLabel matches the start of a line such as "### Go Rule 1: ", "**GO-P1. ", or "### 1. ". Guides also
// number their steps and main sections, so it doesn't match "1. " or "## 1. ". Without punctuation, a number may be a
// version, so it counts only in a heading such as "### Rule 1 " or "### GO-1 ".
var numberedLabel = regexp.MustCompile(
	`^(?:###+ |(?:##+ \pL+ |[^\pL\d]*)\pL[\pL-]* ?)\d+[*_]*(?:[.:)]| [—–-])[*_]* ` +
		`|^##+ (?:Rule |Principle |[A-Z]+-P?)\d+ `)

// tracesPrinciple reports whether a document has a "derives from" sentence. A language may say that about its
// style, so there the sentence counts only after a numbered label in its section. Such a label may be a principle with
// a wrong heading.
func tracesPrinciple(d *Document) bool {
	derives := func(b *parse.Block) bool { return len(b.DerivedCores()) > 0 }
	if !filetree.InFolder(d.Path, languagesFolder) {
		return slices.ContainsFunc(d.Blocks, derives)
	}
	const deepest = 6
	labelLevel := 0 // a heading up to this level ends the text of the label; 0 means no label
	for _, b := range d.Blocks {
		level := deepest
		if b.Kind == parse.HeadingBlock && b.Section != nil {
			level = b.Section.Level
			if level <= labelLevel {
				labelLevel = 0
			}
		}
		line := d.File.Slice(d.File.LineSpan(d.File.Line(b.Span.Start)))
		mayBeLabel := b.Table == nil && b.Span.Start > d.TitleSpan.Start // a title may be "Python 3: Style"
		if labelLevel == 0 && mayBeLabel && numberedLabel.MatchString(line) {
			labelLevel = level
		}
		if labelLevel > 0 && derives(b) {
			return true
		}
	}
	return false
}
