package pages_test

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/net/html"

	. "atelier/site/sitetest"
)

// headings returns the headings of a page, such as "2 Title".
func headings(page *html.Node) []string {
	var out []string
	for n := range page.Descendants() {
		if n.Type == html.ElementNode && len(n.Data) == 2 && n.Data[0] == 'h' && n.Data[1] >= '1' && n.Data[1] <= '6' {
			out = append(out, fmt.Sprintf("%c %s", n.Data[1], strings.TrimSuffix(TextOf(n), "#")))
		}
	}
	return out
}

const skipping = `
-- domains/sample/first-principles.md --
# Sample — First Principles

### P1. Messages are Contracts
A message has a schema.

##### Its Schema
Is written down.

> ## Quoted
> Text.

###### And More

### P2. Order is Declared
By key.
-- domains/sample/deep.md --
## First

##

#### Fourth

### Third

# Top

###### Sixth
-- domains/sample/plain.md --
No heading stands here.
`

// TestHeadingLevels checks that every page has a level 1 heading and never skips a level.
func TestHeadingLevels(t *testing.T) {
	files := Build(t, Archive(skipping))
	for name, want := range map[string]string{
		"domains/sample/first-principles.html": "1 Sample|2 P1. Messages are Contracts|3 Quoted|4 And More|2 P2. Order is Declared|2 Guides",
		"domains/sample/deep.html":             "1 Top|2 First|3 Fourth|3 Third|2 Top|3 Sixth",
		"domains/sample/plain.html":            "1 Plain",
		"domains/sample/print.html": "1 Sample|2 Sample — First Principles|3 P1. Messages are Contracts|4 Its Schema|5 Quoted|5 And More|3 P2. Order is Declared|" +
			"2 Top|3 First|4 Fourth|4 Third|3 Top|4 Sixth|2 Plain",
		"domains/sample/p1.html": "1 Messages are Contracts|2 Its Schema",
	} {
		page := Only(t, PageOf(t, files, name), "main", "", "")
		if got := strings.Join(headings(page), "|"); got != want {
			t.Errorf("%s has the headings\n%s, want\n%s", name, got, want)
		}
	}
	for _, f := range files {
		if !strings.HasSuffix(f.Path, ".html") {
			continue
		}
		last := byte('0')
		for _, h := range headings(Only(t, ParsePage(t, f.Content).Root, "main", "", "")) {
			if h[0] > last+1 {
				t.Errorf("%s: %q follows a heading of level %c", f.Path, h, last)
			}
			last = h[0]
		}
		if last == '0' {
			t.Errorf("%s has no heading", f.Path)
		}
	}
}

// TestOwnIDs checks that documents can't use the site's own ids.
func TestOwnIDs(t *testing.T) {
	const text = "# T\n\n## A main\n\n## A nav\n\n## A note 1\n\n## A note ref 1 0\n\n## A preview\n\nText[^1].\n\n<a id=\"A-main\"></a>\n\n[^1]: A note.\n"
	page := PageOf(t, Build(t, Archive("-- domains/a/first-principles.md --\n"+text)), "domains/a/first-principles.html")
	seen := map[string]string{}
	for n := range page.Descendants() {
		for _, a := range n.Attr {
			if a.Key == "id" {
				if seen[a.Val] != "" {
					t.Errorf("the id %q is on <%s> and <%s>", a.Val, seen[a.Val], n.Data)
				}
				seen[a.Val] = n.Data
			}
		}
	}
	if seen["a-main"] != "h2" || seen["a-nav"] != "h2" || seen["a-note-1"] != "h2" || len(seen) < 9 {
		t.Errorf("the headings have other ids: %v", seen)
	}
}
