package pages_test

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"atelier/internal/feature/genblock"
	"atelier/internal/feature/review"
	. "atelier/site/sitetest"
)

// begun is a corpus whose rows aren't filled in yet.
const begun = `-- domains/core/first-principles.md --
# Core — First Principles

### C1. Correctness
It is right.
-- domains/payments/first-principles.md --
# Payments — First Principles

### P1. Charges are Idempotent

### P2. Refunds are Traceable
A refund names its charge. This derives from ` + "`C1 Correctness`" + ` (it adds up).

## 2. Core Principle Trace

| P-rule | Core | Why |
|--------|------|-----|
| P1 Charges are Idempotent | | |
| P2 Refunds are Traceable | C1 | It adds up |

| Violation | Principle Breached |
|-----------|--------------------|
| | P1 Charges are Idempotent |
| | P2 Refunds are Traceable |
`

// TestBlankRows checks that an empty row isn't a violation.
func TestBlankRows(t *testing.T) {
	files := Build(t, Archive(begun))
	if strings.Contains(ContentOf(t, files, "review/checklists.html"), `class="breaks"`) {
		t.Error("the checklist has a violation")
	}
	for _, name := range []string{"domains/payments/p1.html", "domains/payments/p1.md"} {
		if strings.Contains(ContentOf(t, files, name), "What breaks it") {
			t.Errorf("%s lists what breaks it", name)
		}
	}
	files = Build(t, Archive(begun+"| A refund without a charge | |\n"))
	list := strings.Join(strings.Fields(ContentOf(t, files, "review/checklists.md")), " ")
	if strings.Count(list, "[source]") != 1 || !strings.Contains(list, "A refund without a charge") {
		t.Errorf("the checklist is %q", list)
	}
}

// TestIDsLinkToTheirRegisters checks that the author's documents are the only pages for ids and anti-patterns.
func TestIDsLinkToTheirRegisters(t *testing.T) {
	files := Build(t, Archive(Large))
	Crawl(t, files, "")
	wantHTML(t, files, "domains/other/waits.html", `href="../../review/decisions.html#d-001"`, `data-name="Timers are compared"`)
	wantHTML(t, files, "domains/other/p1.html", `href="../../review/anti-patterns.html#other-endless-wait"`)
	wantHTML(t, files, "ROADMAP.html", `href="#atelier-1"`)
	wantHTML(t, files, "index.html", `<a href="review/anti-patterns.html">Anti-patterns</a>`, `<a href="review/decisions.html">Decisions</a>`)
	wantHTML(t, files, "review/anti-patterns.html", `aria-current="true">Anti-patterns</a>`)
}

func TestChecklistBlockBecomesALink(t *testing.T) {
	block, _ := review.Render(Load(t, Archive(Large)), review.PeerChecklist, "review/peer-review-checklist.md")
	files := Build(t, Archive(Large+"-- review/peers.md --\n# Peers\n\nAsk why.\n\n<!-- atelier:begin peer-checklist -->"+
		genblock.WithNotice(block)+"<!-- atelier:end -->\n\nThen [approve](#other).\n"))
	Crawl(t, files, "")
	article := Only(t, PageOf(t, files, "review/peers.html"), "article", "", "")
	if got := TextOf(article); got != "Ask why. The principles to check are in the checklist. Then approve." {
		t.Errorf("the text is %q", got)
	}
	Only(t, article, "a", "href", "checklists.html")
	if !strings.Contains(ContentOf(t, files, "review/peers.md"), "Waits are Bounded") {
		t.Error("the Markdown copy lacks the block")
	}
}

func TestCoveragePage(t *testing.T) {
	page := PageOf(t, Build(t, Archive(Large)), "matrix/domain-coverage.html")
	var rows []string
	for _, tr := range Find(Only(t, page, "table", "class", "heat"), "tr", "", "") {
		var cells []string
		for c := range tr.ChildNodes() {
			if c.Data == "th" || c.Data == "td" {
				cells = append(cells, TextOf(c))
			}
		}
		rows = append(rows, strings.Join(cells, " "))
	}
	if want := []string{"Domain Principles C1 Correctness C2 Clarity", "Sample 2 1 1", "Other 1 1 0", "All 3 2 1"}; !slices.Equal(rows, want) {
		t.Errorf("the table is %q, want %q", rows, want)
	}
}

// holdLinks checks that the links in a Markdown file work, and don't use line numbers as their text.
func holdLinks(t *testing.T, files []File, name, markdown string) {
	t.Helper()
	links := regexp.MustCompile(`\[((?:[^\]\\]|\\.)*)\]\(([^)#]*)(?:#([^)]*))?\)`).FindAllStringSubmatch(markdown, -1)
	if len(links) < 4 {
		t.Errorf("%s has %d links", name, len(links))
	}
	for _, link := range links {
		to := path.Join(path.Dir(name), link[2])
		if !slices.ContainsFunc(files, func(f File) bool { return f.Path == to }) {
			t.Errorf("%s: %s leads to nothing", name, link[0])
		} else if link[3] != "" && len(Find(PageOf(t, files, to), "", "id", link[3])) != 1 {
			t.Errorf("%s: %s leads to no part of %s", name, link[0], to)
		}
		if strings.Contains(link[1], "#") {
			t.Errorf("%s: the link %s is named by a line", name, link[0])
		}
	}
}

func TestHomeShowsAWayThrough(t *testing.T) {
	home := PageOf(t, Build(t, Archive(Large)), "index.html")
	if got := TextOf(Only(t, home, "dl", "class", "chain")); got != "Because Correctnessa hang is wrong Principle Waits are Bounded Every wait ends, see domains/sample/long-topic.md and sample P1. Other P1 Broken by Endless waitA wait without an end Applied in Which TimerWaits" {
		t.Errorf("the chain is %q", got)
	}
	if ask := Only(t, home, "ul", "class", "ask"); !strings.Contains(TextOf(ask), "Who waits for whom?") {
		t.Errorf("the questions are %q", TextOf(ask))
	}
}

func TestPrintPages(t *testing.T) {
	files := Build(t, Archive(Large))
	one := PageOf(t, files, "domains/other/print.html")
	if n := len(Find(one, "section", "class", "print-document")); n != 2 {
		t.Errorf("%d documents of the domain, want 2", n)
	}
}

var lineBreakBetweenTags = regexp.MustCompile(`>\s*\n\s*<`)

// wantHTML checks that a page contains each part. It removes the page's line breaks and indentation between tags.
func wantHTML(t *testing.T, files []File, page string, parts ...string) {
	t.Helper()
	content := lineBreakBetweenTags.ReplaceAllString(ContentOf(t, files, page), "><")
	for _, part := range parts {
		if !strings.Contains(content, part) {
			t.Errorf("%s lacks %s", page, part)
		}
	}
}

func TestMarginNoteLinksToADecision(t *testing.T) {
	files := Build(t, Archive(begun+`-- review/decisions.md --
# Decisions

| Decision | Title | Requires | Why |
|---|---|---|---|
| D-001 | Compare | table | |
| D-002 | One ledger | | |
| D-003 | Cents | | Floats round. |
-- domains/payments/books.md --
# Books

## Ledger (D-001, D-002)
`))
	wantHTML(t, files, "domains/payments/books.html", `<b>D-001</b>Compare</a><a class="entry" href="../../review/decisions.html#d-002"><b>D-002</b>One ledger</a>`)
}
