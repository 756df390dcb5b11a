package site_test

import (
	"slices"
	"testing"
	"testing/fstest"

	"atelier/internal/base/repourl"
	"atelier/site"
	. "atelier/site/sitetest"
)

// TestLinksToFiles checks that links to other files lead to a copy, to the repository, or nowhere.
func TestLinksToFiles(t *testing.T) {
	fsys := Archive(`-- domains/a/first-principles.md --
# A — First Principles

### P1. Waits are Bounded

See [copy](data.txt), [page](page.html), ![drawing](drawing.svg), [hidden](../../.github/ci.yml), and ` + "`domains/a/named.txt`" + `.
-- domains/a/data.txt --
x
-- domains/a/named.txt --
x
-- domains/a/page.html --
<script>alert(1)</script>
-- domains/a/drawing.svg --
<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>
-- .github/ci.yml --
x
`)
	for repository, want := range map[string][]string{
		"": {"data.txt"},
		"https://example.org/team/a": {
			"data.txt", "https://example.org/team/a/blob/HEAD/sub/domains/a/page.html", "https://example.org/team/a/blob/HEAD/sub/domains/a/drawing.svg",
			"https://example.org/team/a/blob/HEAD/sub/.github/ci.yml",
		},
	} {
		files := BuildWith(t, fsys, site.Options{Repository: repourl.Repository(repository), Folder: "sub/"})
		page := PageOf(t, files, "domains/a/p1.html")
		var got []string
		for _, p := range Find(page, "p", "", "") {
			if text := TextOf(p); len(text) > 4 && text[:4] == "See " {
				for _, a := range Find(p, "a", "", "") {
					got = append(got, Attribute(a, "href"))
				}
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("with the repository %q the links lead to %q, want %q", repository, got, want)
		}
		for name, copied := range map[string]bool{"data.txt": true, "named.txt": false, "page.html": false, "drawing.svg": false} {
			if Has(files, "domains/a/"+name) != copied {
				t.Errorf("that the site has a copy of %s is %t", name, !copied)
			}
		}
	}
}

func TestSVGIsRewritten(t *testing.T) {
	files := TreeOf(t, fstest.MapFS{
		"a.md":  {Data: []byte("![A](a.SVG)")},
		"a.SVG": {Data: []byte("<svg><!-- <script> --></svg>")},
	})
	if got := ContentOf(t, files, "a.SVG"); got != "<svg></svg>" {
		t.Errorf("the site has %q", got)
	}
}
