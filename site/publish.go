package site

import (
	"cmp"
	"context"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"atelier/internal/corpus"
)

// furtherFiles lists what is made beside the pages that people read: Markdown
// twins, files for programs, short addresses and redirects.
func (s *builder) furtherFiles() []page {
	out := s.twins()
	out = append(out,
		page{url: corpus.LLMsFile, source: "the index for language models", write: (*builder).llms},
		page{url: corpus.LLMsFullFile, source: "all documents in one file", write: (*builder).llmsFull},
		page{url: corpus.ModelFile, source: "the model", write: func(s *builder, w io.Writer) error { return s.model(context.Background(), w) }},
	)
	out = append(out, s.shortAddresses()...)
	return append(out, s.aliases()...)
}

// summaries lists the files that tell of all pages: the site map and the feed, which
// need the address of the site.
func (s *builder) summaries(pages []page) []page {
	if s.options.URL == "" {
		return nil
	}
	out := []page{{url: corpus.SiteMapFile, source: "the site map", write: func(s *builder, w io.Writer) error { return s.sitemap(pages, w) }}}
	if s.hasFeed() {
		out = append(out, page{url: corpus.FeedFile, source: "the feed", write: (*builder).feed})
	}
	return out
}

// redirect is a page that leads to another, without a script.
func (s *builder) redirect(url, source, target, fragment, title string) page {
	return page{url: url, source: source, write: func(s *builder, w io.Writer) error {
		return templates().ExecuteTemplate(w, "redirect.html", struct {
			Title, Link, Root, Canonical string
		}{title, relative(url, target, fragment), rootOf(url), s.canonical(target)})
	}}
}

// shortAddresses are the stable addresses below r/: r/messaging-p4.html,
// r/c5.html, r/d-062.html and r/messaging-unbounded-retry.html.
func (s *builder) shortAddresses() []page {
	var out []page
	add := func(short corpus.ShortAddress, target, fragment, title string) {
		out = append(out, s.redirect(short.Path, "the short address of "+title, target, fragment, title))
	}
	for _, short := range s.corpus.ShortAddresses() {
		switch {
		case short.Principle != nil:
			add(short, short.Principle.Page(), "", short.Principle.Name()+" "+brief(short.Principle.Title))
		case short.Core != nil:
			add(short, short.Core.Page(), "", short.Core.ID()+" "+brief(short.Core.Title))
		case short.AntiPattern != nil:
			add(short, s.patternPage(short.AntiPattern), short.AntiPattern.ID, short.AntiPattern.ID)
		case short.Entry != nil:
			e := short.Entry
			add(short, s.entryPage(e), strings.ToLower(e.ID), e.ID+" "+brief(e.Title))
		}
	}
	return out
}

// aliases are the old paths that front matter names, as far as they are free; the
// check says which are not.
func (s *builder) aliases() []page {
	var out []page
	for _, a := range s.addresses.Aliases() {
		out = append(out, s.redirect(a.Path, "an alias of "+a.Document.Path, s.documentURL(a.Document), "", documentTitle(a.Document)))
	}
	return out
}

// absolute is the address of a page where the site's own is known.
func (s *builder) absolute(url string) string {
	if s.options.URL == "" {
		return ""
	}
	if url == "index.html" {
		url = ""
	}
	return strings.TrimSuffix(s.options.URL, "/") + "/" + strings.TrimPrefix(escapePath(url), "./")
}

// canonical is the address that a page gives as its own; one that is shown at
// any depth has none.
func (s *builder) canonical(url string) string {
	if strings.HasPrefix(url, "/") {
		return ""
	}
	return s.absolute(url)
}

// sitemap lists the pages in the form of sitemaps.org, with the last change
// where it is known.
func (s *builder) sitemap(pages []page, w io.Writer) error {
	type entry struct {
		Loc     string `xml:"loc"`
		LastMod string `xml:"lastmod,omitempty"`
	}
	changed := map[string]string{}
	for _, d := range s.corpus.Documents {
		if c, ok := s.options.Changes[d.Path]; ok {
			changed[s.documentURL(d)] = c.Time.UTC().Format(time.DateOnly)
		}
	}
	set := struct {
		XMLName xml.Name `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		URLs    []entry  `xml:"url"`
	}{}
	for _, p := range pages {
		if p.render != nil {
			set.URLs = append(set.URLs, entry{s.absolute(p.url), changed[p.url]})
		}
	}
	slices.SortFunc(set.URLs, func(a, b entry) int { return strings.Compare(a.Loc, b.Loc) })
	return writeXML(w, set)
}

// hasFeed reports whether there is a feed: it needs the site's address, and dates.
func (s *builder) hasFeed() bool {
	return s.options.URL != "" && slices.ContainsFunc(s.corpus.Documents, func(d *corpus.Document) bool {
		_, ok := s.options.Changes[d.Path]
		return ok
	})
}

// The elements of an Atom feed (RFC 4287).
type atomLink struct {
	Rel  string `xml:"rel,attr,omitempty"`
	Href string `xml:"href,attr"`
}

type atomEntry struct {
	Title   string   `xml:"title"`
	Link    atomLink `xml:"link"`
	ID      string   `xml:"id"`
	Updated string   `xml:"updated"`
	Summary string   `xml:"summary"`
	path    string
}

// feed is the documents that changed last.
func (s *builder) feed(w io.Writer) error {
	const longest = 50
	var entries []atomEntry
	for _, d := range s.corpus.Documents {
		c, ok := s.options.Changes[d.Path]
		if !ok {
			continue
		}
		address := s.absolute(s.documentURL(d))
		entries = append(entries, atomEntry{documentTitle(d), atomLink{Href: address}, address, c.Time.UTC().Format(time.RFC3339), describeDocument(d), d.Path})
	}
	slices.SortFunc(entries, func(a, b atomEntry) int {
		return cmp.Or(strings.Compare(b.Updated, a.Updated), strings.Compare(a.path, b.path))
	})
	feed := struct {
		XMLName xml.Name    `xml:"http://www.w3.org/2005/Atom feed"`
		Title   string      `xml:"title"`
		ID      string      `xml:"id"`
		Links   []atomLink  `xml:"link"`
		Updated string      `xml:"updated"`
		Author  string      `xml:"author>name"`
		Entries []atomEntry `xml:"entry"`
	}{
		Title: s.options.Title, ID: s.absolute("index.html"), Updated: entries[0].Updated, Author: s.options.Title,
		Links:   []atomLink{{Rel: "self", Href: s.absolute("feed.xml")}, {Href: s.absolute("index.html")}},
		Entries: entries[:min(longest, len(entries))],
	}
	return writeXML(w, feed)
}

func writeXML(w io.Writer, value any) error {
	data, err := xml.MarshalIndent(value, "", " ")
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, data)
	}
	return err
}

// An origin says where a page comes from: the source in the repository, and the
// last change.
type origin struct {
	Source, Edit  string
	Changed, Date string // for people, and for machines
	Commit        string // the address of the commit, or ""
}

// originOf is where a document comes from, nil where nothing is known.
func (s *builder) originOf(d *corpus.Document) *origin {
	o := &origin{Source: s.repositoryURL("blob", d.Path), Edit: s.repositoryURL("edit", d.Path)}
	if c, ok := s.options.Changes[d.Path]; ok {
		o.Date, o.Changed = c.Time.UTC().Format(time.DateOnly), c.Time.UTC().Format("2 January 2006")
		if repository, part := s.repository(); repository != "" {
			o.Commit = repository + part + "commit/" + c.Commit
		}
	}
	if *o == (origin{}) {
		return nil
	}
	return o
}
