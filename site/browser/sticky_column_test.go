package browser

import (
	"fmt"
	"strings"
	"testing"

	"atelier/internal/base/longtest"
)

// TestWideTableShowsWholeLines scrolls a table to its end, and checks that nothing hides a part of the last column.
func TestWideTableShowsWholeLines(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	row := strings.Repeat("| Boil the filled jars for ten minutes, because pasteurization takes that long ", 4) + "|\n"
	b := open(t, hostCorpus(t, map[string]string{"review/jam.md": "# Jam\n\n| A | B | C | D |\n|-|-|-|-|\n" + row}), wide)
	for _, c := range []struct {
		width, font int64
		isSticky    bool
	}{
		{390, 16, true},
		{360, 16, true},
		{359, 16, false},
		{320, 16, false},
		{390, 20, false},
		{320, 24, false},
	} {
		b.resize(c.width)
		b.visit("review/jam.html")
		b.setDefaultFont(c.font)
		b.scrollTableToEnd()
		table, first, last := b.box(".table"), b.box("td"), b.box("td:last-child")
		if hidden := max(table.Left, first.Right) - last.Left; hidden > 1 {
			t.Errorf("%+v: %.1f px of each line are hidden", c, hidden)
		}
		if isNear(first.Left, table.Left) != c.isSticky {
			t.Errorf("%+v: the first column starts at %.1f px, and the table at %.1f px", c, first.Left, table.Left)
		}
		for _, fault := range eval[[]string](b, textScript) {
			t.Errorf("%+v: %s", c, fault)
		}
	}
}

// scrollTableToEnd shows the last column of the first table. The test fails if that table fits without scrolling.
func (b *tab) scrollTableToEnd() {
	b.t.Helper()
	scrolled := eval[float64](b, `document.fonts.ready.then(() => {
		const table = document.querySelector(".table");
		table.scrollIntoView();
		table.scrollLeft = table.scrollWidth;
		return table.scrollLeft;
	})`)
	if scrolled == 0 {
		b.t.Fatal("the table doesn't scroll")
	}
}

// TestLinkGridKeepsRowNames scrolls the grid to its end, and checks that the name of a row is in front of its cells.
func TestLinkGridKeepsRowNames(t *testing.T) {
	longtest.Only(t)
	t.Parallel()
	const domains = 30
	text := "### P1. Jars are Hot\n\nHeat each jar.\n\n"
	for i := range domains {
		text += fmt.Sprintf("- [Shelf](../shelf-%d/first-principles.md)\n", i)
	}
	files := map[string]string{}
	for i := range domains {
		files[fmt.Sprintf("domains/shelf-%d/first-principles.md", i)] = fmt.Sprintf("# Shelf %d\n\n%s", i, text)
	}
	b := open(t, hostCorpus(t, files), wide)
	b.visit("domains.html")
	for _, width := range []int64{390, 705, 1024, 1150} {
		b.resize(width)
		b.scrollTableToEnd()
		name := b.box(".link-grid tbody a")
		inFront := fmt.Sprintf(`document.elementFromPoint(%v, %v)`, (name.Left+name.Right)/2, (name.Top+name.Bottom)/2)
		b.check(fmt.Sprintf("the name is visible at %d px", width), inFront+`?.matches(".link-grid tbody a")`)
	}
}
