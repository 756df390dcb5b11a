package corpus

import (
	"net/url"
	"path"
	"strconv"
	"strings"

	"atelier/internal/base/lockfile"
	"atelier/internal/corpus/filetree"
)

// mountedPath returns the real path for a clean path that may be written as in the source of the
// import, such as "domains/api/rest.md". A local file with that path takes precedence.
func (c *Corpus) mountedPath(name string) string {
	if c.imported == nil || lockfile.Contains(name) {
		return name
	}
	mounted := lockfile.LocalPath(name)
	if c == c.imported || (c.domainPath[mounted] != nil && c.domainPath[name] == nil) {
		return mounted
	}
	if exists, _, _ := c.tree.Find(name); exists || c.byPath[name+".md"] != nil {
		return name
	}
	exists, _, _ := c.tree.Find(mounted)
	inDomain := c.imported.enclosingDomain(mounted) != nil && c.enclosingDomain(name) == nil
	_, renamed := c.Successor(Name{Kind: PathName, Path: mounted})
	hasFormerName := renamed != nil || c.imported.former.byDomain[mounted] != nil
	if exists || inDomain || hasFormerName || c.byPath[mounted+".md"] != nil {
		return mounted
	}
	return name
}

// omittedDomain returns the short name of the omitted domain that a path of the source belongs to, or "".
func (c *Corpus) omittedDomain(name string) string {
	if c.Import == nil {
		return ""
	}
	name = strings.TrimSuffix(lockfile.SourcePath(name), ".md")
	for _, d := range c.Import.OmittedDomains {
		if filetree.InFolder(name, d.Path) && c.domainName[d.Name] == nil {
			return path.Base(d.Name)
		}
	}
	return ""
}

// isFromSource reports whether a path in a code span names a part of the source of the import.
func (c *Corpus) isFromSource(name string) bool {
	return c.imported != nil && (c.mountedPath(path.Clean(name)) != path.Clean(name) || c.omittedDomain(name) != "")
}

// markOmitted makes a reference external if its target wasn't imported. In an imported document,
// that applies to every missing target.
func (r *resolver) markOmitted(ref *Reference) {
	lock := r.c.Import
	if lock == nil || ref.Status == Resolved || ref.Status == External {
		return
	}
	page, known := lock.Omitted[r.c.omittedName(ref)]
	isOwnDomain := ref.Domain != nil && !ref.Domain.First.Imported()
	if ref.Kind != ToAntiPattern && ref.Domain == nil {
		known = r.c.omittedDomain(ref.Path) != ""
	}
	// A local Markdown link must also work on GitHub.
	if !r.d.Imported() && (!known || isOwnDomain || ref.Link != nil) {
		return
	}
	ref.Status = External
	ref.Problem = NoProblem
	ref.Target = nil
	ref.Domain = nil
	ref.Omitted = true
	if lock.SiteURL != "" && page != "" {
		onSite := &url.URL{Path: path.Clean("/" + page), Fragment: ref.Anchor}
		if ref.Kind == ToAntiPattern {
			onSite.Fragment = ref.Mention.Text // its row in the register
		}
		ref.OmittedURL = strings.TrimSuffix(lock.SiteURL, "/") + onSite.String()
	}
}

// omittedName returns the key of a reference's target in [lockfile.Lock.Omitted].
func (c *Corpus) omittedName(ref *Reference) string {
	switch m := ref.Mention; {
	case m == nil:
	case ref.Kind == ToAntiPattern, m.Prefix != "":
		return m.Text
	case ref.Kind == ToPrinciple:
		return c.omittedDomain(ref.Path) + " P" + strconv.Itoa(max(m.Principle, m.Number))
	}
	return strings.TrimSuffix(lockfile.SourcePath(ref.Path), ".md")
}

func (c *Corpus) isImportedDomain(name string) bool {
	return c.imported != nil && c.imported.domainName[name] != nil
}

// importedLinkPath is [resolver.fullPath] for an imported document, whose links can't reach local files.
func (r *resolver) importedLinkPath(name string) string {
	dir := path.Dir(lockfile.SourcePath(r.d.Path))
	if path.IsAbs(name) {
		dir = "."
	}
	inSource := path.Join(dir, name)
	if leavesRoot(inSource) {
		return inSource
	}
	return r.c.mountedPath(inSource)
}

// CurrentDomain is like [Corpus.DomainByName], but also accepts a former name.
func (c *Corpus) CurrentDomain(name string) *Domain {
	if row := c.former.byDomain[name]; row != nil && c.DomainByName(name) == nil {
		now, _ := c.Successor(row.Now)
		name = c.DomainFolderOf(now)
	}
	return c.DomainByName(name)
}
