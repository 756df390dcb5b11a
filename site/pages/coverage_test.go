package pages_test

import (
	"strings"
	"testing"

	. "atelier/site/sitetest"
)

// TestCoverageGaps checks that the coverage page lists the gaps.
func TestCoverageGaps(t *testing.T) {
	const row = "| `other-endless-wait` | other P1 | sample P2 | `domains/other/waits.md` | A wait without an end |\n"
	changed := strings.NewReplacer("## Which Timer (P1, D-001)", "## Which Timer (D-001)", row, row+strings.Replace(row, "endless", "lonely", 1)).Replace(Large)
	gaps := func(corpus string) (out []string) {
		for _, fold := range Find(PageOf(t, Build(t, Archive(corpus)), "matrix/domain-coverage.html"), "details", "class", "fold") {
			out = append(out, strings.Join(strings.Fields(TextOf(fold)), " "))
		}
		return out
	}
	if got := gaps(Large); len(got) != 0 {
		t.Errorf("a corpus without gaps has %q", got)
	}
	want := "Anti-patterns that no document mentions: 1 Lonely wait|Principles that a document applies but has no section for: 1 Waits: Waits are Bounded"
	if got := strings.Join(gaps(changed), "|"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestCoverageHasALanguageWithOnlyGuides(t *testing.T) {
	files := Build(t, Archive(`-- domains/ferry/first-principles.md --
# Ferry

### P1. Lock
This derives from C1 Correctness.
-- languages/nim/locks.md --
# Locks

Apply ferry P1.
-- matrix/domain-coverage.md --
# Coverage

<!-- atelier:begin language-coverage -->
<!-- atelier:end -->
`))
	wantHTML(t, files, "matrix/domain-coverage.html", `href="../languages/nim/locks.html">Nim</a></th><td class="right">1<`,
		`<p class="small soft">For a language that has only guides`)
}

func TestGeneratedMatrixHasTheReasons(t *testing.T) {
	files := Build(t, Archive("-- domains/tide/first-principles.md --\n# Tide\n\n"+
		"### P1. One Datum\nName it. This derives from `C2 Clarity` (readers agree).\n\n### P2. One Clock\nUse UTC.\n\n"+
		"## Trace\n\n| P-rule | Core | Why |\n|---|---|---|\n| P2 One Clock | C2 | No *guess* |\n"))
	wantHTML(t, files, "matrix/principles-matrix.html", "One Datum</a><p>readers agree</p>", "One Clock</a><p>No <em>guess</em></p>")
}

// TestUnknownTracesGetNoRows checks that the site adds no empty grid and no row of zeros to a hand-written matrix.
func TestUnknownTracesGetNoRows(t *testing.T) {
	files := Build(t, Archive(`-- domains/core/first-principles.md --
# Core

### C1. Correctness
It works.
-- domains/ferry/first-principles.md --
# Ferry

### P1. Lock
Lock it.
-- domains/tide/first-principles.md --
# Tide

### P1. One Datum
Name it.
-- matrix/principles-matrix.md --
# Matrix

## Ferry

| Rule | Core |
|---|---|
| P1 Lock | C1 |

<!-- atelier:begin principles-matrix -->
<!-- atelier:end -->
`))
	if got := TextOf(Only(t, PageOf(t, files, "matrix/domain-coverage.html"), "table", "class", "heat")); strings.Contains(got, "Tide") {
		t.Errorf("the coverage is %q", got)
	}
	page := PageOf(t, files, "matrix/principles-matrix.html")
	if len(Find(page, "h2", "id", "A-in-tide"))+len(Find(page, "a", "href", "#A-in-tide")) > 0 {
		t.Error("the matrix has a section for Tide, or links to it")
	}
}
