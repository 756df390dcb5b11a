package search

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// knownSynonyms has one line per search term: the term, a colon, and its comma-separated synonyms.
//
//go:embed synonyms.txt
var knownSynonyms string

// synonymLine encodes the synonyms that occur in the corpus: "db:database,sql;…". Hyphens join the words of a
// key.
func (x *Index) synonymLine() string {
	all := map[string][]string{}
	for line := range strings.Lines(knownSynonyms) {
		typed, said, _ := strings.Cut(strings.TrimSpace(line), ":")
		all[typed] = strings.Split(said, ",")
	}
	for typed, said := range x.synonyms {
		all[typed] = append(slices.Clone(said), all[typed]...)
	}
	var out []string
	for _, typed := range slices.Sorted(maps.Keys(all)) {
		var ways []string
		for _, said := range all[typed] {
			words := Words(said)
			way := strings.Join(words, " ")
			if len(words) > 0 && x.hasAll(words) && !slices.Contains(ways, way) {
				ways = append(ways, way)
			}
		}
		if key := strings.Join(Words(typed), "-"); key != "" && !strings.Contains(key, ":") && len(ways) > 0 {
			out = append(out, fmt.Sprintf("%s:%s", key, strings.Join(ways, ",")))
		}
	}
	return strings.Join(out, ";")
}

// hasAll reports whether each word is a prefix of a term in the index.
func (x *Index) hasAll(words []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool {
		at, _ := slices.BinarySearchFunc(x.terms, word, compareUTF16)
		return at == len(x.terms) || !strings.HasPrefix(x.terms[at], word)
	})
}
