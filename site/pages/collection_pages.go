package pages

import (
	"fmt"

	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/routes"
)

// collectionPage links to the parts of a page that is split by domain.
type collectionPage struct {
	*frame
	Rows []row
}

// parts links to the per-domain parts of a page, and shows the size of each part.
func (s *builder) parts(url string, size func(*corpus.Domain) int) []row {
	var out []row
	for _, d := range s.Corpus.Domains {
		if n := size(d); n > 0 {
			link := routes.Relative(url, routes.DomainIndexPage(s.Corpus, url, d), "")
			out = append(out, row{Text: catalog.DomainTitle(d), URL: link, Below: fmt.Sprint(n)})
		}
	}
	return out
}
