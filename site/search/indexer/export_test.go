package indexer

import (
	"atelier/internal/corpus"
	"atelier/site/catalog"
	"atelier/site/search"
)

// Units returns the units of a document, for the tests in package indexer_test.
func Units(c *catalog.Catalog, d *corpus.Document) []*search.Unit {
	s := &indexer{Catalog: c}
	return s.documentUnits(d)
}
