package sitetest

import (
	"bytes"
	"net/url"
	"path"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// Page has the ids and links of a page.
type Page struct {
	IDs   map[string]int
	Links []string
	Root  *html.Node
}

// ParsePage parses HTML. It fails the test for anything that a strict content security policy forbids.
func ParsePage(t testing.TB, content []byte) *Page {
	t.Helper()
	root, err := html.Parse(bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	p := &Page{IDs: map[string]int{}, Root: root}
	for n := range root.Descendants() {
		isExternal := n.FirstChild == nil && len(n.Attr) > 0 && n.Attr[0].Key == "src"
		if n.Type == html.ElementNode && (n.Data == "style" || (n.Data == "script" && !isExternal)) {
			t.Errorf("an inline %s, which a strict policy forbids", n.Data)
		}
		for _, a := range n.Attr {
			switch a.Key {
			case "content":
				if _, link, ok := strings.Cut(a.Val, "url="); ok && n.Data == "meta" {
					p.Links = append(p.Links, link)
				}
			case "id":
				p.IDs[a.Val]++
			case "href", "src":
				p.Links = append(p.Links, a.Val)
			case "style", "onclick", "onload", "srcset", "integrity":
				t.Errorf("an attribute %s, which a strict policy forbids", a.Key)
			}
		}
	}
	return p
}

// Crawl follows every link and fragment of a site that is served from the folder base, such as "" or "a/b/".
func Crawl(t *testing.T, files []File, base string) {
	pages := map[string]*Page{}
	exists := map[string]bool{}
	for _, f := range files {
		name := base + f.Path
		exists[name] = true
		if strings.HasSuffix(f.Path, ".html") {
			pages[name] = ParsePage(t, f.Content)
		}
	}
	links := 0
	for name, p := range pages {
		for id, n := range p.IDs {
			if n > 1 {
				t.Errorf("%s: the id %q appears %d times", name, id, n)
			}
		}
		for _, link := range p.Links {
			links++
			u, err := url.Parse(link)
			if err != nil {
				t.Errorf("%s: bad address %q: %v", name, link, err)
				continue
			}
			if u.Scheme != "" || u.Host != "" {
				continue
			}
			// The 404 page uses absolute links.
			anywhere := name == base+"404.html" && u.Path != ""
			if strings.HasPrefix(u.Path, "/") != anywhere {
				t.Errorf("%s: the link %q has the wrong beginning", name, link)
				continue
			}
			target := name
			switch {
			case anywhere:
				target = strings.TrimPrefix(u.Path, "/")
			case u.Path != "":
				target = path.Join(path.Dir(name), u.Path)
			}
			if !exists[target] {
				t.Errorf("%s: the link %q leads to nothing (%s)", name, link, target)
				continue
			}
			if u.Fragment != "" && pages[target] != nil && pages[target].IDs[u.Fragment] == 0 {
				t.Errorf("%s: the fragment of %q is not in %s", name, link, target)
			}
		}
	}
	if links < 100 {
		t.Errorf("only %d links were crawled", links)
	}
}

// Find searches for nodes by tag name and attributes.
func Find(root *html.Node, tag, attribute, value string) []*html.Node {
	var out []*html.Node
	for n := range root.Descendants() {
		if n.Type != html.ElementNode || (tag != "" && n.Data != tag) {
			continue
		}
		if attribute == "" {
			out = append(out, n)
			continue
		}
		for _, a := range n.Attr {
			hasClass := attribute == "class" && strings.Contains(" "+a.Val+" ", " "+value+" ")
			if a.Key == attribute && (a.Val == value || hasClass) {
				out = append(out, n)
			}
		}
	}
	return out
}

// Only returns the single matching node, or fails the test.
func Only(t *testing.T, root *html.Node, tag, attribute, value string) *html.Node {
	t.Helper()
	found := Find(root, tag, attribute, value)
	if len(found) != 1 {
		t.Fatalf("%d nodes %s[%s=%s], want one", len(found), tag, attribute, value)
	}
	return found[0]
}

// Attribute returns the value of an attribute, or "".
func Attribute(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

// TextOf returns the text in a node, with single spaces between words.
func TextOf(n *html.Node) string {
	var b strings.Builder
	for c := range n.Descendants() {
		if c.Type == html.TextNode {
			b.WriteString(c.Data)
		}
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

// PageOf returns the parsed page with a path, or fails the test.
func PageOf(t *testing.T, files []File, name string) *html.Node {
	t.Helper()
	for _, f := range files {
		if f.Path == name {
			return ParsePage(t, f.Content).Root
		}
	}
	t.Fatalf("no page %s", name)
	return nil
}
