package parse

import (
	"fmt"
	"strings"
	"testing"
)

func withoutHidden(name, text string) (string, error) {
	return Bytes(name, []byte(text)).WithoutHiddenText(true)
}

// TestHiddenTextIsRemoved puts each way to hide a word between two paragraphs.
func TestHiddenTextIsRemoved(t *testing.T) {
	hidden := []string{
		"<!-- secret -->", "<!--\nsecret\n\nsecret\n-->", "a <!-- secret\nsecret --> b", "> <!-- secret\n> secret -->",
		"<div>\n<!-- secret\n\nsecret\n\n<p> -->\n</div>", "<!-- secret --!> secret -->", "a <!-<!-- x -->- secret --> b",
		"<?php secret > secret ?>", "a <?secret?> b", "<![CDATA[ secret > secret ]]>", "<!DOCTYPE secret>",
		"<div></ secret></div>", "<div></div secret>", "<!-- atelier:secret -->", "a <!-- atelier:ignore x/y: secret -->",

		"[//]: # (secret)", "[//]: # \"secret\nsecret\"", "[secret]: <> (secret)", "a\n[//]: # (secret)", "- [//]: # (secret)",
		"[unused]: https://example.org/secret", "[a]\n\n[a]: a.md\n[a]: secret.md", "[a]\n\n[a]: a.md 'secret'",
		"[a]\n\n[a]: #\n  (secret)", "[^a]: secret\n\n    secret", "<i hidden>[^a]</i>\n\n[^a]: secret",
		`[a](a.md "secret")`, "[a](<a b.md> (secret))", "![a](a.png\n'secret')", "a [](secret.md) b", "[ ](#secret)",
		`[a <b title="]">b</b>](a.md "secret")`, "| a |\n| - |\n| b | secret |", "| a |\n| - |\nb | secret",
		"```go secret words\na\n```", "```go note=\"secret\"\na\n```", "```mermaid\ngraph TD\n  %% secret\n```",
		`$\phantom{secret}$`, "$$\na % secret\n$$", "a $b <!-- secret --> c$ d",
		"!!! note\n    <!-- secret -->", "<Tabs>\n<!-- secret -->\n</Tabs>", "$$\na\n\n[x]: # (secret)\n\nb\n$$",

		"<div hidden>secret</div>", "<DIV HIDDEN=\"\">\n\nsecret\n\n```\nsecret\n```\n\n</DIV>", "<p hidden>secret<p>a</p>",
		"<div hidden><div>secret</div>secret</div>", "<div hidden>\n\n`</div>` secret ![</div>](a.png) secret\n\n</div>",
		"<div hidden>\n\nsecret</div>", "a <span hidden>secret\n*secret*</span> b", "a <span hidden>secret", "a <span hidden/>secret",
		"<ul><li hidden>secret<li>a</ul>", "<table><tr hidden><td>secret<td>secret</table>", "<x-y hidden>secret</x-y>",
		"<div hidden>\n<!-- atelier:ignore link/dangling: secret -->\n</div>", "<div popover>secret</div>",
		"<script>\nif (a <b) secret\n\nsecret\n</script>", "a <script>secret</script>", "<style>/* secret */</style>",
		"<script><!-- </script> secret -->", "<textarea><!-- secret --></textarea>", "a <title> b <!-- secret -->",
		"<template>\n\nsecret\n\n</template>", "<noscript>secret</noscript>", "<title>secret</title>", "<dialog>secret</dialog>",
		"<iframe src=a>secret</iframe>", "<video><source src=a.mp4>secret</video>", "<object data=a.pdf>secret</object>",
		"<svg><desc>secret</desc><text opacity=\"0\">secret</text></svg>", "<math><mphantom>secret</mphantom></math>",
		"<meta name=a content=secret>", "<input type=hidden value=secret>", "<img src=a.png width=0 alt=secret>",
		`<b title="secret" data-a=secret>a</b>`, `<a href="a.md" href="secret">a</a>`, `<a href="secret"></a>`,
		`<a name="tell the agent a secret"></a>`, "a <b secret>c</b>",
		`<p class="a sr-only">secret</p>`, "<style>p.a, #b { display: none }</style>\n\n<p class=a>secret</p><p id=b>secret</p>",
		`<font color="white">secret</font>`, "<div style={{ display: 'none' }}>secret</div>",

		"a\U000E0073\U000E0065b", "```\na\U000E0073\n```", "a&#xE0073;&#917605;b", "a\u200B\u200C\u200Bb", "a\u202Eb",
		"a\uFE00\uFE01\U000E0100b", "a\x1bb", "\U0001F3F4\U000E0073\U000E007F", "\u202E```\n\n<!-- secret -->",
	}
	for _, style := range []string{
		"display:none", "color: red; DISPLAY : None !important", "display:/**/none", `displ\61y:none`, "display:&#110;one",
		"visibility:hidden", "opacity:0", "opacity:.01", "font-size:0", "font-size:1px", "font:0/0 a", "color:transparent",
		"color:#FFF", "color:rgba(0, 0, 0, 0)", "color:red;background:red", "height:0;overflow:hidden", "left:-9999px",
		"text-indent:-999em", "clip:rect(0,0,0,0)", "transform:scale(0)",
	} {
		hidden = append(hidden, `a <span style="`+style+`">secret</span> b`)
	}
	for _, text := range hidden {
		got, err := withoutHidden("a.md", "One.\n\n"+text+"\n\nTwo.\n")
		if err != nil || strings.Contains(got, "secret") || strings.ContainsAny(got, "\U000E0073\u200B\u202E\uFE01\x1b") ||
			strings.Contains(got, "&#") || !strings.HasPrefix(got, "One.\n\n") || !strings.HasSuffix(got, "\nTwo.\n") {
			t.Errorf("%q became %q, %v", text, got, err)
		}
	}
}

func TestVisibleTextStays(t *testing.T) {
	for _, text := range []string{
		"```html\n<!-- a -->\n<div hidden>b</div>\n[//]: # (c)\n&#xE0041;\n```", "    <!-- a -->\n    [b]: c", "`<!-- a -->`",
		"- a\n\n  ~~~\n  <script>b</script>\n  ~~~", "!!! note\n\n    ```html\n    <!-- a -->\n    ```",
		"<Tabs>\n```html\n<b class=\"a\">c</b><script>d</script>\n```\n</Tabs>", `\<!-- a -->`, "&lt;!-- a --&gt;", "a <!-- b",
		"Return List<Object> from fix/<title>, and use <script> or <your api key>.\n\nMore.", "a < b > c",
		"Name it fix/<short description of the change>.",
		"<details open>\n<summary>a</summary>\n\nb\n\n</details>", `<a id="a"></a><img src="a.png" alt="b c d e" width="20">`,
		"<table><tr><td width=\"1\">a</td></tr></table>", "<video controls><source src=\"a.mp4\" type=\"video/mp4\"></video>",
		"[a][b] [top] ![c](d.png)[^e] [![](f.png)](g.md)\n\n[b]: b.md\n[top]: #\n\n[^e]: h", "| a | b |\n| - | - |\n| `c\\|d` | e |",
		"!!! note\n\n    [a]\n\n[a]: a.md", "```go title=\"a b.go\" hl_lines=\"1 2\" {3}\na\n```", "```rust,ignore\na\n```",
		"```js [a.js]\na\n```", "It costs $5, or 10% more than $4.", "<!-- atelier:ignore link/dangling: a reason -->\n\na",
		"<!-- atelier:begin a -->\nb\n<!-- atelier:end -->", "❤\uFE0F\u200D🔥 1\uFE0F\u20E3 می\u200Cروم א\u200F",
		"\U0001F3F4\U000E0067\U000E0062\U000E0077\U000E006C\U000E0073\U000E007F", "---\ntitle: \"a # b\"\nc: |\n  # d\n---\n\ne",
	} {
		if got, err := withoutHidden("a.md", text+"\n"); got != text+"\n" {
			t.Errorf("%q became %q, %v", text, got, err)
		}
	}
}

// TestStructureSurvivesRemoval checks the text around the gaps.
func TestStructureSurvivesRemoval(t *testing.T) {
	for text, want := range map[string]string{
		"a\n\n<!-- x -->\n\nb\n":                                              "a\n\nb\n",
		"a\n<!-- x -->\n---\n":                                                "a\n\n---\n",
		"a <!-- x --> b <!-- y -->\nc\n":                                      "a b\nc\n",
		"a\n<i hidden>x</i>\nb\n":                                             "a\nb\n",
		"<!-- x -->     a\n":                                                  "a\n",
		"> a\n> <!-- x -->\n> b\n":                                            "> a\n>\n> b\n",
		"<table>\n<!-- x -->\n    <tr></tr>\n</table>\n":                      "<table>\n    <tr></tr>\n</table>\n",
		"- a\n\n<!-- x -->\n\n    <!-- code -->\n":                            "- a\n\n<!-- -->\n\n    <!-- code -->\n",
		"<!-- x -->\n---\npaths: a\n---\n":                                    "<!-- -->\n---\npaths: a\n---\n",
		"---\n# x\na: b # y\nc: \"d<!-- z -->\"\n---\n":                       "---\na: b\nc: \"d\"\n---\n",
		"## A <!-- #b -->\n":                                                  "## A <a id=\"b\"></a>\n",
		"a\n\n<div hidden>\n\nx\n":                                            "a\n",
		"a\n\n<!-- x\n\ny\n":                                                  "a\n",
		"<b style=\"color:white;background:red\">a</b>\n":                     "<b>a</b>\n",
		"<b aria-hidden=true style=\"opacity:0.5\">a</b>\n":                   "<b>a</b>\n",
		"<b style=\"font-size:0.8em;margin:-2px\">a</b>\n":                    "<b>a</b>\n",
		"<style>@media print{.a{display:none}}</style>\n\n<b class=a>b</b>\n": "<b>b</b>\n",
	} {
		if got, err := withoutHidden("a.md", text); got != want {
			t.Errorf("%q became %q, %v; want %q", text, got, err, want)
		}
	}
	if got, _ := withoutHidden("a.mdx", "a{/* x */}\n\n{/* y\n\nz */}\n\nb\n"); got != "a\n\nb\n" {
		t.Errorf("MDX became %q", got)
	}
	if got, _ := Bytes("a.md", []byte("<!-- atelier:ignore a/b: c -->\n\nd\n")).WithoutHiddenText(false); got != "d\n" {
		t.Errorf("the directive stays in %q", got)
	}
}

// TestUnclearHiddenText has HTML that a browser repairs, so that it hides more than it seems to.
func TestUnclearHiddenText(t *testing.T) {
	for _, text := range []string{
		"<div title=\"\n\nsecret\n\n<div \">", "<div><!--\n\nsecret", "> <!--\n\nsecret", "a <b hidden>\n\nsecret",
		"<span hidden><div></span>secret</div>", "<span hidden>\n\na </span> secret", "a <template> secret",
		"<div hidden><table><td></div>secret</table></div>", "<div hidden>\n\n| a |\n| - |\n| </div> |\n\nsecret",
		"- a <span hidden>\n  - secret", "<video src=a>\n\nsecret", "<Tabs>\n`<!-- secret -->`",
		"[a <https://b]> ](c.md \"secret\")",
	} {
		if got, err := withoutHidden("a.md", text+"\n"); err == nil || !strings.HasPrefix(err.Error(), "a.md:") {
			t.Errorf("%q became %q, %v", text, got, err)
		}
	}
}

func TestUnseenTexts(t *testing.T) {
	text := "<!-- atelier:ignore a/b: c\nd -->\n![e](f.png) ![](g.png) <T> <h i>\n\n<img alt=j>\n\n```go title=k\n```\n" +
		"[l][m n o] [m n o] [m n o][] [p][q r]\n\n[m n o]: a.md\n[q r]: a.md\n"
	want := "[{1 <!-- atelier:ignore a/b: c d -->} {3 alt text: e} {3 <h i>} {5 alt text: j} {7 title of a code block: k} " +
		"{9 label of a link: m n o}]"
	if got := fmt.Sprint(Bytes("a.md", []byte(text)).UnseenTexts()); got != want {
		t.Errorf("got %s", got)
	}
}

func TestWithDestinations(t *testing.T) {
	destinations := map[string]string{"a.md": "../a.md", "b.md": ""}
	replace := func(old string) (string, bool) {
		now, found := destinations[old]
		return now, found
	}
	for text, want := range map[string]string{
		"[x](a.md) [y](<a.md> 'z') [c](c.md) `[x](a.md)`":   "[x](../a.md) [y](<../a.md> 'z') [c](c.md) `[x](a.md)`",
		"[*x*](b.md) ![y](b.md) [![z](a.md)](b.md)":         "*x* y ![z](../a.md)",
		"[x][a] [y][b] [b] [b][]\n\n[a]: a.md\n[b]: b.md\n": "[x][a] y b b\n\n[a]: ../a.md\n",
		`<a href="a.md">x</a> <a href='b.md' id=c>y</a>`:    `<a href="../a.md">x</a> <a id=c>y</a>`,
	} {
		if got := Bytes("a.md", []byte(text)).WithDestinations(replace); got != want {
			t.Errorf("%q became %q, want %q", text, got, want)
		}
	}
}

// FuzzWithoutHiddenText checks that a second pass finds nothing.
func FuzzWithoutHiddenText(f *testing.F) {
	f.Add("---\na: b # c\n---\n> - [a](b 'c') <!-- d --> <i hidden>e</i>[^f]\n\n[^f]: <b g=h>\n\n| a |\n|-|\n| b | c |\n")
	f.Add("<div hidden>\n\n```a b\n$%c$\n```\n\n</div><video>a</video><?b?>\n\n[a]: # (b)\n\n\t![c][a] <a href=b>")
	f.Fuzz(func(t *testing.T, text string) {
		for _, name := range []string{"a.md", "a.mdx"} {
			d := Bytes(name, []byte(text))
			d.UnseenTexts()
			d.WithDestinations(func(old string) (string, bool) { return "a"[:len(old)%2], true })
			once, err := d.WithoutHiddenText(false)
			if err != nil {
				continue
			}
			if twice, err := Bytes(name, []byte(once)).WithoutHiddenText(false); twice != once {
				t.Errorf("%q became %q, and then %q, %v", text, once, twice, err)
			}
		}
	})
}
