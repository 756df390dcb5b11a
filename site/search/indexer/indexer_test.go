package indexer_test

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/site/catalog"
	"atelier/site/search"
	"atelier/site/search/indexer"
	"atelier/site/search/searchtest"
	. "atelier/site/sitetest"
)

// TestResultsExist follows the URL of every unit.
func TestResultsExist(t *testing.T) {
	files := Build(t, Archive(Small))
	pages := map[string]*Page{}
	for _, f := range files {
		if path.Ext(f.Path) == ".html" {
			pages[f.Path] = ParsePage(t, f.Content)
		}
	}
	contents := catalog.New(Load(t, Archive(Small)), catalog.Options{})
	kinds := map[search.Kind]int{}
	for _, d := range contents.Corpus.Documents {
		url := contents.DocumentURL(d)
		for _, u := range indexer.Units(contents, d) {
			kinds[u.Kind]++
			page, fragment, _ := strings.Cut(u.URL, "#")
			if page == "" {
				page = url
			} else {
				page = path.Join(path.Dir(url), page)
			}
			if u.Kind == search.Violation && !strings.HasPrefix(path.Base(page), "p") {
				t.Errorf("%s leads to %s, and not to the page of its principle", u.Label, page)
			}
			if pages[page] == nil || (fragment != "" && pages[page].IDs[fragment] == 0) {
				t.Errorf("%s leads to %s#%s, which is not there", u.Label, page, fragment)
			}
		}
	}
	want := map[search.Kind]int{search.Document: 3, search.Core: 2, search.Principle: 2, search.Section: 1, search.Violation: 3}
	if diff := cmp.Diff(want, kinds); diff != "" {
		t.Errorf("units (-want +got):\n%s", diff)
	}
}

// TestTraceIsSearched checks that the reason in a trace row leads to its principle.
func TestTraceIsSearched(t *testing.T) {
	contents := catalog.New(Load(t, Archive(Small)), catalog.Options{})
	if !slices.ContainsFunc(indexer.Units(contents, contents.Corpus.Domains[0].First), func(u *search.Unit) bool {
		return u.URL == "p1.html" && strings.Contains(u.Body, "Agreement")
	}) {
		t.Error("the search doesn't find P1 by its reason")
	}
}

// TestViolationComesFirstForItsName checks rows with and without an id, next to sections with the same words.
func TestViolationComesFirstForItsName(t *testing.T) {
	c := Load(t, Archive(`
-- domains/ferry/first-principles.md --
# Ferry

### P1. Cars are Secured

## Placing a Wheel Chock

No car stays without a wheel chock.

## Testing a Loose Chain

A loose chain rattles.

## Mistakes

| Violation | Principle | Id |
|---|---|---|
| No wheel chock (the car rolls) | P1 | |
| Loose chain (the truck tips) | P1 | lashing |
`))
	answers := searchtest.Run(t, indexer.Index(catalog.New(c, catalog.Options{}), nil), nil,
		[]string{"no wheel chock", "loose chain"}).Answers
	for i, want := range []string{"#v-p1-no-wheel-chock", "#v-lashing"} {
		if got := answers[i].Results[0].URL; !strings.HasSuffix(got, want) {
			t.Errorf("the first result is %s, want %s", got, want)
		}
	}
}

// TestAsidesAndDecisions checks which sections count as asides, and that a decision has the text that explains it.
func TestAsidesAndDecisions(t *testing.T) {
	contents := catalog.New(Load(t, Archive(`
-- domains/queues/first-principles.md --
# Queues

### P1. Queues are Bounded

## Sizing

## Neighbors

- `+"`domains/api/rest`"+` ← P1 (limits)

## 4. Relationship to Other Domains
-- review/decisions.md --
# Decisions

| Decision | Title | Status |
| --- | --- | --- |
| D-001 | One broker | accepted |

**D-001.** A second broker doubles the upkeep.

Nobody has questioned D-001.
`)), catalog.Options{})
	got := map[string]string{}
	for _, d := range contents.Corpus.Documents {
		for _, u := range indexer.Units(contents, d) {
			if u.Kind == search.Aside || u.Kind == search.Decision {
				got[u.Label] = string(u.Kind)
			}
			if u.Kind == search.Decision && (!strings.Contains(u.Body, "upkeep") || strings.Contains(u.Body, "Nobody")) {
				t.Errorf("the text of the decision is %q", u.Body)
			}
		}
	}
	want := map[string]string{"Neighbors": "n", "4. Relationship to Other Domains": "n", "D-001 One broker": "e"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("asides and decisions (-want +got):\n%s", diff)
	}
}

func TestExcerptHasTheTitleOfACoreOnce(t *testing.T) {
	c := Load(t, Archive("-- domains/core/first-principles.md --\n# Core\n\n### C1. Correctness\n\nBe right.\n"+
		"-- domains/a/first-principles.md --\n# A\n\n### P1. One\n\nThis derives from `C1 Correctness`.\n"))
	var excerpts []string
	for _, u := range indexer.Units(catalog.New(c, catalog.Options{}), c.Domains[0].First) {
		excerpts = append(excerpts, u.Excerpt)
	}
	if !slices.Contains(excerpts, "This derives from C1 Correctness.") {
		t.Errorf("the excerpts are %q", excerpts)
	}
}
