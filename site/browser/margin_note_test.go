package browser

import (
	"testing"

	"atelier/internal/base/longtest"
)

const smallDiagram = "```mermaid\nflowchart TB\nJar --> Shelf\n```\n"

// showSection shows a Markdown text below a heading whose margin note is taller than a line of text.
func showSection(t *testing.T, text string) *tab {
	t.Helper()
	b := open(t, hostCorpus(t, map[string]string{
		"domains/jars/first-principles.md": jarPrinciples + "\n## More\n\n" +
			"### P3. Each Jar Has a Label With the Fruit, the Date, and the Name of the Cook\n\nLabel it.\n\n" +
			"### P4. Full Jars are Stored in a Cool, Dark, and Dry Room Until They are Opened\n\nStore it.\n",
		"domains/jars/jam.md": "# Jam\n\n## Filling (P1, P2, P3, P4)\n\n" + text,
	}), wide)
	b.visit("domains/jars/jam.html")
	b.await(`!document.querySelector(".diagram:not(:has(.drawing))")`)
	return b
}

func TestCodeStartsBesideMarginNote(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := showSection(t, "```go\nfill(jar)\n```\n")
	for _, width := range []int64{1248, 1280} {
		b.resize(width)
		code, note := b.box(".code"), b.box(".note")
		if gap := code.Top - b.box(".text h2").Bottom; gap < 8 || gap > 16 {
			t.Errorf("%d px: the code starts %.1f px below its heading, want 8 to 16", width, gap)
		}
		if note.Left < code.Right {
			t.Errorf("%d px: the note at %+v isn't beside the code at %+v", width, note, code)
		}
	}
}

// TestWideBlockLeavesNoHole checks that the note is between a heading and a block that needs the margin.
func TestWideBlockLeavesNoHole(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for selector, text := range map[string]string{
		".table":   "| A | B | C | D |\n|-|-|-|-|\n| 1 | 2 | 3 | 4 |\n",
		".diagram": smallDiagram,
	} {
		b := showSection(t, text)
		heading, note, block := b.box(".text h2"), b.box(".note"), b.box(selector)
		if !isNear(note.Left, heading.Left) || block.Top > note.Bottom+16 {
			t.Errorf("the note at %+v leaves a hole between the heading at %+v and %s at %+v", note, heading, selector, block)
		}
	}
}

func TestNothingCoversMarginNote(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	for selector, text := range map[string]string{
		".note ~ .note": "Fill it.\n\n## Sealing (P2)\n\nSeal it.\n",
		".diagram":      "Fill it.\n\n" + smallDiagram,
	} {
		b := showSection(t, text)
		if overlap := b.box(".note").Bottom - b.box(selector).Top; overlap > 1 {
			t.Errorf("%s covers %.1f px of the first note", selector, overlap)
		}
	}
}

func TestNoteStaysWithItsHeadingAfterShortCode(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	b := showSection(t, "```go\nfill(jar)\n```\n\n### Sealing (P2)\n\nSeal it.\n")
	first, second, heading := b.box(".note"), b.box(".note ~ .note"), b.box(".text h3")
	if drift := second.Top - heading.Top; drift > 1 {
		t.Errorf("the second note starts %.1f px below the top of its heading", drift)
	}
	if gap := second.Top - first.Bottom; gap < 16 {
		t.Errorf("the notes are %.1f px apart, want at least 16", gap)
	}
}
