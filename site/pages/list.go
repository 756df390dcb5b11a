package pages

import (
	"atelier/internal/corpus"
	"atelier/site/routes"
)

// contentPages lists the pages that have content.
func (s *builder) contentPages() []Page {
	out := []Page{{URL: routes.HomePage, Source: "the home page", render: (*builder).home}}
	for _, d := range s.Corpus.Documents {
		if s.DocumentURL(d) == routes.HomePage {
			continue // the home page shows it
		}
		out = append(out, s.pageOf(d))
	}
	for _, d := range s.Corpus.Domains {
		for i, p := range d.Principles {
			if p.IsDuplicate() {
				continue
			}
			out = append(out, Page{
				URL:    routes.PrinciplePage(p),
				Source: p.Document.Path + " " + p.ID(),
				render: func(s *builder) view { return s.principle(p, i) },
			})
		}
	}
	for _, core := range s.Corpus.Cores {
		if s.Corpus.CoreByNumber(core.Number) == core {
			out = append(out, Page{
				URL:    routes.CorePage(core),
				Source: core.Document.Path + " " + core.ID(),
				render: func(s *builder) view { return s.core(core) },
			})
		}
	}
	if s.matrixURL() != "" && !routes.HasDocumentAt(s.Corpus, routes.MatrixPage(s.Corpus)) {
		out = append(out, Page{URL: s.matrixURL(), Source: "the matrix page", render: (*builder).matrixPage})
	}
	out = append(out, s.collections()...)
	out = append(out, Page{URL: routes.SearchPage, Source: "the search page", render: (*builder).searchPage})
	return out
}

func (s *builder) pageOf(d *corpus.Document) Page {
	return Page{URL: s.DocumentURL(d), Source: d.Path, render: func(s *builder) view { return s.document(d) }}
}

// collections lists the pages that collect content from all documents.
func (s *builder) collections() []Page {
	var out []Page
	add := func(url string, render func(*builder) view) {
		if url != "" {
			out = append(out, Page{URL: url, Source: "the page " + url, render: render})
		}
	}
	add(s.index.Domains, (*builder).domainsPage)
	add(s.index.Checklists, (*builder).reviewPage)
	if routes.SplitsIndexPages(s.Corpus) {
		for _, d := range s.Corpus.Domains {
			page := routes.IndexPageFor(s.Corpus, s.index.Checklists, d)
			add(page, func(s *builder) view { return s.domainReviewPage(page, d) })
		}
	}
	for _, d := range s.Corpus.Domains {
		add(routes.PrintPage(d), func(s *builder) view { return s.printDomain(d) })
	}
	if !routes.HasDocumentAt(s.Corpus, routes.CoveragePage(s.Corpus)) {
		add(s.coverageURL(), (*builder).coveragePage)
	}
	return out
}
