package review

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

// bakery has five domains without paths, and one for Zig. Each has one principle with a lead, and one violation.
func bakery(t *testing.T, lead string) *RuleSet {
	files := map[string]string{}
	for name, words := range map[string]string{
		"flour": "sieves",
		"ovens": "LED probes",
		"salt":  "jars https://example.org/hidden <!-- hidden -->\n\n```\nhidden\n```",
		"trays": "racks",
		"yeast": "bubbles",
		"zig":   "comptime",
	} {
		text := fmt.Sprintf("# %s\n\n### P1. Rule\n\n**%s**\n\n%s\n\n| Violation | Principle |\n|-|-|\n| Bad %[1]s | P1 |\n", name, lead, words)
		if name == "zig" {
			text = "---\npaths: ['*.zig', '*.lock']\n---\n" + text
		}
		files["domains/"+name+"/first-principles.md"] = text
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return NewRuleSet(c)
}

func forChange(t *testing.T, rules *RuleSet, path string, lines ...string) *Checklist {
	list, err := rules.Select(Filter{Change: NewChange([]string{path}, map[string][]string{path: lines})})
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func TestLayoutOfAChange(t *testing.T) {
	rules := bakery(t, "Do it.")
	const all = "flour ovens salt trays yeast"
	for _, test := range []struct {
		path, lines string
		shown       string // the domains whose checkboxes aren't folded
		violations  int
		text        string
	}{
		{"a.c", "ledProbe()", "ovens", 1, "A suggestion, from words in the change: LED, probes."},
		{"rack/a.zig", "", "zig trays", 2, "Applies to `rack/a.zig`."},
		{"a.c", "bubble rack jar sieve\nbubble rack jar\nbubble rack\nbubble", "yeast trays salt", 3, "**flour**: Rule"},
		{"a.c", "hidden\nrack" + strings.Repeat(" ", longLine), all, 0, "Applies to all code."},
		{"lang/001.down.sql", "", all, 0, "leaves out the violations of 5 domains"},
		{"CMakeLists.txt", "", all, 0, ""},
		{"racks.md", "rack", "", 0, "no source file.\n\nNo domain here applies to `racks.md`."},
		{"cmd/dist/a.c", "", all, 0, ""},
		{"web/dist/a.js", "", "", 0, "Skipped 1 file as generated"},
		{"vendor/rack.zig", "rack", "", 0, "Skipped 1 file as generated"},
		{"deps.lock", "rack", "zig", 1, "Applies to `deps.lock`."},
	} {
		list := forChange(t, rules, test.path, strings.Split(test.lines, "\n")...)
		shown, _ := list.split()
		names := xslices.Map(shown, func(d *Domain) string { return d.Key })
		text := written(t, list, "markdown")
		if strings.Join(names, " ") != test.shown || strings.Count(text, task) != len(names) || !strings.Contains(text, test.text) {
			t.Errorf("%s: want %q and %q in:\n%s", test.path, test.shown, test.text, text)
		}
		for _, format := range Formats {
			if n := strings.Count(written(t, list, format), "Bad "); n != test.violations {
				t.Errorf("%s: %s has %d violations, want %d", test.path, format, n, test.violations)
			}
		}
		if link := list.PageOnSite(rules.Corpus, ""); strings.Count(link, "domain=") != len(names) {
			t.Errorf("%s: the link %s doesn't choose %v", test.path, link, names)
		}
	}
}

func TestFoldedDomainsAreCutFirst(t *testing.T) {
	list := forChange(t, bakery(t, strings.Repeat("x", GitHubLimit/4)), "racks.c")
	text, omitted := Export{Checklist: list, Link: FileLinks("")}.forPullRequest()
	if omitted != "2 folded domains" || !strings.Contains(text, omitted) || !strings.Contains(text, "Bad trays") {
		t.Errorf("the list leaves out %q", omitted)
	}
}

func TestWords(t *testing.T) {
	got := xslices.Map(slices.Collect(splitWords("HTTPServer.retries(maxAge, class_id, utf8URL) // üsing")), wordStem)
	want := strings.Fields("http server retr max age class utf url sing")
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
