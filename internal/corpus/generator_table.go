package corpus

import "regexp"

// This file has all that atelier knows about other site generators. Links, renames, completion, and the menu read it
// through [Generator]. Add a fact here instead of comparing the name of a generator elsewhere.

// A generatorKind describes one product. Lists are separated by spaces.
type generatorKind struct {
	name    string
	file    string // a regular expression for the path of the configuration in the project folder
	marker  string // lowercase text that the file must contain, if its name is too common
	key     string // the setting that names a content folder
	content string // the default content folders
	// secondary names the content folders that aren't documentation. They have a setting of their own.
	secondary string

	// slugs only recognizes the generator's anchors. To write an anchor, use [Corpus.CertainAnchor].
	slugs   slugStyle
	anchors string // the ids on every page, in addition to [themeAnchors]
	pages   string // the names of pages without a source

	readmeAsIndex  bool // a link to index.md opens README.md
	filesFromRoot  bool // the path of a Markdown file may start at the content folder
	numberPrefixes bool // the URL of 01-setup.md is "setup"
	lowercaseURLs  bool // the URL of "Set Up.md" is "set-up"
	languageNames  bool // setup.de.md is a translation of setup.md
	linksToLabels  bool // "#name" and "name" may link to a label on any page
	ownMarkdown    bool // its Markdown isn't CommonMark

	// Menu is the format in which atelier reads the generator's menu.
	Menu MenuFormat
	// menuFiles are globs for the files that can define a menu, in the project folder or the content folder.
	// The default is the configuration. Such a file has a menu if it matches menuText, or if that is nil.
	menuFiles string
	menuText  *regexp.Regexp
	// syntax matches the generator's own syntax in prose, which atelier shows as plain text.
	syntax *regexp.Regexp
	// hiding matches the settings of the configuration that hide pages, which atelier doesn't follow.
	hiding *regexp.Regexp
	// ignoreFile is a file in the project folder that hides pages, which atelier doesn't follow either.
	ignoreFile string
}

// A MenuFormat is a way in which a generator's configuration defines a menu.
type MenuFormat uint8

// The formats of menus. A SUMMARY.md is read with or without a generator.
const (
	UnknownMenu MenuFormat = iota
	MkDocsMenu
	DocusaurusMenu
)

// setting returns a pattern for a key in YAML, TOML, JSON, or JavaScript. keys is a regular expression.
func setting(keys string) *regexp.Regexp {
	return regexp.MustCompile(`(?m)(?:^|[{,])[ \t\[]*["']?(?:\w+\.)?(` + keys + `)["']?[ \t]*[:=.,\]]`)
}

// Syntax that several generators share.
const (
	abbreviations = `\*\[[^\]]+\]:`
	wikiLinks     = `\[\[[^\]]+\]\]` // also [[toc]]
	containers    = `^:{3,} ?[\w{]\S*`
)

var (
	pythonSyntax = regexp.MustCompile(abbreviations + `|` + wikiLinks + `|^\[TOC\]|^/{3,} \w+|\+\+\w\S*\+\+|` +
		`==\w[^=]*==|\^\^\w[^^]*\^\^|\{(?:\+\+|--|~~|>>)|:(?:material|octicons|fontawesome|simple)-[\w-]+:`)
	vueSyntax      = regexp.MustCompile(wikiLinks + `|` + containers + `|^<<< \S+|^@\[code`)
	otherSyntax    = regexp.MustCompile(wikiLinks + `|` + containers)
	kramdownSyntax = regexp.MustCompile(abbreviations + `|\{::?\w+`)
	mystSyntax     = regexp.MustCompile(containers + `|\{(?:ref|doc|term|math|download|numref|py:\w+)\}|^\(\S+\)=$`)
)

var generatorKinds = []generatorKind{
	{
		name: "MkDocs", file: `(?:\.config/)?mkdocs\.ya?ml`, key: "docs_dir", content: "docs",
		slugs: pythonSlugs, anchors: "__comments", ownMarkdown: true, syntax: pythonSyntax,
		Menu: MkDocsMenu, menuText: setting("nav|INHERIT"), hiding: setting("(?:exclude|draft)_docs"),
	},
	{
		name: "Zensical", file: `zensical\.toml`, key: "docs_dir", content: "docs",
		slugs: pythonSlugs, ownMarkdown: true, syntax: pythonSyntax, menuText: setting("nav"),
	},
	{
		name: "Docusaurus", file: `docusaurus\.config\.\w+`, key: "path",
		content: "docs blog versioned_docs i18n src/pages", secondary: "blog versioned_docs i18n pages",
		anchors: "__docusaurus", filesFromRoot: true, numberPrefixes: true, syntax: otherSyntax,
		Menu: DocusaurusMenu, menuFiles: "sidebars*.*",
	},
	{
		name: "Hugo", file: `config/_default/(?:hugo|config)\.\w+|hugo\.(?:toml|ya?ml|json)`, key: "contentDir",
		content: "content", anchors: "TableOfContents", lowercaseURLs: true, languageNames: true,
		menuFiles: "hugo.* config/_default/*", menuText: setting("menus?|main"), hiding: setting("ignoreFiles"),
	},
	{
		name: "Hugo", file: `config\.(?:toml|yaml)`, marker: "\nbaseurl", key: "contentDir",
		content: "content", anchors: "TableOfContents", lowercaseURLs: true, languageNames: true,
		menuText: setting("menus?"), hiding: setting("ignoreFiles"),
	},
	{
		name: "Zola", file: `(?:config|zola)\.toml`, marker: "\nbase_url", content: "content",
		slugs: hyphenatedSlugs, lowercaseURLs: true, menuText: setting("menu"), hiding: setting("ignored_content"),
	},
	{
		name: "mdBook", file: `book\.toml`, key: "src", content: "src",
		pages: "print.html", readmeAsIndex: true, menuFiles: "SUMMARY.md",
	},
	{
		name: "Jekyll", file: `_config\.ya?ml`, key: "source", anchors: "markdown-toc", syntax: kramdownSyntax,
		menuFiles: "_data/nav* _data/menu* _data/sidebar* _data/toc*",
	},
	{
		name: "VitePress", file: `\.vitepress`, slugs: hyphenatedSlugs, anchors: "VPContent", syntax: vueSyntax,
		menuFiles: ".vitepress/*.* .vitepress/config/*.*", menuText: setting("sidebar"), hiding: setting("srcExclude"),
	},
	{
		name: "VuePress", file: `\.vuepress`, slugs: hyphenatedSlugs, readmeAsIndex: true, syntax: vueSyntax,
		menuFiles: ".vuepress/*.*", menuText: setting("sidebar"),
	},
	{
		name: "Sphinx", file: `conf\.py`, marker: "\nextensions", slugs: hyphenatedSlugs, syntax: mystSyntax,
		pages: "genindex.html py-modindex.html search.html", linksToLabels: true,
		menuFiles: "index.md index.rst", menuText: regexp.MustCompile(`toctree`),
	},
	{
		name: "Astro", file: `astro\.config\.\w+`, content: "src/content src/pages",
		anchors: "_top", lowercaseURLs: true, syntax: otherSyntax, menuText: setting("sidebar"),
	},
	{
		name: "Eleventy", file: `\.eleventy\.js|eleventy\.config\.\w+`, key: "input", slugs: hyphenatedSlugs,
		menuFiles: "_data/nav* _data/menu*", ignoreFile: ".eleventyignore",
	},
	{name: "Gatsby", file: `gatsby-config\.\w+`, content: "content docs src", menuText: setting("sidebar|menuLinks")},
	{
		name: "Nextra", file: `next\.config\.\w+`, marker: "nextra", content: "app content pages src",
		menuFiles: "_meta.* */_meta.*",
	},
	{
		name: "Mintlify", file: `(?:mint|docs)\.json`, marker: `"navigation"`, slugs: hyphenatedSlugs,
		menuText: setting("navigation"),
	},
	{name: "GitBook", file: `\.gitbook\.ya?ml`, key: "root", slugs: hyphenatedSlugs, menuText: setting("summary")},
	{
		name: "DocFX", file: `docfx\.json`, syntax: regexp.MustCompile(containers + `|\[!code-\w+`),
		menuFiles: "toc.yml */toc.yml",
	},
	{
		name: "Quarto", file: `_quarto\.ya?ml`, slugs: hyphenatedSlugs, menuText: setting("sidebar|navbar|chapters"),
		syntax: regexp.MustCompile(containers + `|\[@\w+|@(?:fig|tbl|sec|eq)-\w+`),
	},
}

// themeAnchors are the ids that common themes add to every page.
var themeAnchors = []string{"content", "main", "main-content"}

// The keys in front matter have the same meaning with or without a generator. A dot separates nested keys.
var (
	// PositionKeys order a page among its siblings.
	PositionKeys = []string{
		"sidebar_position", "sidebar.order", "nav_order", "eleventyNavigation.order", "weight", "order", "position",
	}
	// LabelKeys name a page in the menu.
	LabelKeys = []string{"sidebar_label", "sidebar.label", "sidebarTitle", "linkTitle"}
	// urlKeys set the URL of a page.
	urlKeys = []string{"permalink", "url", "slug", "id"}

	// The following maps have the value with which a key hides a page: completely, from all lists, or from the search.
	draftKeys = map[string]string{
		"draft": "true", "published": "false", "headless": "true", "build.render": "never", "_build.render": "never",
		"Draft": "true", // Hugo ignores the case of keys
	}
	unlistedKeys = map[string]string{
		"unlisted": "true", "hidden": "true", "sidebar.hidden": "true", "nav_exclude": "true",
		"eleventyExcludeFromCollections": "true", "build.list": "never", "_build.list": "never",
	}
	unsearchedKeys = map[string]string{
		"search": "false", "search.exclude": "true", "search_exclude": "true", "pagefind": "false",
	}
)

// draftsFolder has the drafts of Jekyll.
const draftsFolder = "_drafts"
