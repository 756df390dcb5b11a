package indexer_test

import (
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
)

// BenchmarkSearchIndex builds and encodes the search index of this repository.
func BenchmarkSearchIndex(b *testing.B) {
	c, err := corpus.Load(b.Context(), own(b), config.Default())
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	for b.Loop() {
		for _, shard := range indexOf(c).Shards() {
			shard.Script()
		}
	}
}
