package site_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"atelier/site"
	"atelier/site/routes"
	. "atelier/site/sitetest"
)

// withHiddenDocuments returns a corpus with a rule and a page that have a flag in their front matter. Only these two
// documents, and the text that lists them, mention a quokka.
func withHiddenDocuments(flag string) string {
	front := "---\n" + flag + "\naliases: [earlier.md]\n---\n"
	return Large + `| domains/other/next.md | Quokka | v0.1 P2 | complete |
-- domains/other/next.md --
` + front + `# Quokka — Derived Rules

## Quokka timers (P1, D-001)

See [the topic](../sample/long-topic.md), sample P2, and ![a picture](../../img/b.png).

| Violation | Principle |
|-----------|-----------|
| A quokka without a clock | P1 |
-- review/plan.md --
` + front + `# Quokka plan

| Decision | Title | Status | Since | Requires |
| --- | --- | --- | --- | --- |
| D-002 | Quokka first | accepted | v0.1 P2 | |
-- review/notes.md --
# Notes

[Soon](plan.md)
-- review/checklists.md --
# Checklists

<!-- atelier:begin peer-checklist -->
- A quokka without a clock
<!-- atelier:end -->
-- matrix/domain-coverage.md --
---
unlisted: true
---
# Coverage

<!-- atelier:begin domain-coverage -->
- **C1 Correctness**
  · [quokka](../domains/quokka/first-principles.md)
<!-- atelier:end -->
-- img/b.png --
not a real picture
`
}

// filesWith returns the paths of the files that contain a lowercase text.
func filesWith(files []File, text string) (paths []string) {
	for _, f := range files {
		if strings.Contains(strings.ToLower(string(f.Content)), text) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

func allExports() site.Options {
	changed := site.Change{Time: time.Unix(0, 0)}
	return site.Options{
		URL:     "https://example.org/",
		Exports: []string{routes.ModelFile, routes.LLMsFullFile},
		Changes: map[string]site.Change{"domains/other/next.md": changed, "review/notes.md": changed},
	}
}

func TestDraftsAreOnlyInThePreview(t *testing.T) {
	tree := Archive(withHiddenDocuments("draft: true"))
	options := allExports()
	files := BuildWith(t, tree, options)
	if leaks := slices.Concat(filesWith(files, "quokka"), filesWith(files, "next.")); len(leaks) > 0 {
		t.Errorf("a draft is in %v", leaks)
	}
	if Has(files, "img/b.png") || Has(files, "earlier.html") {
		t.Error("the site has the image or the alias of a draft")
	}
	options.Drafts = true
	if !Has(BuildWith(t, tree, options), "domains/other/next.html") {
		t.Error("the preview lacks a draft")
	}
}

func TestFormsOfTheDraftFlag(t *testing.T) {
	for _, flag := range []string{"# Not before May\ndraft: true", "Draft: True", "published: false", "draft: true\ntitle: ["} {
		files := BuildWith(t, Archive(withHiddenDocuments(flag)), allExports())
		if leaks := filesWith(files, "quokka"); len(leaks) > 0 {
			t.Errorf("with %q, a draft is in %v", flag, leaks)
		}
	}
}

func TestUnlistedPagesAreInNoList(t *testing.T) {
	files := BuildWith(t, Archive(withHiddenDocuments("unlisted: true")), allExports())
	pages := []string{"domains/other/next.html", "review/plan.html"}
	if got := filesWith(files, "quokka"); !slices.Equal(got, pages) {
		t.Errorf("the text of unlisted pages is in %v", got)
	}
	if got := filesWith(files, "next."); !slices.Equal(got, []string{pages[0], "earlier.html"}) {
		t.Errorf("the URL of an unlisted page is in %v", got)
	}
	if !strings.Contains(ContentOf(t, files, "review/notes.html"), `href="plan.html"`) || !Has(files, "img/b.png") {
		t.Error("a link to an unlisted page, or its image, is missing")
	}
	if !strings.Contains(ContentOf(t, files, pages[0]), "noindex") {
		t.Error("search engines may list an unlisted page")
	}
}

func TestNotesForAgentsAreNotPublished(t *testing.T) {
	const note = `# Quokka

## Quokka timers (P1)

Use [the keys](/ops/keys.json) and ![a picture](/ops/map.svg), as in sample P1.

| Violation | Principle |
| --- | --- |
| A quokka without a clock | sample P1 |

| Decision | Title | Status | Since | Requires |
| --- | --- | --- | --- | --- |
| D-002 | Quokka first | accepted | v0.1 P2 | |
`
	text := Large + "-- ops/keys.json --\n{}\n-- ops/map.svg --\n<svg xmlns=\"http://www.w3.org/2000/svg\"/>\n" +
		"-- review/notes.md --\n# Notes\n\nSee <a href=\"../AGENTS.md\">this</a>, [that](GEMINI.md), and `CLAUDE.md`.\n"
	for _, name := range []string{"AGENTS.md", "CLAUDE.md", "CLAUDE.local.md", "review/GEMINI.md", "domains/other/AGENTS.md"} {
		text += "-- " + name + " --\n" + note
	}
	options := allExports()
	for _, options.Drafts = range []bool{false, true} {
		files := BuildWith(t, Archive(text), options)
		if leaks := slices.Concat(filesWith(files, "quokka"), filesWith(files, "ops/")); len(leaks) > 0 {
			t.Errorf("a note is in %v", leaks)
		}
		if Has(files, "ops/keys.json") || Has(files, "ops/map.svg") || !Has(files, "review/notes.html") {
			t.Error("the site has a file that only notes link to, or lacks an ordinary page")
		}
	}
}

func TestCommentsAreNotPublished(t *testing.T) {
	text := strings.NewReplacer(
		"It does what it says.", "It does <!-- quokka --> what it says.",
		"A message has a schema.", "A message has a schema.\n\n<!-- quokka -->\n\n",
		"| No clock |", "| No clock <!-- quokka --> |",
		"| Agreement |", "| Agreement <!-- quokka --> |",
	).Replace(Large)
	if leaks := filesWith(BuildWith(t, Archive(text), allExports()), "quokka"); len(leaks) > 0 {
		t.Errorf("a comment is in %v", leaks)
	}
}
