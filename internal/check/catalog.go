package check

import (
	"path"
	"slices"
	"strings"

	"atelier/docs"
)

// A Catalog is what one package adds to the check. The core has one, and so has each feature with rules.
type Catalog struct {
	// Rules are listed without their pages, which are in [docs.RulePages].
	Rules []*Rule
	// Extensions add findings to the rules of other catalogs, by the name of the rule. An extension
	// runs after the Corpus function of its rule.
	Extensions map[string]func(*Pass)
}

// Combine returns new copies of the rules in some catalogs, with their pages and extensions, sorted by name.
func Combine(catalogs ...Catalog) []*Rule {
	var rules []*Rule
	for _, catalog := range catalogs {
		for _, listed := range catalog.Rules {
			rule := *listed
			name := path.Join("rules", strings.ReplaceAll(rule.Name, "/", "-")+".md")
			page, _ := docs.RulePages.ReadFile(name) // a test checks that it exists
			rule.Page = string(page)
			for _, other := range catalogs {
				rule.Corpus = inSequence(rule.Corpus, other.Extensions[rule.Name])
			}
			rules = append(rules, &rule)
		}
	}
	slices.SortFunc(rules, func(a, b *Rule) int { return strings.Compare(a.Name, b.Name) })
	return rules
}

// inSequence returns a function that calls two others. Either may be nil.
func inSequence(first, second func(*Pass)) func(*Pass) {
	switch {
	case first == nil:
		return second
	case second == nil:
		return first
	}
	return func(p *Pass) {
		first(p)
		second(p)
	}
}
