package review

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	nethtml "golang.org/x/net/html"

	"atelier/internal/base/longtest"
	"atelier/internal/base/plaintext"
)

// attack is dangerous as text, so each export must escape it, or keep it in code.
const attack = "</details> <video> @team $x$"

// hostileBlocks are the leaves of a random checklist.
var hostileBlocks = []string{
	"a",
	"[ ] a",
	"a[^1]",
	"---",
	"## " + attack,
	attack,
	`\</details> &lt;video&gt; \@team &#36;x&#36;`,
	"`" + attack + "` and **@team**",
	"https://example.org/`" + attack + "`",
	"\\`\\`\\`suggestion",
	"$$\nx\n$$",
	"<p>b</p>",
	"<details></details>",
	"<details><summary>@team</summary>",
	"</details>",
	"<!-- hidden -->",
	"| a | `" + attack + "` |\n|-|-|\n| @team | $x$ \\| |",
	"    " + attack,
	"```\n</details>\n\n" + attack + "\n```",
	"```suggestion\n" + attack + "\n```",
	"~~~math\n" + attack + "\n~~~",
	"~~~~\n```\n" + attack + "\n```suggestion\n~~~~",
	"```go\n\t" + attack + "\n\n```",
}

// containerMarkers start a list item, a quote, or a footnote. The item after 999999999 has ten digits, which is too many
// for a list.
var containerMarkers = []string{"- ", "- ", "- ", "* ", "1. ", "3. ", "1) ", "999999999. ", "> ", "[^1]: "}

// randomBlocks returns one to three blocks, with containers down to a depth.
func randomBlocks(random *rand.Rand, depth int) string {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	var text string
	for i := range 1 + random.IntN(3) {
		if i > 0 {
			text += pick("\n", "\n\n", "\n\n")
		}
		if depth == 0 || random.IntN(3) == 0 {
			text += pick(hostileBlocks...)
			continue
		}
		marker := pick(containerMarkers...)
		indent := strings.Repeat(" ", len(marker))
		switch marker {
		case "> ":
			indent = marker
		case "[^1]: ":
			indent = "    "
		}
		text += marker + strings.ReplaceAll(randomBlocks(random, depth-1), "\n", "\n"+indent)
	}
	return text
}

// TestRandomChecklistsStayEscaped renders exports with cmark-gfm, which is GitHub's parser. Code is the only text that
// an export doesn't escape, so its safety depends on exact indentation, and on both parsers reading that alike.
func TestRandomChecklistsStayEscaped(t *testing.T) {
	longtest.Only(t)
	if _, err := exec.LookPath("cmark-gfm"); err != nil && os.Getenv("ATELIER_REQUIRE_ALL") != "1" {
		t.Skip("cmark-gfm isn't installed")
	}
	random := rand.New(rand.NewPCG(1, 2))
	deadline := time.Now().Add(25 * time.Second) // a slow machine tries fewer
	count := 0
	for ; count < 4000 && time.Now().Before(deadline); count++ {
		checklist := "- first\n\n" + randomBlocks(random, 4)
		list := withChecklist(t, checklist, Filter{Documents: []string{peerFile}})
		for _, format := range []string{"markdown", "github"} {
			export := written(t, list, format)
			if fault := breakout(t, export, format == "github"); fault != "" {
				t.Fatalf("checklist %d has %s as %s:\n%s\n\nThe export:\n%s", count, fault, format, checklist, export)
			}
		}
	}
	t.Logf("%d checklists", count)
}

var (
	// exportElements are the elements that an export may have.
	exportElements = plaintext.WordSet(`html head body h1 h2 h3 h4 h5 h6 p ul ol li input blockquote hr pre code a em strong
		del table thead tbody tr th td details summary b`)
	interpretedLanguage = regexp.MustCompile(`<code class="language-(math|suggestion)`)
	// withoutEscapedDollars leaves only the dollar signs that can start a formula. In HTML, all would look the same.
	withoutEscapedDollars = strings.NewReplacer(`\\`, `\\`, `\$`, `\%`)
)

// breakout describes what a host would act on in an export, or returns "". Only a comment has a fold, and only there
// a mention notifies somebody.
func breakout(t *testing.T, export string, isComment bool) string {
	cmark := exec.Command("cmark-gfm", "--unsafe",
		"-e", "table", "-e", "strikethrough", "-e", "autolink", "-e", "tasklist", "-e", "footnotes")
	cmark.Stdin = strings.NewReader(withoutEscapedDollars.Replace(export))
	page, err := cmark.Output()
	if err != nil {
		t.Fatal(err)
	}
	folds := 0
	if isComment {
		folds = 1
	}
	for _, tag := range []string{"<details>", "</details>"} {
		if got := bytes.Count(page, []byte(tag)); got != folds {
			return fmt.Sprintf("%s %d times", tag, got)
		}
	}
	if match := interpretedLanguage.FindSubmatch(page); match != nil {
		return "a block of " + string(match[1])
	}
	doc, err := nethtml.Parse(bytes.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	for n := range doc.Descendants() {
		isText := n.Type == nethtml.TextNode && n.Parent.Data != "code"
		switch {
		case n.Type == nethtml.ElementNode && !exportElements[n.Data]:
			return "the HTML element " + n.Data
		case isText && isComment && strings.Contains(n.Data, "@team"):
			return "a live mention"
		case isText && strings.Contains(n.Data, "$"):
			return "a formula"
		}
	}
	return ""
}
