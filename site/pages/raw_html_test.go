package pages_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	. "atelier/site/sitetest"
)

// body returns the text of a page below its title.
func body(t *testing.T, text string) string {
	t.Helper()
	files := TreeOf(t, fstest.MapFS{
		"notes/a.md":  {Data: []byte("# Title\n\n" + text)},
		"notes/b.md":  {Data: []byte("# Other\n\n## Part\n")},
		"notes/y.png": {Data: []byte("y")},
		"notes/x.png": {Data: []byte("x")},
	})
	_, article, _ := strings.Cut(ContentOf(t, files, "notes/a.html"), `<article class="text">`)
	article, _, _ = strings.Cut(article, "</article>")
	return strings.TrimSpace(article)
}

// TestRawHTML checks that pages show the same raw HTML as GitHub, and nothing executable.
func TestRawHTML(t *testing.T) {
	const external = `class="external" rel="noopener" `
	for text, want := range map[string]string{
		"H<sub>2</sub>O <KBD>a</KBD><br/>b": `<p>H<sub>2</sub>O <kbd>a</kbd><br>b</p>`,
		"<details open ontoggle=alert(1)>\n<summary onclick='x()'>S &amp; `t`</summary>\n\nSome *text*.\n\n</details>": "<details open>\n<summary>S &amp; `t`</summary>\n<p>Some <em>text</em>.</p>\n</details>",
		"<details><summary>S</summary>\n\nText.":                              "\nS\n\n<p>Text.</p>",
		"- <details>\n  <summary>S</summary>\n\n  Text.\n\n  </details>\n- b": "<ul>\n<li><details>\n<summary>S</summary>\n<p>Text.</p>\n</details>\n</li>\n<li><p>b</p>\n</li>\n</ul>",
		"> <details>\n> <summary>S</summary>\n>\n> Text.":                     "<blockquote>\n\n\n\nS\n\n<p>Text.</p>\n</blockquote>",
		"a <ul><li>b<li>c</ul> d":                                             `<div class="paragraph">a <ul><li>b</li><li>c</li></ul> d</div>`,
		"<p align=center>\n\n# A\n\n</p>":                                     "<p class=\"center\">\n</p><h1 id=\"a\">A<a class=\"anchor\" href=\"#a\" aria-label=\"Link to this section\">#</a></h1>",
		"<script>alert(1)</script>\n\n<style>a{}</style>":                     "",
		"a <script>alert(1)</script> <b onclick=x>b</b>":                      "<p>a alert(1) <b>b</b></p>",
		"<iframe src=x>a</iframe> <div>b</div><section>c</section>":           "a <div>b</div>\nc",
		"A List<String> of <a-b c>d</a-b>":                                    `<p>A List&lt;String&gt; of d</p>`,
		"<a href=\"java&#10;script:alert(1)\">a</a> <a href=\" javascript:x\">b</a> <a href=b.md#part title='\"<'>c</a>": `<p><span class="dangling">a</span> <span class="dangling">b</span> <a href="b.html#part" title="&#34;&lt;">c</a></p>`,
		"<a href=tel:1>a</a> [b](tel:1) <a href='https://h/?a=1&amp;b=\"'>https://c.d</a>":                               `<p><a ` + external + `href="tel:1">a</a> <a ` + external + `href="tel:1">b</a> <a ` + external + `href="https://h/?a=1&amp;b=&#34;">https://c.d</a></p>`,
		"[a <a href=b.md>b</a>](b.md)": `<p><a href="b.html">a b</a></p>`,
		"<img src=x.png onerror=alert(1) alt='\">' width=10px height=5em> <img src='data:x' alt=b>": `<p><img src="x.png" alt="&#34;&gt;" width="10"> <span class="dangling">b</span></p>`,
		"<a id=x></a>b <a name=y href=b.md>c</a>":                                                   `<p><span id="x"></span>b <a href="b.html" id="y">c</a></p>`,
		"<table><tr id=r><td colspan=2 rowspan=x align=right>a<td>b</table>":                        `<div class="table" tabindex="0" role="group" aria-label="Table"><table><tr id="r"><td colspan="2" class="right">a</td><td>b</td></tr></table></div>`,
		"*a <b>b* c</b>": `<p><em>a b</em> c</p>`,
		"<a href=https://a.b/><img src=https://c.d/e.png></a> [![](https://c.d/e.png)](b.md)": `<p><a ` + external + `href="https://a.b/">a.b</a> <a href="b.html">b.html</a></p>`,
		"<div>a <div title=\"b c": "a &lt;div title=&#34;b c",
		"<h2>A <i>b</i></h2>":     `<h2 id="a-b">A <i>b</i></h2>`,
	} {
		got := body(t, text)
		if diff := cmp.Diff(strings.TrimSpace(want), got); diff != "" {
			t.Errorf("%q (-want +got):\n%s", text, diff)
		}
	}
}

// TestBareURLs checks that bare URLs become links according to GitHub's rules.
func TestBareURLs(t *testing.T) {
	for text, want := range map[string]string{
		"See https://go.dev/ref/spec#Iota and www.example.org today.":         "https://go.dev/ref/spec#Iota http://www.example.org",
		"(https://a.b/c_(d)_e). HTTP://a.b/?q=a&amp;b&copy;, x":               "https://a.b/c_(d)_e HTTP://a.b/?q=a&b",
		"(see https://a.b/c), \"https://a.b/d\"; https://a.b/*c*":             "https://a.b/c https://a.b/d https://a.b/*c",
		"https://localhost:80/x xhttps://a.b www. awww.b.c https://":          "https://localhost:80/x",
		"http://www.a.b *https://a.b/c* **www.a.b.**":                         "http://www.a.b https://a.b/c http://www.a.b",
		"`https://a.b` [https://a.b](b.md) <https://a.b/d> \\<https://a.b/e>": "b.html https://a.b/d https://a.b/e>",
		"https://a.b/P4/D-001/domains/a.md and C8":                            "https://a.b/P4/D-001/domains/a.md",
		"javascript://a.b ftp://a.b https://a.b\nhttps://c.d":                 "https://a.b https://c.d",
	} {
		var got []string
		page := ParsePage(t, []byte(body(t, text)))
		for _, a := range Find(page.Root, "a", "", "") {
			got = append(got, Attribute(a, "href"))
		}
		if diff := cmp.Diff(want, strings.Join(got, " ")); diff != "" {
			t.Errorf("%q (-want +got):\n%s", text, diff)
		}
	}
}

// TestHostileHTML checks that no text in a document breaks the page around it, runs
// anything, or is lost.
func TestHostileHTML(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	parts := strings.Split(`<details>|</details>|<summary>|</summary>|<table>|</table>|<tr>|<td>|</td>|<p>|</p>|</main>|</article>|<div align="center">|
|</div>|<a href="b.md">|</a>|<a href=javascript:x()>|<b onclick=x()>|</b>|<i>|</i>|<li>|<ul>|</ul>|<h2>|</h2>|<select>|<template>|<svg onload=x()>|</svg>|<math>|
<form action=x>|<button>|<textarea>|<title>|<plaintext>|<noscript>|<img src=x onerror=x()>|<pre>|</pre>|<br/>|*|**|`+"`"+`|[|](b.md)|
- |
> |
  |

|

|

# |
| A | B \|
\|---\|---\|
\| c \| |>|"|https://a.b/`, "|")
	fsys := fstest.MapFS{"b.md": {Data: []byte("# Other\n")}}
	for i := range 60 {
		var b strings.Builder
		b.WriteString("# Title\n\n")
		for j := range 40 {
			fmt.Fprintf(&b, " word%d ", j)
			for range random.IntN(3) {
				b.WriteString(parts[random.IntN(len(parts))])
			}
		}
		fsys[fmt.Sprintf("a%d.md", i)] = &fstest.MapFile{Data: []byte(b.String())}
	}
	files := TreeOf(t, fsys)
	for i := range 60 {
		name := fmt.Sprintf("a%d", i)
		source := string(fsys[name+".md"].Data)
		page := ParsePage(t, []byte(ContentOf(t, files, name+".html")))
		if foot := Only(t, page.Root, "footer", "class", "foot"); foot.Parent.Data != "body" {
			t.Errorf("the footer is in <%s> for\n%s", foot.Parent.Data, source)
		}
		article := Only(t, page.Root, "article", "", "")
		text := TextOf(article) + " "
		for j := range 40 {
			if word := fmt.Sprintf("word%d", j); !strings.Contains(text, word) && !strings.Contains(ContentOf(t, files, name+".html"), word) {
				t.Errorf("the page lacks %q of\n%s", word, source)
			}
		}
		for n := range article.Descendants() {
			if strings.Contains(" script style svg math form button textarea select template title iframe ", " "+n.Data+" ") && n.Type == html.ElementNode {
				t.Errorf("a <%s> came through in\n%s", n.Data, source)
			}
			for _, a := range n.Attr {
				if strings.HasPrefix(a.Key, "on") || strings.Contains(a.Val, "javascript") {
					t.Errorf("%s=%q came through in\n%s", a.Key, a.Val, source)
				}
			}
		}
	}
}

// TestFrontMatterTitle checks that the title from the front matter is used everywhere.
func TestFrontMatterTitle(t *testing.T) {
	files := TreeOf(t, fstest.MapFS{
		"wiki/iota.md":  {Data: []byte("---\ntitle: Iota\n---\n\n## Summary\n\nText of [kappa](kappa.md).\n")},
		"wiki/kappa.md": {Data: []byte("---\ntitle: Kappa & co\n---\n\n## Summary\n\nSee [iota](iota.md).\n")},
		"wiki/long.md":  {Data: []byte("---\ntitle: Short\n---\n# The Long Title\n\n## Summary\n")},
		"wiki/image.md": {Data: []byte("# ![Cheat Sheets](a.svg)\n\n## ![Part](a.svg)\n\nText.\n\n## More\n")},
		"wiki/html.md":  {Data: []byte("<h1 align=\"center\">Tool</h1>\n\n## Use\n\nText.\n")},
		"wiki/a.svg":    {Data: []byte(`<svg xmlns="http://www.w3.org/2000/svg"/>`)},
	})
	for name, want := range map[string]string{
		"iota": "Iota|1 Iota|2 Summary", "kappa": "Kappa & co|1 Kappa & co|2 Summary", "long": "Short|1 The Long Title|2 Summary",
		"image": "Cheat Sheets|1|2|2 More", "html": "Tool|1 Tool|2 Use",
	} {
		page := ParsePage(t, []byte(ContentOf(t, files, "wiki/"+name+".html"))).Root
		title, _, _ := strings.Cut(TextOf(Only(t, page, "title", "", "")), " · ")
		got := title
		for _, h := range headings(Only(t, page, "main", "", "")) {
			got += "|" + strings.TrimSpace(h)
		}
		if got != want {
			t.Errorf("%s has the title and headings %q, want %q", name, got, want)
		}
		for _, other := range []string{"index.html", "llms.txt", "wiki/" + name + ".html"} {
			if text := ContentOf(t, files, other); !strings.Contains(text, title) && !strings.Contains(text, strings.ReplaceAll(title, "&", "&amp;")) {
				t.Errorf("%s doesn't name %q", other, title)
			}
		}
	}
	if twin := ContentOf(t, files, "wiki/iota.md"); !strings.HasPrefix(twin, "# Iota\n\n## Summary") {
		t.Errorf("the Markdown of the page is %q", twin)
	}
	if contents := TextOf(Only(t, PageOf(t, files, "wiki/image.html"), "details", "class", "toc")); contents != "On this page Part More" {
		t.Errorf("the table of contents is %q", contents)
	}
}
