package review

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/bmatcuk/doublestar/v4"

	"atelier/internal/base/xslices"
)

func TestSubjectTable(t *testing.T) {
	names := map[string]bool{}
	for i, s := range wellKnown {
		for _, name := range s.names {
			if names[name] {
				t.Errorf("the name %q occurs twice", name)
			} else if subjectNamed(name) != &wellKnown[i] {
				t.Errorf("no domain can have the name %q; write it in lowercase, with hyphens", name)
			}
			names[name] = true
		}
		for _, glob := range s.files {
			if !doublestar.ValidatePattern(glob) || !strings.HasPrefix(glob, "**/") {
				t.Errorf("%q must be a valid glob that starts with **/", glob)
			}
			if isSkipped(glob) {
				t.Errorf("%q would open a domain for generated or vendored files", glob)
			}
		}
		for _, term := range s.terms {
			for _, text := range spellings(term) {
				if found, _ := s.termsIn(countPhrases([]string{text})); !slices.Contains(found, term) {
					t.Errorf("the term %q doesn't match %q; write one or two words of ASCII letters, in lowercase", term, text)
				}
			}
		}
		if len(unique(s.terms)) < len(s.terms) {
			t.Errorf("%s has a term twice", s.names[0])
		}
	}
}

// spellings returns a term in lowercase, in uppercase, and in mixed case. A term of one word changes its case at each
// letter in turn, as in "gRPC", "GraphQL", and "SQLite".
func spellings(term string) []string {
	capitalized := func(word string) string { return strings.ToUpper(word[:1]) + word[1:] }
	all := []string{term, strings.ToUpper(term)}
	if first, second, isPair := strings.Cut(term, " "); isPair {
		return append(all, first+strings.ToUpper(second), capitalized(first)+capitalized(second))
	}
	for i := 1; i < len(term); i++ {
		start, end := term[:i], term[i:]
		all = append(all, start+strings.ToUpper(end), capitalized(start)+capitalized(end), strings.ToUpper(start)+end)
	}
	return all
}

func TestSubjectsInManual(t *testing.T) {
	list := func(items []string) string { return strings.Join(xslices.Map(items, codeSpan), ", ") }
	table := "| Names | Usual files |\n| --- | --- |\n"
	for _, s := range wellKnown {
		var patterns []string
		for _, glob := range s.files {
			patterns = append(patterns, expandBraces(strings.TrimPrefix(glob, "**/"))...)
		}
		files := list(patterns)
		if files == "" {
			files = "None"
		}
		table += fmt.Sprintf("| %s | %s |\n", list(s.names), files)
	}
	manual, err := os.ReadFile("../../../docs/review.md")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(manual), "\n\n"+table+"\n") {
		t.Errorf("the table of subjects in docs/review.md is outdated; replace it with:\n%s", table)
	}
}

var braces = regexp.MustCompile(`\{.*?\}`)

// expandBraces returns a glob for each choice in the first braces of a glob. A narrow page has no room for all in one.
func expandBraces(glob string) []string {
	group := braces.FindString(glob)
	choices := strings.Split(strings.Trim(group, "{}"), ",")
	return xslices.Map(choices, func(choice string) string { return strings.Replace(glob, group, choice, 1) })
}
