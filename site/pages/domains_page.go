package pages

import (
	"cmp"
	"fmt"

	"atelier/internal/base/plaintext"
	"atelier/site/routes"
)

// domainsPage lists the domains and the references between them.
type domainsPage struct {
	*frame
	Groups []homeGroup
	Links  linkGrid
}

// domainsURL returns the page that lists the domains, or else the home page.
func (s *builder) domainsURL() string { return cmp.Or(s.index.Domains, routes.HomePage) }

func (s *builder) domainsPage() view {
	url := s.index.Domains
	v := &domainsPage{frame: s.gatheredFrame(url, "domains", "Domains", inDomains)}
	v.Groups = s.domainGroups(homeGroup{Title: "All domains"}, s.Corpus.Domains, url)
	v.Lead = fmt.Sprintf("%s in %s.", plaintext.Count(len(s.Principles), "principle"),
		plaintext.Count(len(s.Corpus.Domains), "domain"))
	v.Links = s.linkGrid(url)
	return v
}
