package pages_test

import (
	"fmt"
	"strings"
	"testing"

	"atelier/internal/corpus/corpustest"
	"atelier/site/pages"
	. "atelier/site/sitetest"
)

func TestNavigation(t *testing.T) {
	const untitled = "Intro.\n\n## First\n\nOne.\n\n## Second\n"
	files := TreeOf(t, corpustest.FS(map[string]string{
		"atelier.yaml":     "site:\n  title: Handbook\n  nav:\n  - Guides: [docs/g/README.md, <Setup>: docs/g/z.md]\n  - docs/02-on_call.md\n",
		"docs/g/README.md": "# All guides\n", "docs/g/z.md": untitled, "docs/02-on_call.md": untitled,
	}))
	Crawl(t, files, "")
	page := ContentOf(t, files, "docs/g/z.html")
	for _, want := range []string{
		"<title>&lt;Setup&gt; · Guides · Handbook</title>", `Home</a></li><li><a href="index.html">Guides</a></li>`,
		"<h1>&lt;Setup&gt;</h1>", "<p>Intro.", `<h2 id="first"`, `<h2 id="second"`,
		`<a href="index.html"><span>Previous</span>Guides`, `class="next"`, "<span>Next</span>On call",
	} {
		var found bool
		if _, page, found = strings.Cut(page, want); !found {
			t.Fatalf("%s is missing or out of order", want)
		}
	}
}

func TestPagesShowOnlyPartOfALargeTree(t *testing.T) {
	documents := map[string]string{}
	for i := range pages.MaxListed + 20 {
		documents[fmt.Sprintf("a/%d.md", i)], documents[fmt.Sprintf("b/%d.md", i)] = "Text.\n", "Text.\n"
	}
	page := ContentOf(t, TreeOf(t, corpustest.FS(documents)), "a/60.html")
	for text, want := range map[string]bool{`"9.html">10 earlier`: true, `"110.html">10 more`: true, `"../b/0.html">B<`: true, "b/1.html": false} {
		if strings.Contains(page, text) != want {
			t.Errorf("the page contains %s: got %t, want %t", text, !want, want)
		}
	}
}
