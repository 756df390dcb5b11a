package corpus_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

// loadPrinciples returns a corpus with one domain. In its text, ´ stands for a backtick.
func loadPrinciples(t *testing.T, text string) *corpus.Corpus {
	t.Helper()
	files := map[string]string{"domains/a/first-principles.md": strings.ReplaceAll(text, "´", "`")}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// markdownOf returns the text of each principle.
func markdownOf(c *corpus.Corpus) (texts []string) {
	for _, domain := range c.Domains {
		for _, p := range domain.Principles {
			texts = append(texts, p.Markdown())
		}
	}
	return texts
}

func TestMarkdownHasItsOwnDefinitions(t *testing.T) {
	huge := "[^a]:" + strings.Repeat(" word", 2000)
	cases := []struct {
		name, text string
		want       []string
	}{
		{
			"definitions at the end", `### P1. Heat
Use [the oven][Oven], and again [the oven][oven].[^gas]

### P2. Cool
Wait on [a rack].

[oven]: <ovens.md>
  "Our ovens"
[a rack]: racks.md
[unused]: other.md

[^gas]: Except with ![gas].<!-- hidden -->

    ´´´
    light
    ´´´

[gas]: gas.png
`,
			[]string{
				"Use [the oven][Oven], and again [the oven][oven].[^gas]\n\n[oven]: <ovens.md>\n  \"Our ovens\"\n\n" +
					"[^gas]: Except with ![gas].\n\n    ```\n    light\n    ```\n\n[gas]: gas.png",
				"Wait on [a rack].\n\n[a rack]: racks.md\n[unused]: other.md",
			},
		},
		{
			"footnotes that cite each other", "### P1. Heat\nHeat it.[^a]\n\n### P2. Cool\nCool it.\n\n## Notes\n\n[^a]: First.[^b]\n\n[^b]: Second.[^a]\n",
			[]string{"Heat it.[^a]\n\n[^a]: First.[^b]\n\n[^b]: Second.[^a]", "Cool it."},
		},
		{
			"in the title", "### P1. Heat[^a]\nNow.\n\n[^a]: First.\n\n### P2. Cool[^b]\nLater.\n\n### P3. Serve\nSoon.\n\n[^b]: Second.\n",
			[]string{"Now.\n\n[^a]: First.", "Later.\n\n[^b]: Second.", "Soon."},
		},
		{"a comment as a definition", "### P1. Heat\nHeat [it][//].\n\n## Notes\n\n[//]: # (hidden)\n", []string{"Heat [it][//]."}},
		{
			"a huge footnote stays in its place", "### P1. Heat\nNow.[^a]\n\n### P2. Cool\n" + huge + "\n",
			[]string{"Now.[^a]", huge},
		},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			got := markdownOf(loadPrinciples(t, c.text))
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestDefinitionsDontMultiplyTheText(t *testing.T) {
	text := strings.Repeat("### P1. Heat\nNow.[^a]\n", 2000) + "\n[^a]:" + strings.Repeat(" word", 1000) + "\n"
	texts := markdownOf(loadPrinciples(t, text))
	if size := len(strings.Join(texts, "")); size > 40*len(text) {
		t.Errorf("%d bytes became %d", len(text), size)
	}
}

func TestManyFootnotesTakeLinearTime(t *testing.T) {
	corpustest.Linear(t, 8000, func(size int) {
		loadPrinciples(t, "### P1. Heat\nNow.\n\n"+strings.Repeat(">\t>\t[^a]: x\n", size))
	})
}

func TestSentenceKeepsItsAddresses(t *testing.T) {
	for text, want := range map[string]string{
		"Wait. Ask <a@b.org> about P1. Then go.":                   "Ask a@b.org about P1.",
		"Ask <c@d.org>. <a@b.org> (Kim) owns P1.":                  "a@b.org (Kim) owns P1.",
		"For P1, ask <a@b.org>":                                    "For P1, ask a@b.org",
		"<c@d.org> " + strings.Repeat("a", 3000) + " P1 <a@b.org>": "P1 a@b.org",
	} {
		mention := loadPrinciples(t, text).Documents[0].Mentions[0]
		if got := corpus.Sentence(mention); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAddressInAngleBracketsNamesNoDomainOrPhase(t *testing.T) {
	c, err := corpus.Load(t.Context(), corpustest.FS(map[string]string{
		"ROADMAP.md":                       "## v0.1 Start\n\n| Phase | Name | Status |\n|-|-|-|\n| P7 | Jars | planned |\n",
		"domains/lids/first-principles.md": "# Lids\n\n### P1. Lids are New\n",
		"domains/jars/first-principles.md": "# Jars\n\n### P1. Seal Jars\n",
		"domains/jars/a.md":                "Read <https://a.org/lids/> about P1 Lids are New.\n\nRead <https://a.org/roadmap> about the x-P7 lid.\n",
	}), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	d := c.Document("domains/jars/a.md")
	if got := d.Reference(d.Mentions[0]).Principle.Name(); got != "jars P1" {
		t.Errorf("P1 is %s", got)
	}
	if got := d.UnlinkedNumbers(); len(got) != 1 {
		t.Errorf("got %d unlinked numbers, want only P7", len(got))
	}
}
