package pages_test

import (
	"cmp"
	"strings"
	"testing"

	. "atelier/site/sitetest"
)

const pathsCorpus = `
-- domains/messaging/first-principles.md --
# Messaging — First Principles

### P1. Queues are Bounded

Every queue has a bound. This derives from ` + "`C1 Correctness`, `C1` and `C1 Correctness holds`" + `. The rules for that are in ` + "`domains/messaging/queues.md`" + `, and
` + "`domains/concurrency/patterns`" + ` Pattern 1 (Worker Pool) has the code.
-- domains/core/first-principles.md --
# Core — First Principles

### C1. Correctness

True.
-- domains/messaging/queues.md --
# Queues — Derived Rules

> Derives from ` + "`domains/messaging/first-principles.md`" + `. Applies P1 primarily. Cross-links
> ` + "`domains/concurrency/patterns`" + ` for the buffer.

## Bounds (P1, cross-link concurrency/patterns)

See ` + "`domains/concurrency/P1 Waits are Bounded`, `domains/messaging/P1`, `domains/concurrency/`" + `,
and Concurrency Patterns (` + "`domains/concurrency/patterns.md`" + `). Run ` + "`cat domains/messaging/queues.md`" + `.

| Document | Title |
|----------|-------|
| ` + "`domains/concurrency/patterns.md`" + ` | Concurrency Patterns |
| ` + "`domains/concurrency/patterns.md`" + ` | The code |

The files are in ` + "`MANIFEST.md` and `domains/messaging/none.md`" + `.
-- domains/concurrency/first-principles.md --
# Concurrency — First Principles

### P1. Waits are Bounded

Every wait ends.
-- domains/concurrency/patterns.md --
# Concurrency Patterns — Derived Rules

> Derives from ` + "`domains/concurrency/first-principles.md`" + `. Applies P1 primarily.

## Pattern 1. Worker Pool (P1)

Text.
-- review/manual.md --
# Manual

Edit the file ` + "`domains/messaging/queues.md`" + `.
-- domains/concurrency/README.md --
# Start Here

Read domains/messaging/queues.md first.
-- MANIFEST.md --
# Manifest

| Document | Title | Since | Status |
|----------|-------|-------|--------|
| ` + "`domains/messaging/queues.md`" + ` | Queues — Derived Rules | v0.1 P1 | complete |
`

// TestLabels checks that links show the names of documents instead of their paths, and no
// name twice.
func TestLabels(t *testing.T) {
	files := Build(t, Archive(pathsCorpus))
	for name, wants := range map[string][]string{
		"domains/concurrency/index.html": {"Read Queues first."},
		"review/manual.html":             {"Edit the file domains/messaging/queues.md."},
		"domains/messaging/p1.html":      {"The rules for that are in Queues, and Concurrency Pattern 1 (Worker Pool) has the code."},
		"domains/messaging/queues.html": {
			"Derives from Messaging First Principles. Applies P1 primarily. Cross-links Concurrency Patterns for the buffer.",
			"See Concurrency P1 Waits are Bounded, P1, Concurrency, and Concurrency Patterns (domains/concurrency/patterns.md). Run cat domains/messaging/queues.md.",
			"domains/concurrency/patterns.mdConcurrency Patterns", "Concurrency PatternsThe code",
			"The files are in MANIFEST.md and domains/messaging/none.md.",
		},
		"MANIFEST.html": {"domains/messaging/queues.mdQueues — Derived Rules"},
	} {
		page := PageOf(t, files, name)
		text := TextOf(Only(t, page, "main", "", ""))
		for _, want := range wants {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %q in\n%s", name, want, text)
			}
		}
	}
	link := Find(PageOf(t, files, "domains/messaging/p1.html"), "a", "title", "domains/messaging/queues.md")
	if len(link) != 1 || TextOf(link[0]) != "Queues" {
		t.Error("the link doesn't keep its path as a tooltip")
	}
	var code []string
	for _, n := range Find(Only(t, PageOf(t, files, "domains/messaging/p1.html"), "main", "", ""), "code", "", "") {
		code = append(code, TextOf(n))
	}
	if got := strings.Join(code, ", "); got != "C1 Correctness holds" {
		t.Errorf("the code is %q", got)
	}
}

// TestStartOfAPathHasNoLabel checks that a name replaces only a whole path.
func TestStartOfAPathHasNoLabel(t *testing.T) {
	const asWritten = ""
	shown := map[string]string{
		"domains/messaging/{first-principles, queues}.md": asWritten,
		"domains/messaging/*.md":                          asWritten,
		"domains/messaging/":                              asWritten,
		"domains/messaging/queues{,-old}.md":              asWritten,
		"domains/messaging/queues*.md":                    asWritten,
		"domains/messaging/queues-*.md":                   asWritten,
		"domains/messaging/queues-{a, b}.md":              asWritten,
		"domains/messaging/queues.png":                    asWritten,
		"domains/messaging/queues.7z":                     asWritten,

		"domains/messaging/queues.":             "Queues.",
		"domains/messaging/queues.Then go":      "Queues.Then go",
		"domains/messaging/queues and/or more":  "Queues and/or more",
		"domains/messaging/queues.md/streams":   "Queues/streams",
		"`domains/messaging/queues`/topics":     "Queues/topics",
		"domains/messaging/P1/P2":               "Messaging P1/P2",
		"*domains/messaging/queues* in italics": "Queues in italics",
	}
	guide := "-- languages/go.md --\n# Go\n"
	for written := range shown {
		guide += "\nRead " + written + " now.\n"
	}
	page := PageOf(t, Build(t, Archive(pathsCorpus+guide)), "languages/go.html")
	text := TextOf(Only(t, page, "main", "", ""))
	for written, want := range shown {
		if want = "Read " + cmp.Or(want, written) + " now."; !strings.Contains(text, want) {
			t.Errorf("the page lacks %q in\n%s", want, text)
		}
	}
}

func TestPathOfAPageWithASubtitleHasNoLabel(t *testing.T) {
	const guide = "-- languages/go.md --\n# Go\n\nRead labs/timeouts.md and review/manual.md first.\n"
	page := PageOf(t, Build(t, Archive(pathsCorpus+labs+guide)), "languages/go.html")
	const want = "Read labs/timeouts.md and Manual first."
	if text := TextOf(Only(t, page, "main", "", "")); !strings.Contains(text, want) {
		t.Errorf("the page lacks %q in\n%s", want, text)
	}
}

// TestPathInATable checks that a table shows titles only in a tree with domains.
func TestPathInATable(t *testing.T) {
	const table = "| Command | Effect |\n|---|---|\n| clean | Deletes `recipes/` and `recipes/rye.md` |\n"
	const register = "| Decision | Title |\n|---|---|\n| D-001 | Clean up |\n\n"
	const tree = "-- recipes/README.md --\n# What We Bake\n-- recipes/rye.md --\n# Rye Bread\n" +
		"-- commands.md --\n# Commands\n\n" + table + "-- decisions.md --\n# Decisions\n\n" + register + table
	for want, files := range map[string][]File{
		"Deletes recipes/ and recipes/rye.md": TreeOf(t, Archive(tree)),
		"Deletes What We Bake and Rye Bread":  Build(t, Archive(pathsCorpus+tree)),
	} {
		for _, url := range []string{"commands.html", "decisions.html"} {
			if text := TextOf(Only(t, PageOf(t, files, url), "main", "", "")); !strings.Contains(text, want) {
				t.Errorf("%s lacks %q in\n%s", url, want, text)
			}
		}
	}
}

// TestPathNextToARegister checks that the prose of a register shows titles only in a tree with domains.
func TestPathNextToARegister(t *testing.T) {
	const prose = "# Log\n\nCreate `recipes/` first.\n\n"
	const tree = "-- recipes/README.md --\n# What We Bake\n" +
		"-- decisions.md --\n" + prose + "| Decision | Title |\n|---|---|\n| D-001 | Clean up |\n" +
		"-- requirements.md --\n" + prose + "| Requirement | Title |\n|---|---|\n| NFR-1 | Stay warm |\n"
	for want, files := range map[string][]File{
		"Create recipes/ first.":     TreeOf(t, Archive(tree)),
		"Create What We Bake first.": Build(t, Archive(pathsCorpus+tree)),
	} {
		for _, url := range []string{"decisions.html", "requirements.html"} {
			if text := TextOf(Only(t, PageOf(t, files, url), "main", "", "")); !strings.Contains(text, want) {
				t.Errorf("%s lacks %q in\n%s", url, want, text)
			}
		}
	}
}
