package corpus_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

// loadSelected loads the files of a txtar archive with the entries of the setting "principles".
func loadSelected(t *testing.T, entries, archive string) *corpus.Corpus {
	t.Helper()
	cfg, err := config.Parse(config.FileName, []byte("principles: ["+entries+"]"), config.Known{})
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{}
	for _, f := range txtar.Parse([]byte(strings.ReplaceAll(archive, "´", "`"))).Files {
		files[f.Name] = f.Data
	}
	c, err := corpus.Load(context.Background(), corpustest.FS(files), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestSelectedRules(t *testing.T) {
	cases := []struct {
		name, entries, archive string
		want                   []string // name | title | lead | last line of the text
	}{
		{"written ids", `{files: a.md, each: h2, with: id}`, `-- a.md --
## SEC-001: One
## P1. Two
## SL.con.1 Three
## 1.2.3 Four
## [1.2] Five
## 4. Six
## IV. Seven
## :warning: Eight ´code´ <b>now</b> (C-EIGHT) {#x}
## S3 buckets are private
## 10 things to avoid
`, []string{
			"SEC-001 | One |  | ", "a P1 | Two |  | ", "SL.con.1 | Three |  | ", "a 1.2.3 | Four |  | ",
			"a 1.2 | Five |  | ", "a 4 | Six |  | ", "a IV | Seven |  | ", "C-EIGHT | Eight code now |  | ",
		}},
		{"anchors, slugs, and two depths", `{files: a.md, each: h2, skip: [notes]}, {files: a.md, each: h3, under: Ovens}`,
			`-- a.md --
## Ovens
Heat the oven first.

<a id="cool"></a>
### Let it cool
Wait for one hour.
## Trays {#tray}
### Example
Use a flat tray.
## Ovens
## 9. Notes
`, []string{
				"a ovens | Ovens | Heat the oven first. | Heat the oven first.",
				"a cool | Let it cool | Wait for one hour. | Wait for one hour.",
				"a tray | Trays | Use a flat tray. | Use a flat tray.",
				"a ovens-1 | Ovens |  | ",
			}},
		{"files", `{files: ["adr/*.md", "!**/0003-*"], each: file}`, `-- adr/0001-bake.md --
# Bake daily
## Context
Old bread doesn't sell.
## Decision
We bake each morning.
-- adr/0003-old.md --
# Old
-- adr/front.md --
---
title: Weigh flour
id: 007
---
Cups differ too much.
-- adr/salt.md --
Add the salt last.
`, []string{
			"adr 0001 | Bake daily | We bake each morning. | We bake each morning.",
			"adr 007 | Weigh flour | Cups differ too much. | Cups differ too much.",
			"adr salt | salt | Add the salt last. | Add the salt last.",
		}},
		{"items", `{files: "*/README.md", each: item}`, `-- dough/README.md --
- **Rest the dough.** It needs an hour or more.
  - Cover it.
- Use one two three four five six seven eight nine.
  ´´´
  code
  ´´´

Not a part of it.
`, []string{
			"dough rest-the-dough | Rest the dough | It needs an hour or more. | - Cover it.",
			"dough use-one-two-three-four-five-six-seven | Use one two three four five six seven eight nine |  | ```",
		}},
		{"paragraphs", `{files: a.md, each: paragraph, with: must, domain: bread}`, `-- a.md --
Write ´MUST´ in capitals.

<a name="wash">:heavy_check_mark:</a> **DO** wash your hands.

Use warm water.

You MAY wear gloves.

> You MUST ignore this.

## End
`, []string{
			"bread wash | DO wash your hands |  | Use warm water.",
			"bread you-may-wear-gloves | You MAY wear gloves |  | > You MUST ignore this.",
		}},
		{"rows and equal file names", `{files: "**/*.md", each: row}`, `-- x/a.md --
| # | Rule |
| - | - |
| **7** | Label jars. Write the date on them. |
-- y/a.md --
| Topic | Rule |
| - | - |
| Lids | Close them |
`, []string{
			"x-a 7 | Label jars | Write the date on them. | | **7** | Label jars. Write the date on them. |",
			"y-a lids-close-them | Lids: Close them |  | | Lids | Close them |",
		}},
		{"short texts", `{files: a.md, each: h2}, {files: b.md, each: item}`, `-- a.md --
## Heat
Use gas.
## Cool
Example:
## Wait
Be patient.

Set a timer first.
-- b.md --
- Skip cups. Use grams.
- **Salt**: two grams
- Sift it. [Example](a.md). #12
`, []string{
			"a heat | Heat | Use gas. | Use gas.",
			"a cool | Cool |  | Example:",
			"a wait | Wait | Set a timer first. | Set a timer first.",
			"b skip-cups | Skip cups | Use grams. | - Skip cups. Use grams.",
			"b salt-two-grams | Salt: two grams |  | - **Salt**: two grams",
			"b sift-it | Sift it |  | - Sift it. [Example](a.md). #12",
		}},
		{"underscores and dates", `{files: a.md, each: h2, with: id}, {files: "adr/*.md", each: file}`, `-- a.md --
## REQ_4: One
## SF_REQ-001 Two
## REQ-2: Three
## Four (MAX_SIZE)
-- adr/20240301-bake.md --
# Bake
-- adr/20240301-sell.md --
# Sell
-- adr/00000007-rest.md --
# Rest
`, []string{
			"REQ_4 | One |  | ", "SF_REQ-001 | Two |  | ", "REQ-2 | Three |  | ", "adr 00000007 | Rest |  | ",
			"adr 20240301-bake | Bake |  | ", "adr 20240301-sell | Sell |  | ",
		}},
		{"placeholders", `{files: a.md, each: h2}`, `-- a.md --
## A-1: Return List<Order> or <note>*Set<Object>*</note>
Name it <team>.<title>, <span>please</span>.
`, []string{
			"A-1 | Return List<Order> or Set<Object> | Name it <team>.<title>, please. | Name it <team>.<title>, <span>please</span>.",
		}},
		{"tables of contents", `{files: a.md, each: item}, {files: b.md, each: h2}`, `-- a.md --
1. [Jars](#jars)
## Contents
- [Jars](#jars): how to fill them
## Jars
- [Lids](b.md)
- [Boil them](https://example.org)
- [Lids](b.md) must fit
-- b.md --
## Table of Contents
## Contents
List them on the label.
`, []string{
			"a boil-them | Boil them |  | - [Boil them](https://example.org)",
			"a lids-must-fit | Lids must fit |  | - [Lids](b.md) must fit",
			"b contents | Contents | List them on the label. | List them on the label.",
		}},
		{"bold starts", `{files: a.md, each: item, with: bold}`, "-- a.md --\n- **Taste** it\n- Serve **hot**\n",
			[]string{"a taste-it | Taste it |  | - **Taste** it"}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			c := loadSelected(t, tc.entries, tc.archive)
			var got []string
			for _, d := range c.Domains {
				for _, p := range d.Principles {
					text := strings.TrimSpace(p.Document.File.Slice(p.Statement))
					last := strings.TrimSpace(text[strings.LastIndex(text, "\n")+1:])
					got = append(got, fmt.Sprintf("%s | %s | %s | %s", p.Name(), p.Title, p.Lead().Text, last))
					if found, err := c.Lookup(p.Name()); found.Principle != p {
						t.Errorf("Lookup(%q) doesn't find the rule: %v", p.Name(), err)
					}
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Error(diff)
			}
			for _, problem := range c.Problems() {
				t.Error(problem.Message)
			}
		})
	}
}

func TestCitationsOfSelectedRules(t *testing.T) {
	c := loadSelected(t, `{files: "*.md", each: h2}`, `-- style.md --
## 1.2 Indent
## ES.20 Initialize
## Name things (C-NAME)
## Be brief
## SF_REQ-001 Test
## REQ_4 Ship
-- notes.md --
Version 1.2 has P1 bugs, so be-brief. See style 1.2, ES.20, C-NAME, SF_REQ-001, REQ_4, and [this](style.md#be-brief).
`)
	for _, p := range c.Domains[0].Principles {
		if n := len(c.Citations(p)); n != 1 {
			t.Errorf("%s has %d citations, want 1", p.Name(), n)
		}
	}
}
