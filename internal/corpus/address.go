package corpus

import (
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// The pages and files that every site has. All addresses are paths from the root of the
// site, such as "domains/messaging/queues.html". They are here and not in the site, because
// the check reports documents that want the same one.
const (
	HomePage     = "index.html"
	NotFoundPage = "404.html"
	SearchPage   = "search.html"
	AlphabetPage = "index-az.html"
	ChangesPage  = "changes.html"
	LLMsFile     = "llms.txt"
	LLMsFullFile = "llms-full.txt"
	ModelFile    = "atelier.json"
	SiteMapFile  = "sitemap.xml"
	FeedFile     = "feed.xml"
	SiteMarker   = ".atelier-site" // says who made the folder
)

// assetsFolder is the folder of the site's own files, and SearchScript the script of the
// search; the scripts of its index have a folder of their own.
const (
	assetsFolder = "assets/"
	SearchScript = assetsFolder + "search.js"
	SearchShards = assetsFolder + "search/"
)

// siteAssets are the files of the site itself that stand in the folder of assets.
var siteAssets = []string{
	assetsFolder + "geist-latin.woff2", assetsFolder + "geist-license.txt", assetsFolder + "icon.svg", assetsFolder + "mermaid-license.txt", assetsFolder + "mermaid.min.js", assetsFolder + "print.css", assetsFolder + "site.js", assetsFolder + "style.css", SearchScript,
}

// wantedPage is the page of a document as far as its path tells. An index at the root is the
// home page; in a tree without principles, so is a readme if there is no index.
func (c *Corpus) wantedPage(d *Document) string {
	base := strings.TrimSuffix(d.Path, path.Ext(d.Path))
	switch {
	case strings.EqualFold(base, "readme") && len(c.Domains) == 0 && c.Core == nil && !c.hasIndex():
		return HomePage
	case strings.EqualFold(path.Base(base), "readme"):
		return path.Join(path.Dir(base), "readme.html")
	case strings.EqualFold(base, "index"):
		return HomePage
	}
	return base + ".html"
}

func (c *Corpus) hasIndex() bool {
	return slices.ContainsFunc(c.Documents, func(d *Document) bool { return strings.EqualFold(d.Path, "index.md") })
}

// Page is the page of the principle.
func (p *Principle) Page() string { return p.page }

// Page is the page of the core principle.
func (c *Core) Page() string { return path.Join(path.Dir(c.Document.Path), c.Anchor()+".html") }

// PrintPage is the page with all documents of the domain.
func (d *Domain) PrintPage() string {
	if d.Path == "." {
		return "print-domain.html" // the root has the book
	}
	return path.Join(d.Path, "print.html")
}

// PartPage is the page with a domain's part of an index page.
func (c *Corpus) PartPage(page string, d *Domain) string {
	return strings.TrimSuffix(page, ".html") + "/" + c.ShortKey(d) + ".html"
}

// Divided reports whether the corpus has so many domains that a page with something of all of
// them would be too long to read, or to load.
func (c *Corpus) Divided() bool {
	const mostDomains = 50
	return len(c.Domains) > mostDomains
}

// GatheredPage is the page with what an index page has of a domain: the index page itself, or a
// part of it if the corpus is divided.
func (c *Corpus) GatheredPage(page string, d *Domain) string {
	if page == "" || d == nil || !c.Divided() {
		return page
	}
	return c.PartPage(page, d)
}

// MatrixPage is the page of the principles matrix. If a document has this address, it is used
// instead.
func (c *Corpus) MatrixPage() string { return path.Join(c.Config.Matrix, "principles-matrix.html") }

// CoveragePage is the page of the domains and the core principles that they cover. If a
// document has this address, it is used instead.
func (c *Corpus) CoveragePage() string { return path.Join(c.Config.Matrix, "domain-coverage.html") }

// HasDocumentAt reports whether a document has the address of a page by its path.
func (c *Corpus) HasDocumentAt(page string) bool { return c.Document(MarkdownTwin(page)) != nil }

// MarkdownTwin is the path of the Markdown beside a page.
func MarkdownTwin(page string) string { return strings.TrimSuffix(page, path.Ext(page)) + ".md" }

// FoldPath is a path as a file system sees it that ignores case and composes letters.
func FoldPath(p string) string {
	for i := range len(p) {
		if c := p[i]; 'A' <= c && c <= 'Z' || c >= utf8.RuneSelf {
			return norm.NFC.String(strings.ToLower(p))
		}
	}
	return p
}

// DomainKey is a short name of a domain: its name, or its folder where two
// collections have a domain of one name.
func (c *Corpus) DomainKey(d *Domain) string {
	if c.DomainByName(d.Name) == d {
		return d.Name
	}
	return d.Path
}

// ShortKey is a domain's name for addresses, without slashes.
func (c *Corpus) ShortKey(d *Domain) string {
	if c.DomainByName(d.Short) == d {
		return d.Short
	}
	return strings.ReplaceAll(c.DomainKey(d), "/", "-")
}
