package corpus

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"atelier/internal/base/config"
	"atelier/internal/parse"
)

const (
	sampleFirst = `# Sample

### P1. Messages are Contracts
Text derives from ` + "`C1 Correctness`" + ` (why).

### P2. Order is Declared
Text.

| P-rule | Core | Why |
|--------|------|-----|
| P1 Messages are Contracts | C1 | P99 is text here |
| P2 Order is Declared (a gloss) | C1 | why |

| Violation | Principle Breached |
|-----------|--------------------|
| Alert on P99 alone | P9 |
`
	sampleTopic = "# Topic\n\n### P1. Messages again\nText of `P2 Order is Declared` and `P1`, `P1/P2`, `P2: Other`.\n"
)

func loadSample(t *testing.T) *Corpus {
	t.Helper()
	c, err := Load(context.Background(), fstest.MapFS{
		"domains/sample/first-principles.md": {Data: []byte(sampleFirst)},
		"domains/sample/topic.md":            {Data: []byte(sampleTopic)},
	}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Only headings in first-principles.md define principles, and prose in a table may mention P99.
func TestRolesOfPrincipleMentions(t *testing.T) {
	c := loadSample(t)
	var got []string
	for ref := range c.References() {
		if ref.Kind == ToPrinciple {
			got = append(got, fmt.Sprintf("%s %s", ref.Text, ref.Role))
		}
	}
	want := "P1 defines, P2 defines, P1 traces, P2 traces, P9 violates, P1 annotates, P2 cites, P1 cites, P1 cites, P2 cites, P2 cites"
	if s := strings.Join(got, ", "); s != want {
		t.Errorf("got  %s\nwant %s", s, want)
	}
}

// A comma before a verb ends a clause, and so the list of another domain. After two items, it continues the list.
func TestCommaAfterAnotherDomain(t *testing.T) {
	const three = "# T\n\n### P1. One\nText.\n\n### P2. Two\nText.\n\n### P3. Three\nText.\n"
	for text, want := range map[string]string{
		"Unlike billing P1, P2 allows it.":  "billing P1, sample P2",
		"Here billing P1, P2, P3 allow it.": "billing P1, billing P2, billing P3",
	} {
		c, err := Load(context.Background(), fstest.MapFS{
			"domains/billing/first-principles.md": {Data: []byte(three)},
			"domains/sample/first-principles.md":  {Data: []byte(three)},
			"domains/sample/topic.md":             {Data: []byte("# Topic\n\n" + text + "\n")},
		}, config.Default())
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, ref := range c.Document("domains/sample/topic.md").References {
			if ref.Principle != nil {
				got = append(got, ref.Principle.Name())
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q cites %v, want %s", text, got, want)
		}
	}
}

func TestCitedTitles(t *testing.T) {
	c := loadSample(t)
	d := c.Domains[0]
	if got := d.First.GivenTitles()[d.First.TraceTable.Rows[1].Mention]; got == nil || got.Text != "Order is Declared" {
		t.Errorf("title of a row: %+v", got)
	}
	var spans []string
	for _, m := range c.Document("domains/sample/topic.md").Mentions {
		if m.Kind == parse.PrincipleMention {
			if claim := spanTitle(m); claim != nil {
				file := c.Document("domains/sample/topic.md").File
				spans = append(spans, fmt.Sprintf("%s %s=%s", m.Text, claim.Text, file.Slice(claim.Span)))
			}
		}
	}
	if s := strings.Join(spans, ", "); s != "P2 Order is Declared=Order is Declared, P2 Other=Other" {
		t.Errorf("titles in code spans: %s", s)
	}
}

// A heading that begins with C4 does not make a domain the core document.
func TestDomainWithCoreLikeHeading(t *testing.T) {
	c, err := Load(context.Background(), fstest.MapFS{
		"domains/a/first-principles.md": {Data: []byte("# A\n\n### P1. One\nText.\n\n### C4. Diagrams\nText.\n\n### P2. Two\nText.\n")},
		"domains/b/first-principles.md": {Data: []byte("# B\n\n### C1: One\nText.\n")},
	}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	if c.Core == nil || c.Core.Path != "domains/b/first-principles.md" || len(c.Domains) != 1 || len(c.Domains[0].Principles) != 2 {
		t.Errorf("core %+v, %d domains", c.Core, len(c.Domains))
	}
}

func TestCitationOrText(t *testing.T) {
	cfg := config.Default()
	cfg.NotCitations = append(cfg.NotCitations, "P12 file", "priority P2", "P3", "C2")
	for text, want := range map[string]string{
		"Teams break P14 here.":                                        "P14",
		"The P11 file rule, and C49.":                                  "P11 C49",
		"Both P50 and C99 are text.":                                   "",
		"The A's P99 is text.":                                         "",
		"It follows a P99.":                                            "",
		"Two P12 files, but P12 alone.":                                "P12",
		"With priority P2, P2 applies.":                                "P2",
		"P3 is listed, and P31 isn't.":                                 "P31",
		"Use C11, C17, or C23.":                                        "",
		"| Violation | Principle |\n|---|---|\n| Old C17 code | C23 |": "C23",

		"C2 is listed, but it is defined.": "C2",
	} {
		c, err := Load(context.Background(), fstest.MapFS{
			"domains/core/first-principles.md": {Data: []byte("# Core\n\n### C1. One\n\n### C2. Two\n")},
			"domains/a/first-principles.md":    {Data: []byte("# A\n\n### P1. One\n\n### P2. Two\n")},
			"domains/a/topic.md":               {Data: []byte("# Topic\n\n" + text + "\n")},
		}, cfg)
		if err != nil {
			t.Fatal(err)
		}
		var cited []string
		for ref := range c.References() {
			if ref.From.Path == "domains/a/topic.md" {
				cited = append(cited, ref.Text)
			}
		}
		if got := strings.Join(cited, " "); got != want {
			t.Errorf("%q cites %q, want %q", text, got, want)
		}
	}
}
