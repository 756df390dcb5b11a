package pages

import (
	"cmp"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/site/catalog"
	"atelier/site/markup"
	"atelier/site/routes"
	"atelier/site/theme"
)

// A row is an entry of a list on a page. Each template uses the fields that its list
// shows.
type row struct {
	Text, URL string
	// Number appears before the text, Count after it, and Below under it.
	Number, Count, Below string
	// Reason explains why the entry is listed. Class is a CSS class.
	Reason, Class string
	// Card has the attributes for the hover card; see [plan.card].
	Card    template.HTMLAttr
	Current bool
}

// listItems renders each row as a list item with a link. Every page has dozens of links, and rendering
// them in a template took a fifth of the build time.
func listItems(rows []row) template.HTML {
	var w markup.Writer
	w.Grow(96 * len(rows))
	for _, r := range rows {
		w.Append("<li>")
		r.writeLink(&w)
		w.Append("</li>\n")
	}
	return w.HTML()
}

// textLinks renders rows as inline links with a separator.
func textLinks(rows []row, between template.HTML) template.HTML {
	var w markup.Writer
	for i, r := range rows {
		if i > 0 {
			w.Append(between)
		}
		row{Text: r.Text, URL: r.URL, Class: "link"}.writeLink(&w)
	}
	return w.HTML()
}

// labelsOnly returns rows without their numbers and counts.
func labelsOnly(rows []row) []row {
	out := make([]row, len(rows))
	for i, r := range rows {
		out[i] = row{Text: r.Text, URL: r.URL, Current: r.Current}
	}
	return out
}

// entries renders the links of a sidebar, with a table of contents under the current page.
func entries(rows, contents []row) template.HTML {
	var w markup.Writer
	for _, r := range rows {
		w.Append("\n<li>")
		r.writeLink(&w)
		if r.Current && len(contents) > 0 {
			w.Append("\n<ol>" + listItems(contents) + "</ol>")
		}
		w.Append("</li>")
	}
	return w.HTML()
}

func (r row) link() template.HTML {
	var w markup.Writer
	r.writeLink(&w)
	return w.HTML()
}

func (r row) writeLink(w *markup.Writer) {
	var current markup.Attribute
	if r.Current {
		current = markup.Attr("aria-current", "true")
	}
	w.Start("a", markup.Class(r.Class), markup.Attr("href", r.URL), current)
	if r.Number != "" {
		w.Element("b", r.Number)
	}
	w.Text(r.Text)
	if r.Count != "" {
		w.Element("span", r.Count)
	}
	w.End("a")
}

// A frame is everything around the text of a page. The data of each page embeds one.
type frame struct {
	// Template names the page's file in the theme's templates/pages. Kind determines the class of its body.
	Template, Kind string
	// Title appears in the browser tab. Name is the heading of the page.
	Title, Name, Description string
	// Lead is the sentence below the heading, and the default description.
	Lead string

	url string
	*shell
	Canonical, Policy string
	// Styles and Scripts are the assets that only this page needs.
	Styles, Scripts []string
	// NoIndex asks search engines to leave the page out.
	NoIndex bool

	Crumbs []row
	// These optional links lead to the Markdown version, the print version, and the review checklist.
	MarkdownURL, Print, Checklist string
	Side                          *side
	Contents                      []row
	Findings                      []finding
	Previous, Next                row
	// MenuTree has the items of the navigation tree for the menu on phones, and for a sidebar without a tree.
	MenuTree template.HTML
}

// A side is the sidebar of a page.
type side struct {
	Title      string
	Up         *row
	Links      []row
	Principles []row
	// Collections come last, each under its own heading.
	Collections groups[row]
	// Tree has the items of the navigation tree, which replace all other fields but the title.
	Tree template.HTML
}

// A view is the data of a page.
type view interface{ Frame() *frame }

// Frame returns the frame itself, because templates look up direct fields faster than embedded ones.
func (f *frame) Frame() *frame { return f }

// The content security policies allow only the site's own files. Diagrams also need inline styles.
const (
	policy        = scriptSources + "style-src 'self'; " + otherSources
	diagramPolicy = scriptSources + "style-src 'self' 'unsafe-inline'; " + otherSources

	scriptSources = "default-src 'none'; script-src 'self'; "
	otherSources  = "font-src 'self'; img-src 'self'; media-src 'self'; connect-src 'self'; " +
		"base-uri 'none'; form-action 'self'"
)

// allowDiagramsIn adds the script for diagrams, and relaxes the page's Content Security Policy, if a part of a document
// that the page shows has a diagram.
func (f *frame) allowDiagramsIn(d *corpus.Document, part source.Span) {
	isDiagram := func(code *parse.Fence) bool {
		return code.Language == parse.DiagramLanguage && part.Contains(code.Span.Start)
	}
	if f.Policy != diagramPolicy && slices.ContainsFunc(d.Fences, isDiagram) {
		f.Policy = diagramPolicy
		f.Scripts = append(f.Scripts, theme.DiagramScript)
	}
}

func allOf(d *corpus.Document) source.Span { return source.Span{End: len(d.File.Text)} }

// The entries of the top bar.
const (
	inDomains      = "Domains"
	inAntiPatterns = "Anti-patterns"
	inReview       = "Review a change"
	inMatrix       = "Matrix"
	inDocs         = "Docs"
)

// frame returns the frame of a page. section is the current entry of the top bar, or "".
func (s *builder) frame(url, name, title, section string) *frame {
	return &frame{
		Template: name, Kind: name, Title: title, Name: title, Canonical: s.canonical(url), Policy: policy,
		url: url, shell: s.shell(shellKey{routes.RootOf(url), section, name != "search"}),
	}
}

// gatheredFrame returns the frame of a page that collects content from many documents.
func (s *builder) gatheredFrame(url, name, title, section string) *frame {
	f := s.frame(url, name, title, section)
	f.Kind = string(corpus.KindGenerated)
	return f
}

// A shell is the part of a frame that many pages share. It is rendered only once.
type shell struct {
	shellKey
	HasPrinciples           bool
	Branding                branding
	Site, Home, Placeholder string
	Bar, Foot               []row
	Built                   *origin

	Assets, Header, Footer, MenuHeader, SearchDialog template.HTML
}

type shellKey struct {
	Root, section string
	Quick         bool // the page has the search dialog
}

func (s *builder) shell(key shellKey) *shell {
	if known, ok := s.shells.Load(key); ok {
		return known.(*shell)
	}
	out := &shell{
		shellKey: key, Site: s.Title, Home: key.Root + routes.HomePage, Placeholder: s.placeholder(),
		Bar: s.bar(key.Root, key.section), Foot: s.foot(key.Root), Built: s.lastChange(),
	}
	out.HasPrinciples = s.Corpus.HasDomains()
	out.Branding = s.branding(key.Root)
	part := func(name string) template.HTML { return s.execute(name, out) }
	out.Assets = part("assets")
	out.Header = part("header")
	out.Footer = part("footer")
	out.MenuHeader = part("menu-header")
	out.SearchDialog = part("search-dialog")
	s.shells.Store(key, out)
	return out
}

func (s *builder) placeholder() string {
	if !s.Corpus.HasDomains() {
		return "Search"
	}
	return "A symptom, a principle, or an id"
}

// bar returns the links of the top bar.
func (s *builder) bar(root, section string) []row {
	var domain []row
	if d := s.onlyDomain(); d != nil {
		const maxLength = 24 // the bar has one line
		text := plaintext.Shorten(catalog.DomainTitle(d), maxLength)
		url := root + routes.EscapePath(s.DocumentURL(d.First))
		domain = []row{{Text: text, URL: url, Current: section == inDomains}}
	}
	return append(domain, siteLinks(root, section, []siteLink{
		{inDomains, s.index.Domains},
		{inAntiPatterns, s.antiPatternsURL()},
		{inReview, s.index.Checklists},
		{inMatrix, s.matrixURL()},
		{inDocs, s.docsURL()},
	})...)
}

// docsURL returns the start page of the docs folder next to the principles, or "".
func (s *builder) docsURL() string {
	if d := s.Corpus.Document("docs/README.md"); d != nil && s.Corpus.HasDomains() {
		return s.DocumentURL(d)
	}
	return ""
}

// findAntiPatterns returns the page of the first register of anti-patterns, or "".
func (s *plan) findAntiPatterns() string {
	if i := slices.IndexFunc(s.Corpus.Documents, (*corpus.Document).ListsAntiPatterns); i >= 0 {
		return s.DocumentURL(s.Corpus.Documents[i])
	}
	return ""
}

// decisionsURL returns the page of the first register of decisions, or "".
func (s *builder) decisionsURL() string {
	for _, r := range s.Corpus.Registers {
		if r.Kind == corpus.Decisions && len(r.Entries) > 0 {
			return s.DocumentURL(r.Document)
		}
	}
	return ""
}

// lastChange returns the newest change of any document, or nil.
func (s *builder) lastChange() *origin {
	var newest time.Time
	for _, c := range s.Changes {
		if c.Time.After(newest) {
			newest = c.Time
		}
	}
	if newest.IsZero() {
		return nil
	}
	return &origin{Date: newest.UTC().Format(time.DateOnly), Changed: newest.UTC().Format("2 January 2006")}
}

// foot returns the links of the footer.
func (s *builder) foot(root string) []row {
	return siteLinks(root, "", []siteLink{
		{"Decisions", s.decisionsURL()},
		{"For language models", routes.LLMsFile},
	})
}

type siteLink struct{ text, target string }

// siteLinks returns a row for each link whose page exists.
func siteLinks(root, current string, all []siteLink) (out []row) {
	for _, r := range all {
		if r.target != "" {
			out = append(out, row{Text: r.text, URL: root + routes.EscapePath(r.target), Current: r.text == current})
		}
	}
	return out
}

// maxListed limits lists that appear on many pages. Without it, the site would grow quadratically.
const maxListed = 100

// nearby returns the part of a long list around the current entry.
func nearby[T any](list []T, current func(T) bool) []T {
	return around(list, slices.IndexFunc(list, current))
}

// around returns the part of a long list around an index.
func around[T any](list []T, index int) []T {
	if len(list) <= maxListed {
		return list
	}
	start := min(max(0, index-maxListed/2), len(list)-maxListed)
	return list[start : start+maxListed]
}

// domainSide returns the sidebar for a page of a domain.
func (s *builder) domainSide(d *corpus.Domain, url string, withPrinciples bool) *side {
	out := &side{Title: catalog.DomainTitle(d)}
	if s.index.Domains != "" {
		out.Up = &row{Text: "All domains", URL: routes.Relative(url, s.index.Domains, "")}
	}
	documents := d.Documents
	if l := s.Corpus.LanguageOf(d.First); l != nil {
		documents = slices.Concat(documents, l.Guides)
	}
	for _, doc := range nearby(documents, func(doc *corpus.Document) bool { return s.DocumentURL(doc) == url }) {
		link := row{Text: s.titleFrom(doc, d), URL: s.documentLink(url, doc), Current: s.DocumentURL(doc) == url}
		out.Links = append(out.Links, link)
	}
	if withPrinciples {
		out.Principles = s.sidePrinciples(d, url, 0)
	}
	return out
}

// sidePrinciples returns the sidebar's links to the principles of a domain, around the one with an index.
func (s *plan) sidePrinciples(d *corpus.Domain, url string, index int) []row {
	const maxTitleLength = 70
	return xslices.Map(around(d.Principles, index), func(p *corpus.Principle) row {
		return row{
			Text:    plaintext.Shorten(p.Title, maxTitleLength),
			Number:  fmt.Sprint(p.Number),
			URL:     s.PrincipleLink(url, p),
			Current: routes.PrinciplePage(p) == url,
		}
	})
}

// addSiteSide gives a page that belongs to no section the sidebar of the whole site: its documents, its only domain,
// or its domains.
func (s *builder) addSiteSide(f *frame) {
	switch {
	case !s.Corpus.HasDomains():
		s.navigate(f, nil, f.url)
	case s.onlyDomain() != nil:
		f.Side = s.domainSide(s.onlyDomain(), f.url, true)
		f.Side.Collections = s.guideTiles(f.url)
	default:
		f.Side = s.collectionsSide(f.url)
	}
}

// render fills the template of a page.
func (s *builder) render(v view, w io.Writer) error {
	f := v.Frame()
	if f.Side == nil {
		s.addSiteSide(f)
	}
	f.Description = cmp.Or(f.Description, f.Lead, f.Title)
	return templates().Pages[f.Template].ExecuteTemplate(w, "layout", v)
}

// numeral formats a number, or returns "" for zero.
func numeral(n int) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprint(n)
}

// canonical returns the canonical URL of a page. The 404 page doesn't have one.
func (s *builder) canonical(url string) string {
	if strings.HasPrefix(url, "/") {
		return ""
	}
	return s.Absolute(url)
}
