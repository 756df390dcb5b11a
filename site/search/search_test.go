package search_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/site/search"
	"atelier/site/search/searchtest"
)

func TestWords(t *testing.T) {
	for _, c := range searchtest.Cases(t, "testdata/cases.json").Words {
		if diff := cmp.Diff(c.Words, append([]string{}, search.Words(c.Text)...)); diff != "" {
			t.Errorf("words of %q (-want +got):\n%s", c.Text, diff)
		}
		if diff := cmp.Diff(c.Terms, slices.AppendSeq([]string{}, search.Terms(c.Text))); diff != "" {
			t.Errorf("terms of %q (-want +got):\n%s", c.Text, diff)
		}
	}
}

// TestShards holds that shards do not depend on anything but the units.
func TestShards(t *testing.T) {
	cases := searchtest.Cases(t, "testdata/cases.json")
	first := slices.Collect(cases.Index().Shards())
	for range 5 {
		if !slices.Equal(first, slices.Collect(cases.Index().Shards())) {
			t.Fatal("two indexes of the same units differ")
		}
	}
	if names := len(slices.Collect(search.New(nil).Shards())); names != 2 {
		t.Errorf("an index of nothing has %d shards, want the directory and the spelling", names)
	}
}
