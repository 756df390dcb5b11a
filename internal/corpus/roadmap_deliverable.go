package corpus

import (
	"context"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/parse"
)

// A Deliverable is a file or folder that the row of a phase names.
type Deliverable struct {
	// Path is relative to the corpus root.
	Path string `json:"path"`
	// Span is the place of the path, or of its name in a list in braces.
	Span source.Span `json:"-"`
	// Linked means that the path is the target of a Markdown link.
	Linked bool `json:"-"`
	Exists bool `json:"exists"`
	// ActualPath is the file's actual spelling if only the case differs.
	ActualPath string `json:"-"`
}

// maxDeliverables limits the deliverables of a roadmap. A list in braces has a path for every
// two bytes, so a hostile roadmap could take a lot of memory.
const maxDeliverables = 10_000

// maxDeliverableLength limits a path, in bytes, because each folder above it is looked up.
const maxDeliverableLength = 300

var (
	// pathWord is a word, which can contain lists in braces with spaces.
	pathWord = regexp.MustCompile(`[^\s{}()“”",;]+(?:\{[^{}]*\}[^\s{}()“”",;]*)*`)
	// pathEnd is the end of a path: a slash, or an extension such as .md.
	pathEnd = regexp.MustCompile(`(?:/|\.[a-z][a-z0-9]{0,5})$`)
)

// deliverables returns the paths in a cell, up to a limit. A path is a link, the manifest, or a word with a
// slash or in a code span: see [Corpus.deliverablePath]. domains/a/{b, c}.md stands for two paths.
func (c *Corpus) deliverables(roadmap *Document, cell *parse.Block, most int) []*Deliverable {
	var out []*Deliverable
	add := func(d *Deliverable) {
		if len(out) == most || len(d.Path) > maxDeliverableLength {
			return
		}
		if !d.Linked {
			d.Path = c.deliverablePath(d.Path)
		}
		if !fs.ValidPath(d.Path) {
			return
		}
		d.Exists, _, d.ActualPath = c.Find(d.Path)
		out = append(out, d)
	}
	text := cell.Prose.Text
	for _, at := range pathWord.FindAllStringIndex(text, -1) {
		word := strings.TrimRight(text[at[0]:at[1]], ".:")
		_, code := cell.Prose.InCode(at[0])
		_, linked := cell.Prose.InLink(at[0])
		isManifest := word == c.Config.Manifest
		looksLikePath := (code || isManifest || strings.Contains(word, "/")) && !strings.Contains(word, "//")
		if linked || !looksLikePath || strings.Count(word, "{") > 1 {
			continue
		}
		before, list, _ := strings.Cut(word, "{")
		list, after, braces := strings.Cut(list, "}")
		if !braces {
			add(&Deliverable{Path: word, Span: cell.Prose.Span(at[0], at[0]+len(word))})
			continue
		}
		start := at[0] + len(before) + 1
		for item := range strings.SplitSeq(list, ",") {
			if name := strings.TrimSpace(item); name != "" {
				from := start + strings.Index(item, name)
				add(&Deliverable{Path: before + name + after, Span: cell.Prose.Span(from, from+len(name))})
			}
			start += len(item) + 1
		}
	}
	for _, in := range cell.Prose.Inlines {
		if in.Kind != parse.LinkText || in.Link == nil || in.Link.Kind == parse.AutoLink {
			continue
		}
		if ref := roadmap.newResolver().destination(in.Link); ref.Path != "" {
			add(&Deliverable{Path: path.Clean(ref.Path), Span: in.Link.Span, Linked: true})
		}
	}
	return out
}

// deliverablePath returns the file or folder that a word names, or "". Most words with a slash are prose, such as
// "pub/sub". So a word must end like a path, or name something that exists in a domain, as domains/a/b and
// domains/a/*.md do.
func (c *Corpus) deliverablePath(word string) string {
	if pathEnd.MatchString(word) && !strings.ContainsAny(word, "*<") {
		return path.Clean(word)
	}
	name, _, _ := strings.Cut(word, "/*")
	if c.Document(name+".md") != nil {
		name += ".md"
	}
	if exists, _, _ := c.Find(name); exists && c.domainFolderAround(name) != "" {
		return name
	}
	return ""
}

// Plans reports whether the manifest or an incomplete phase plans a document.
func (c *Corpus) Plans(name string) bool { return c.planned[name] || c.Manifest.Plans(name) }

// findPlanned returns the missing documents that an incomplete phase names. A domain's folder means its principles.
// A Markdown link plans nothing, because it must work.
func (c *Corpus) findPlanned() map[string]bool {
	planned := map[string]bool{}
	for _, p := range xslices.Filter(c.phases, (*RoadmapPhase).isOpen) {
		for _, d := range p.Deliverables {
			switch {
			case d.Exists, d.Linked:
			case source.IsMarkdown(d.Path):
				planned[d.Path] = true
			case d.Path == c.DomainFolder(d.Path) && path.Ext(d.Path) == "":
				planned[config.PrinciplesOf(d.Path)] = true
			}
		}
	}
	return planned
}

// WithoutPlansFor returns the same corpus, except that neither the roadmap nor the manifest plans a document that an
// earlier revision has. Such a document was deleted or moved, so the links to it are broken.
func (c *Corpus) WithoutPlansFor(earlier *Corpus) *Corpus {
	isPlanned := func(name string) bool { return c.Document(name) == nil && c.Plans(name) }
	removed := xslices.Filter(earlier.Paths(), isPlanned)
	if len(removed) == 0 {
		return c
	}
	documents := xslices.Map(c.Documents, func(d *Document) *parse.Document { return d.Document })
	out := newCorpus(c.tree, c.Selection(), documents)
	out.findDomains()
	out.defineNames()
	for _, name := range removed {
		delete(out.planned, name)
		if row := out.Manifest.RowOf(name); row != nil {
			row.Planned = false
		}
	}
	_ = out.resolveReferences(context.Background()) // it fails only if its context ends
	return out
}
