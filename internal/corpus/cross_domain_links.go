package corpus

import (
	"path"
	"slices"

	"atelier/internal/base/config"
	"atelier/internal/parse"
)

// A Crossing is a reference from one domain folder to another, or between a domain and a guide that has a Since.
// Only crossings have a direction.
type Crossing struct {
	*Reference
	// OwnerPath is the path of the document that owns the target. Owner is that document, or nil if it is only planned.
	OwnerPath string
	Owner     *Document
	// Folder is the folder of the owner's domain, which may only be planned. For a guide, it is the path.
	Folder string
}

// Crossings returns the references to other domain folders. It leaves out generated blocks and
// references to the core document. A reference link counts at its definition.
func (d *Document) Crossings() []Crossing {
	c := d.corpus
	from := c.FolderOf(d)
	if from == "" && d.Kind != KindGuide {
		return nil
	}
	var out []Crossing
	for _, ref := range slices.Concat(d.References, d.BareURLs) {
		// The link, the label's definition, or the path has a reference of its own.
		countsElsewhere := ref.InLink || ref.usesLabel || (ref.scope != nil && ref.scope.byPath)
		if ref.Generated || ref.Role == Defines || countsElsewhere {
			continue
		}
		x := Crossing{Reference: ref, OwnerPath: c.ownerOf(ref)}
		x.Owner = c.Document(x.OwnerPath)
		switch {
		case x.Owner == nil:
			x.Folder = c.domainFolderAround(x.OwnerPath)
		case x.Owner.Domain != nil:
			x.Folder = x.Owner.Domain.Path
		case x.Owner.Kind == KindGuide && d.Domain != nil:
			x.Folder = x.OwnerPath
		}
		if x.Folder != "" && x.Folder != from {
			out = append(out, x)
		}
	}
	return out
}

// A Direction says whether a link between two domains goes to older or to later work.
type Direction uint8

// The directions of links.
const (
	// Unordered means that the ends have the same date, or that one has none.
	Unordered Direction = iota
	Forward
	Backward
)

// DirectionOf returns the direction of a link to a written or planned document of another domain. [Corpus.DateOf]
// orders the two ends. Every link from the core document goes backward.
func (c *Corpus) DirectionOf(from *Document, to string) Direction {
	source := c.DateOf(from.Path)
	target := c.DateOf(to)
	switch {
	case from == c.Core && (c.Manifest != nil || c.HasRoadmap()):
		return Backward
	case source.Source == Undated || target.Source == Undated:
		return Unordered
	case source.Since.Before(target.Since):
		return Backward
	case target.Since.Before(source.Since):
		return Forward
	}
	return Unordered
}

// IsBackLink reports whether a crossing to a path needs an acknowledgement that the manifest lacks.
func (c *Corpus) IsBackLink(from *Document, to string) bool {
	return c.DirectionOf(from, to) == Backward && c.Manifest.Acknowledges(from.Path, to) == nil
}

// FolderOf returns the folder of a document's domain or of the core document. It returns "" for
// other documents, whose links have no direction.
func (c *Corpus) FolderOf(d *Document) string {
	switch {
	case d.Domain != nil:
		return d.Domain.Path
	case d == c.Core:
		return path.Dir(d.Path)
	}
	return ""
}

// ownerOf returns the path of the written or planned document that owns the target of a reference, or "".
// For example, an anti-pattern belongs to the document that explains it, and not to the register that lists it.
func (c *Corpus) ownerOf(ref *Reference) string {
	a := ref.AntiPattern
	if linked := c.antiByID[ref.Anchor]; linked != nil && linked.Document == ref.Target {
		a = linked
	}
	switch {
	case a != nil:
		return c.ownerOfAntiPattern(a)
	case ref.Target != nil:
		return ref.Target.Path
	case ref.Status == Resolved, ref.Status == Planned:
		return c.ownerOfPath(ref.Path)
	case ref.Status == External && ref.Link != nil:
		name, _ := c.repositoryFile(ref.Link.Destination)
		return c.ownerOfPath(name)
	}
	return ""
}

// ownerOfAntiPattern returns the document that explains an anti-pattern. If that document isn't in the domain
// that the id starts with, it returns the principles of that domain.
func (c *Corpus) ownerOfAntiPattern(a *AntiPattern) string {
	home := ""
	if a.Home != nil {
		home = c.ownerOfPath(a.Home.Path)
	}
	if a.Domain != nil && c.domainFolderAround(home) != a.Domain.Path {
		return a.Domain.First.Path
	}
	return home
}

// ownerOfPath is like ownerOf, for a path. Folders and files other than documents belong to the principles of
// the domain around them.
func (c *Corpus) ownerOfPath(name string) string {
	if c.Document(name) != nil || c.Plans(name) {
		return name
	}
	dir := c.domainFolderAround(name)
	if dir == "" {
		return ""
	}
	if d := c.domainPath[dir]; d != nil {
		return d.First.Path
	}
	return config.PrinciplesOf(dir)
}

// domainFolderAround returns the folder of the written or planned domain that is or contains a path, or "".
func (c *Corpus) domainFolderAround(name string) string {
	for dir := path.Clean(name); dir != "." && dir != "/"; dir = path.Dir(dir) {
		if c.Core != nil && dir == path.Dir(c.Core.Path) {
			return ""
		}
		if c.domainPath[dir] != nil || c.plannedDomain(dir) {
			return dir
		}
	}
	return ""
}

// Cites reports whether rules check the target of a reference. They check links and paths in code
// spans, and other paths that must exist, outside generated blocks. Each target is checked once:
//
//   - If the text of a link is the path of its target, only the link counts.
//   - If a link uses a label, only the definition of the label counts.
//   - A number such as P4 has no path, so it never counts.
func (r *Reference) Cites() bool {
	countsElsewhere := r.InLink || r.usesLabel
	isHarmlessText := r.Bare && r.Problem == NoProblem && !(r.mustExist && r.Status == Planned)
	if r.Generated || countsElsewhere || isHarmlessText {
		return false
	}
	isPath := r.Mention != nil && r.Mention.Path != ""
	return r.Link != nil || isPath
}

// markLinkTexts marks the mentions that are inside a link to the same target.
func (d *Document) markLinkTexts() {
	links := slices.Clone(d.Links)
	slices.SortStableFunc(links, func(a, b *parse.Link) int { return a.Whole.Start - b.Whole.Start })
	next := 0
	for i, m := range d.Mentions {
		for next < len(links) && links[next].Whole.End <= m.Span.Start {
			next++
		}
		if next == len(links) {
			return
		}
		text := d.byMention[i]
		link := d.byLink[links[next]]
		if text != nil && link != nil && links[next].Whole.Encloses(m.Span) {
			text.InLink = text.Path == link.Path
		}
	}
}
