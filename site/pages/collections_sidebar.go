package pages

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"atelier/site/catalog"
)

// collectionsSide returns the sidebar that lists the domains, grouped by collection.
func (s *builder) collectionsSide(url string) *side {
	var collections groups[row]
	for _, d := range s.largestDomains() {
		title := collectionTitle(d.Collection)
		collections.add(title, title, row{Text: catalog.DomainTitle(d), URL: s.domainLink(url, d)})
	}
	if len(collections) == 0 {
		return &side{Title: inDomains}
	}
	sortEntries(collections, func(r row) string { return r.Text })
	return &side{Title: collections[0].Title, Links: collections[0].Entries, Collections: collections[1:]}
}

// collectionTitle returns the heading for the folder of a collection: "Languages" for "languages". An imported
// collection has the same heading as a local one with its name.
func collectionTitle(folder string) string {
	name := path.Base(folder)
	if name == "." {
		return inDomains
	}
	return catalog.UpperFirst(strings.NewReplacer("-", " ", "_", " ").Replace(name))
}

// sortEntries sorts each group by title, because a reader can't guess the order of the manifest.
func sortEntries[T any](list groups[T], title func(T) string) {
	for _, g := range list {
		slices.SortStableFunc(g.Entries, func(a, b T) int {
			return cmp.Compare(strings.ToLower(title(a)), strings.ToLower(title(b)))
		})
	}
}
