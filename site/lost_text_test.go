package site_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/net/html"

	"atelier/internal/base/longtest"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/parse"
	"atelier/site"
	"atelier/site/routes"
	. "atelier/site/sitetest"
)

// awkward has text in each place where a page abridges, replaces, or moves something.
const awkward = `-- domains/ferry/first-principles.md --
# Ferry — Rules of the Sound

Ferries cross the sound.

## The Principles

### P1. Ramps are Locked

**Lock each ramp before you leave.**

Why: This derives from C1 (a ramp can open). Pilots insist on it (since the storm).

#### Bolts

Grease them every week.[^grease] <a id="by-hand"></a>Replace the bent ones.

| Violation | Principle |
|---|---|
| Open ramp at sea (the deck floods) | P1 |

Words after the table of violations.

#### P2. Nested Rules Count

A rule can be below another one.

#### Hinges (P1, in winter)

This belongs to the outer rule.

### P2. A Duplicate Number

No page has this number twice.

<details><summary>Folded rules</summary>

### P3. Lists are Kept

Count the people on board.

</details>

### P4. Lights are On

- Show the green light.
- ### A heading ends the rule

  But the list goes on.
- Show the red light.

### P5. Horns are Tested (ISO-1234)

Sound the horn in fog.

> ## A quoted heading
> The quote goes on.

[^grease]: Any marine grease will do.

## Trace

| P-rule | Core | Why |
|---|---|---|
| P1 Ramps are Locked | C1 | Only the table has this reason |
-- domains/ferry/decks.md --
# Decks — Derived Rules

> Derives from P1. The header has a remark.

See [the bolts](first-principles.md#bolts) and [the bent ones](first-principles.md#by-hand).

## Checksums (SHA-256)

## Cars (P1, except for bicycles)

## Trucks (violates P3)

## Buses (P1 Ramps are Locked, P4)

## Trains (P1, D-069)

## Boats (P3, cross-link ferry/first-principles)

| Violation | Principle |
|---|---|
| Open ramp at sea (cars get wet) | P1 |
-- review/peers.md --
# Peers

Ask the captain first.[^captain]

[^captain]: Or else the first mate.

<!-- atelier:begin peer-checklist -->

- Somebody added this line by hand.

<!-- atelier:end -->
-- matrix/principles-matrix.md --
# Matrix

<!-- atelier:begin principles-matrix -->

Somebody wrote into the matrix.

<!-- atelier:end -->
`

// TestNoSentenceIsDropped checks that all prose is on the page of its document or of its principle, and also on the
// print page of its domain. Markdown copies don't count.
func TestNoSentenceIsDropped(t *testing.T) {
	t.Run("awkward", func(t *testing.T) {
		c := Load(t, Archive(awkward))
		files := BuildCorpus(t, c, Archive(awkward), site.Options{})
		Crawl(t, files, "")
		requireProse(t, c, files, true)
		if notes := Find(PageOf(t, files, "domains/ferry/decks.html"), "p", "class", "note"); len(notes) != 2 {
			t.Errorf("got %d margin notes, want those for buses and boats", len(notes))
		}
		links := TextOf(PageOf(t, files, "domains/ferry/p1.html"))
		if !strings.Contains(links, "Cars (P1, except for bicycles)") || strings.Contains(links, "Buses (") {
			t.Errorf("a link to a section must keep its parentheses only if they do more than cite: %s", links)
		}
		if len(Find(PageOf(t, files, "domains/ferry/p1.html"), "a", "href", "first-principles.html#A-note-1")) != 1 {
			t.Error("the page of a principle doesn't link to its footnote")
		}
	})
	corpustest.EachSample(t, func(t *testing.T, root string) {
		requireProse(t, Load(t, os.DirFS(root)), Build(t, os.DirFS(root)), false)
	})
	t.Run("own", func(t *testing.T) {
		longtest.Only(t)
		requireProse(t, Load(t, own(t)), ownSite(t), false)
	})
}

func requireProse(t *testing.T, c *corpus.Corpus, files []File, inGeneratedBlocks bool) {
	t.Helper()
	table := routes.Assign(c)
	mainOf := func(page string) *html.Node { return Only(t, PageOf(t, files, page), "main", "", "") }
	for _, d := range c.Published().Documents {
		pages := []*html.Node{mainOf(table.Document(d))}
		if d.Kind == corpus.KindFirstPrinciples {
			for _, p := range d.Domain.Principles {
				pages = append(pages, mainOf(routes.PrinciplePage(p)))
			}
		}
		requireOnPages(t, d, pages, inGeneratedBlocks)
		if d.Domain != nil {
			requireOnPages(t, d, []*html.Node{mainOf(routes.PrintPage(d.Domain))}, false)
		}
	}
}

func requireOnPages(t *testing.T, d *corpus.Document, pages []*html.Node, inGeneratedBlocks bool) {
	t.Helper()
	shown := letters(strings.Join(xslices.Map(pages, TextOf), ""))
	headings := slices.Concat(xslices.Map(pages, headingsWithNotes)...)
	for _, b := range d.Blocks {
		switch {
		case (b.Table != nil && b.Row < 0) || (b.Generated && !inGeneratedBlocks):
		case b.Kind == parse.HeadingBlock:
			if !slices.ContainsFunc(headings, func(heading string) bool { return hasAllWords(heading, b) }) {
				t.Errorf("%s: no heading has all words of %q", d.Path, b.Prose.Text)
			}
		default:
			for _, words := range betweenMentions(b) {
				if !strings.Contains(shown, letters(words)) {
					t.Errorf("%s:%d: the site lacks %q", d.Path, d.File.Line(b.Span.Start), words)
				}
			}
		}
	}
}

// headingsWithNotes returns the text of each heading of a page, together with its margin note.
func headingsWithNotes(page *html.Node) (texts []string) {
	for n := range page.Descendants() {
		if slices.Contains([]string{"h1", "h2", "h3", "h4", "h5", "h6"}, n.Data) {
			texts = append(texts, TextOf(n))
		} else if slices.Contains(n.Attr, html.Attribute{Key: "class", Val: "note"}) {
			texts[len(texts)-1] += TextOf(n)
		}
	}
	return texts
}

var (
	// replacedInHeading matches a path, which gets a name, and the end of a title that says only what kind it is.
	replacedInHeading = regexp.MustCompile(`[a-z-]+/[a-z./-]+| — (First Principles|Derived Rules)$`)
	word              = regexp.MustCompile(`\w+`)
)

func hasAllWords(text string, heading *parse.Block) bool {
	words := word.FindAllString(replacedInHeading.ReplaceAllString(heading.Prose.Text, ""), -1)
	return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(strings.ToLower(text), strings.ToLower(w)) })
}

// betweenMentions returns the sentences of a block in pieces, because a page can show a name instead of a path.
func betweenMentions(b *parse.Block) (pieces []string) {
	for _, sentence := range b.Prose.Sentences() {
		start := sentence.Start
		for _, m := range b.Mentions {
			if start <= m.Start && m.End <= sentence.End {
				pieces = append(pieces, b.Prose.Text[start:m.Start])
				start = m.End
			}
		}
		pieces = append(pieces, b.Prose.Text[start:sentence.End])
	}
	return pieces
}

// letters returns only the letters of a text, in lowercase.
func letters(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}
