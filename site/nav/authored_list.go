package nav

import (
	"cmp"
	"maps"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
)

// A Format is a way to write a navigation list.
type Format int

// The formats of lists.
const (
	Setting    Format = iota // site.nav in atelier.yaml
	Summary                  // SUMMARY.md of mdBook or GitBook
	MkDocs                   // nav in mkdocs.yml, .nav.yml, or .pages
	Docusaurus               // a sidebars file, which names documents by id
)

// A List is an order of documents that the authors wrote down.
type List struct {
	Format Format
	File   *source.File
	// Folder is the folder that targets are relative to.
	Folder  string
	Entries []config.NavEntry
	// HasGeneratedPages means that a plugin may provide targets that aren't files.
	HasGeneratedPages bool

	ids map[string]string // the paths of documents by Docusaurus id, or by the URL of a MkDocs page
}

// Lists returns the setting, if there is one, and then at most one list per folder, sorted by folder.
func Lists(c *corpus.Corpus) []*List {
	var lists []*List
	if entries := c.Config.Site.Nav; len(entries) > 0 {
		file, _ := c.Config.Location("site.nav")
		lists = append(lists, &List{Format: Setting, File: file, Folder: ".", Entries: entries})
	}
	generators := map[string]*corpus.Generator{}
	for _, g := range c.Generators() {
		generators[g.Content] = g
	}
	for _, folder := range slices.Sorted(maps.Keys(folderContents(c.Documents))) {
		l := cmp.Or(
			summaryList(c, folder),
			generatorList(c, generators[folder]),
			mkDocsList(c, folderFile(c, folder, PagesFiles...), folder),
		)
		if l != nil {
			lists = append(lists, l)
		}
	}
	return lists
}

func generatorList(c *corpus.Corpus, g *corpus.Generator) *List {
	switch {
	case g == nil || g.IsSecondary():
	case g.Menu == corpus.MkDocsMenu:
		return mkDocsList(c, File(c, ".", g.File), g.Content)
	case g.Menu == corpus.DocusaurusMenu:
		return sidebarsList(c, g)
	}
	return nil
}

// pagePlugin matches the MkDocs plugins that add pages or change their paths.
var pagePlugin = regexp.MustCompile(`(?m)^[ \t]*(?:- +)?(?:i18n|gen-files|monorepo|multirepo):?[ \t]*$`)

func mkDocsList(c *corpus.Corpus, file *source.File, folder string) *List {
	if file == nil {
		return nil
	}
	entries, _ := config.ParseMkDocsNav(file)
	if len(entries) == 0 {
		return nil
	}
	l := &List{
		Format:            MkDocs,
		File:              file,
		Folder:            folder,
		Entries:           entries,
		HasGeneratedPages: pagePlugin.MatchString(file.Text),
		ids:               map[string]string{},
	}
	for _, e := range l.Links() {
		if exists, _, _ := c.Find(path.Join(folder, e.Target)); !exists && strings.HasSuffix(e.Target, "/") {
			l.ids[e.Target] = documentAtURL(c, folder, e.Target)
		}
	}
	return l
}

// documentAtURL returns the path of the document that MkDocs publishes at a URL such as "blog/news/", or "". The
// URL starts at the root of the site, which is the folder of the list or one above it.
func documentAtURL(c *corpus.Corpus, folder, address string) string {
	for root := folder; ; root = path.Dir(root) {
		if d := c.Document(path.Join(root, address) + ".md"); d != nil {
			return d.Path
		}
		if root == path.Dir(root) {
			return ""
		}
	}
}

// Links returns the entries that have a target, at any depth.
func (l *List) Links() []config.NavEntry { return appendLinks(nil, l.Entries) }

func appendLinks(links, entries []config.NavEntry) []config.NavEntry {
	for _, e := range entries {
		if e.Target != "" {
			links = append(links, e)
		}
		links = appendLinks(links, e.Children)
	}
	return links
}

// Path returns the file or folder that an entry names, relative to the corpus root. It may not exist.
// Path returns "" for a URL and for an entry without a target.
func (l *List) Path(e config.NavEntry) string {
	target, _, _ := strings.Cut(e.Target, "#")
	switch {
	case target == "" || isWebURL(target):
		return ""
	case isWildcard(e):
		target = path.Dir(target)
	case l.ids[target] != "":
		return l.ids[target]
	case l.Format == Summary:
		if decoded, err := url.PathUnescape(target); err == nil {
			target = decoded
		}
	}
	return path.Join(l.Folder, target)
}

// Retarget returns the target of an entry whose file or folder moves. The new path is relative to the list's folder.
func (l *List) Retarget(c *corpus.Corpus, e config.NavEntry, newPath string) string {
	if d := c.Document(l.Path(e)); d != nil && l.Format == Docusaurus {
		return documentID(d, trimNumbers(source.TrimMarkdownExt(newPath)))
	}
	switch _, fragment, hasFragment := strings.Cut(e.Target, "#"); {
	case hasFragment:
		return newPath + "#" + fragment
	case isWildcard(e):
		return newPath + "/*"
	case strings.HasSuffix(e.Target, "/") && l.ids[e.Target] == "":
		return newPath + "/"
	}
	return newPath
}

// isWildcard reports whether an entry stands for the rest of a folder, as "guides/*" and "..." do.
func isWildcard(e config.NavEntry) bool { return e.Target == "..." || path.Base(e.Target) == "*" }

func isWebURL(target string) bool {
	return strings.HasPrefix(target, "https://") || strings.HasPrefix(target, "http://")
}

// A DeadEntry is an entry of a list that leads to no document.
type DeadEntry struct {
	config.NavEntry
	List *List
	// Exists means that the file or folder exists, but has no page.
	Exists bool
}

// DeadEntries returns the dead entries of all lists except SUMMARY.md, whose entries are ordinary links. Another
// generator may publish more than atelier does, so its entries are dead only if their source is missing.
func DeadEntries(c *corpus.Corpus) (dead []DeadEntry) {
	folders := folderContents(c.Published().Documents)
	for _, l := range Lists(c) {
		if l.Format == Summary || l.HasGeneratedPages {
			continue
		}
		for _, e := range l.Links() {
			name := l.Path(e)
			if name == "" || publishedDocument(c, name) != nil || folders[name] != nil {
				continue
			}
			if l.Format == Docusaurus && !isWildcard(e) {
				name += ".md"
			}
			exists, _, _ := c.Find(name)
			isFileName := source.IsMarkdown(name) && !path.IsAbs(e.Target) && !strings.ContainsAny(e.Target, "*|:")
			mustExist := isFileName || l.Format == Docusaurus
			if l.Format == Setting || (mustExist && !exists && !c.Config.Excluded(name)) {
				dead = append(dead, DeadEntry{e, l, exists})
			}
		}
	}
	return dead
}

func publishedDocument(c *corpus.Corpus, name string) *corpus.Document {
	if d := c.Document(name); d != nil && d.Published() {
		return d
	}
	return nil
}

// folderContents maps each folder to the paths of its documents and of its subfolders with documents.
func folderContents(documents []*corpus.Document) map[string][]string {
	contents := map[string][]string{}
	for _, d := range documents {
		for name := d.Path; name != "."; name = path.Dir(name) {
			folder := path.Dir(name)
			contents[folder] = append(contents[folder], name)
			if len(contents[folder]) > 1 {
				break // the folders above are already listed
			}
		}
	}
	return contents
}
