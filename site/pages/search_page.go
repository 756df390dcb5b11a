package pages

import (
	"atelier/site/routes"
)

// searchPage returns the search page. The client fills in the results.
func (s *builder) searchPage() view {
	f := s.frame(routes.SearchPage, "search", "Search", "")
	f.Description = "Search all pages of this site."
	f.Scripts = []string{"search.js"}
	return f
}
