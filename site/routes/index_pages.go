package routes

import (
	"fmt"
	"path"
	"slices"

	"atelier/internal/corpus"
)

// IndexPages contains the URLs of the index pages. An empty index has the URL "".
type IndexPages struct {
	Domains, Checklists          string
	Phases                       string
	AntiPatterns, Decisions, IDs string
	// Alphabet lists the pages of the A–Z index.
	Alphabet []string
	// DomainLinks has a page for each row of the grid of links between domains. It is empty if there are no such links.
	DomainLinks []DomainRange

	all []string
}

// A DomainRange is a page about domains that are neighbors in the manifest.
type DomainRange struct {
	// URL is "" if the domains don't link to other domains.
	URL     string
	Domains []*corpus.Domain
}

const domainLinksFolder = "domain-links"

// maxGridSize limits the rows and columns of the grid of links. In a larger corpus, several domains share a row.
const maxGridSize = 30

func domainLinkPages(c *corpus.Corpus) (out []DomainRange) {
	exists := func(x corpus.Crossing) bool { return x.Owner != nil }
	linksOut := func(d *corpus.Document) bool { return slices.ContainsFunc(d.Crossings(), exists) }
	hasLinks := func(d *corpus.Domain) bool { return slices.ContainsFunc(d.Documents, linksOut) }
	if len(c.Domains) < 2 || !slices.ContainsFunc(c.Domains, hasLinks) {
		return nil
	}
	perRow := (len(c.Domains) + maxGridSize - 1) / maxGridSize
	for domains := range slices.Chunk(c.Domains, perRow) {
		row := DomainRange{Domains: domains}
		if slices.ContainsFunc(domains, hasLinks) {
			row.URL = DomainIndexPage(c, domainLinksFolder, domains[0])
		}
		out = append(out, row)
	}
	return out
}

func indexPages(c *corpus.Corpus) IndexPages {
	in := IndexPages{}
	set := func(page *string, name string, wanted bool) {
		if wanted {
			*page = name
			in.all = append(in.all, name)
		}
	}
	hasPrinciples := slices.ContainsFunc(c.Domains, func(d *corpus.Domain) bool { return len(d.Principles) > 0 })
	decisions := 0
	others := 0
	for _, r := range c.Registers {
		if r.Kind == corpus.Decisions {
			decisions += len(r.Entries)
		} else {
			others += len(r.Entries)
		}
	}
	set(&in.Domains, "domains.html", len(c.Domains) > 1)
	set(&in.Checklists, path.Join(c.Config.Review, "checklists.html"), hasPrinciples)
	set(&in.AntiPatterns, "anti-patterns.html", len(c.AntiPatterns) > 0)
	set(&in.Decisions, "decisions.html", decisions > 0)
	set(&in.IDs, "requirements.html", others > 0)
	set(&in.Phases, "phases.html", hasPhases(c))
	in.Alphabet = alphabetPages(c, decisions+others)
	in.all = append(in.all, in.Alphabet[1:]...)
	in.DomainLinks = domainLinkPages(c)
	for _, page := range in.DomainLinks {
		if page.URL != "" {
			in.all = append(in.all, page.URL)
		}
	}
	return in
}

// alphabetPages returns as many pages as the A–Z index needs.
func alphabetPages(c *corpus.Corpus, ids int) []string {
	const perPage = 4000 // about 500 KB
	names := ids + len(c.Documents) + len(c.AntiPatterns)
	for _, d := range c.Domains {
		names += len(d.Principles)
	}
	pages := []string{AlphabetPage}
	for len(pages)*perPage < names {
		pages = append(pages, fmt.Sprintf("index-az-%d.html", len(pages)+1))
	}
	return pages
}
