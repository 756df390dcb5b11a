package changes_test

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"testing"

	"atelier/internal/base/longtest"
	"atelier/internal/feature/changes"
)

// markdownDiff returns the diff between two wordings, each as a title, a statement, and a violation.
func markdownDiff(t *testing.T, before, after string) string {
	t.Helper()
	files := func(text string) map[string]string {
		return map[string]string{first: "# A\n\n### P1. Follow " + text + "\n\nRead " + text + " first.\n\n" +
			"## Violations\n\n| Violation | Principle |\n|-|-|\n| Skipped " + text + " | P1 |\n"}
	}
	var b strings.Builder
	diff := changes.Compare(load(t, files(before)), load(t, files(after)))
	if err := diff.Write(&b, "markdown", "old", "new", false); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestMarkdownLinksNoURL(t *testing.T) {
	got := markdownDiff(t, "https://a.org/x", "https://a.org/x&lt;img>")
	if want := `Read https\://a.org/x**\<img>** first.`; !strings.Contains(got, want) {
		t.Errorf("want %s in:\n%s", want, got)
	}
}

// hostilePieces make up a random wording. The parts of a URL are also separate, because a diff can split it anywhere.
var hostilePieces = []string{
	"https://a.org/x", "HTTP://a.org", "ftp://a.org", "www.a.org", "<https://a.org>", "a@b.org",
	"https", "www", ":", "/", "://", ".", "a.org", " ", " ", "(", ")", "[", "]", "*", "_", "~", "&", "`", `\`,
	"&lt;video src=a>", `\<video>`, "`<video>`", "&lt;/details>", "&lt;!--", "@team",
}

// TestRandomDiffsStayEscaped renders diffs with cmark-gfm, which is GitHub's parser.
func TestRandomDiffsStayEscaped(t *testing.T) {
	longtest.Only(t)
	if _, err := exec.LookPath("cmark-gfm"); err != nil && os.Getenv("ATELIER_REQUIRE_ALL") != "1" {
		t.Skip("cmark-gfm isn't installed")
	}
	random := rand.New(rand.NewPCG(1, 2))
	wording := func() (text string) {
		for range random.IntN(4) {
			text += hostilePieces[random.IntN(len(hostilePieces))]
		}
		return text
	}
	for range 2000 {
		start, end := wording(), wording()
		diff := markdownDiff(t, start+wording()+end, start+wording()+end)
		cmark := exec.Command("cmark-gfm", "--to", "xml", "-e", "table", "-e", "strikethrough", "-e", "autolink")
		cmark.Stdin = strings.NewReader(diff)
		output, err := cmark.Output()
		if err != nil {
			t.Fatal(err)
		}
		// The only HTML of a diff is the empty comment that breaks a mention.
		tree := string(output)
		if strings.Count(tree, "</html_") != strings.Count(tree, ">&lt;!-- --&gt;</html_inline>") {
			t.Fatalf("HTML gets through in:\n%s\nThe syntax tree:\n%s", diff, tree)
		}
	}
}
