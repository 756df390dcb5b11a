package parse

import (
	"strings"
	"testing"
)

func cleanText(name, text string) (string, error) { return Bytes(name, []byte(text)).CleanText() }

// TestCleanTextRemovesComments puts each comment and each invisible character between two paragraphs.
func TestCleanTextRemovesComments(t *testing.T) {
	for _, text := range []string{
		"<!-- secret -->", "<!--\nsecret\n\nsecret\n-->", "a <!-- secret\nsecret --> b", "> <!-- secret\n> secret -->",
		"<!-- atelier:secret -->", "a <!-- atelier:ignore x/y: secret -->", "<div>\n<!-- secret -->a\n</div>",
		"| a |\n| - |\n| b <!-- secret --> | <!-- secret -->",
		"[//]: # (secret)", "[//]: # \"secret\nsecret\"", "[secret]: <> (secret)", "- [//]: # (secret)",
		"[^a]: secret\n\n    secret", "[^a]: secret\n\n    ```\n    secret\n    ```\n\n    <p>secret</p>",
		"a\U000E0073\U000E0065b", "```\na\U000E0073\n```", "a\u200B\u200C\u200Bb", "a\u202Eb",
		"a\uFE00\uFE01\U000E0100b", "a\x1bb", "\U0001F3F4\U000E0073\U000E007F", "a\u3164\u3164\u3164b",
	} {
		got, err := cleanText("a.md", "One.\n\n"+text+"\n\nTwo.\n")
		if err != nil || strings.Contains(got, "secret") || strings.ContainsAny(got, "\U000E0073\u200B\u202E\uFE01\x1b\u3164") ||
			!strings.HasPrefix(got, "One.\n\n") || !strings.HasSuffix(got, "\nTwo.\n") {
			t.Errorf("%q became %q, %v", text, got, err)
		}
	}
}

func TestCleanTextKeepsEverythingElse(t *testing.T) {
	for _, text := range []string{
		`Do <b class="pill" style="color:white">not</b> wait.`, `<p class="hidden md:block">a</p>`, "<div hidden>a</div>",
		"<video><source src=a.mp4>b</video>", "```mermaid\ngraph TD\n  %% a\n```", "```go a b\nc\n```", `[a](a.md "b")`,
		"```html\n<!-- a -->\n[//]: # (c)\n```", "    <!-- a -->\n    [b]: c", "`<!-- a -->`", "a\n[//]: # (b)",
		`\<!-- a -->`, "&lt;!-- a --&gt;", "a <!-- b",
		"[a][b] [top] c[^e]\n\n[b]: b.md\n[top]: #\n\n[^e]: h",
		"❤\uFE0F\u200D🔥 1\uFE0F\u20E3 می\u200Cروم א\u200F",
		"\U0001F3F4\U000E0067\U000E0062\U000E0077\U000E006C\U000E0073\U000E007F",
	} {
		if got, err := cleanText("a.md", text+"\n"); got != text+"\n" {
			t.Errorf("%q became %q, %v", text, got, err)
		}
	}
}

// TestCleanTextKeepsTheStructure checks the text around the gaps.
func TestCleanTextKeepsTheStructure(t *testing.T) {
	for text, want := range map[string]string{
		"a\n\n<!-- x -->\n\nb\n":                   "a\n\nb\n",
		"a\n<!-- x -->\n---\n":                     "a\n\n---\n",
		"a\n\n<!-- x\n\ny\n":                       "a\n\n",
		"<table>\n<!-- x -->\n    <td>a</table>\n": "<table>\n<!-- -->\n    <td>a</table>\n",
		"- a\n\n<!-- x -->\n\n    code\n":          "- a\n\n<!-- -->\n\n    code\n",
		"<!-- x -->\n---\npaths: a\n---\n":         "<!-- -->\n---\npaths: a\n---\n",
		"a <!-<!-- x -->- not --> b\n":             "a <!-<!-- -->- not --> b\n",
	} {
		if got, err := cleanText("a.md", text); got != want {
			t.Errorf("%q became %q, %v; want %q", text, got, err, want)
		}
	}
	if got, _ := Bytes("a.md", []byte("<!-- atelier:ignore a/b: c -->\n\nd\n")).CleanText(); got != "d\n" {
		t.Errorf("the directive stays in %q", got)
	}
	if got, err := cleanText("a.md", "Do <\u202E!-- not --> wait.\n"); err == nil {
		t.Errorf("a word became a comment: %q", got)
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
		"[x][a] [y][b] [b] [b][]\n\n[a]: a.md\n[b]: b.md\n": "[x][a] y b b\n\n[a]: ../a.md\n\n",
		`<a href="a.md">x</a> <a href='b.md' id=c>y</a>`:    `<a href="../a.md">x</a> <a id=c>y</a>`,
	} {
		if got := Bytes("a.md", []byte(text)).WithDestinations(replace); got != want {
			t.Errorf("%q became %q, want %q", text, got, want)
		}
	}
}

// FuzzCleanText checks that no input makes a copy panic.
func FuzzCleanText(f *testing.F) {
	f.Add("---\na: b # c\n---\n> - [a](b 'c') <!-- d --> <i hidden>e</i>[^f]\n\n[^f]: <b g=h>\n\n| a |\n|-|\n| b | c |\n")
	f.Add("<div hidden>\n\n```a b\n$%c$\n```\n\n</div><video>a</video><?b?>\n\n[a]: # (b)\n\n\t![c][a] <a href=b>")
	f.Fuzz(func(t *testing.T, text string) {
		d := Bytes("a.md", []byte(text))
		d.WithDestinations(func(old string) (string, bool) { return "a"[:len(old)%2], true })
		_, _ = d.CleanText()
	})
}
