package parse

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestTagPolicies checks what becomes of the tags of a document.
func TestTagPolicies(t *testing.T) {
	names := map[TagPolicy]string{Plain: "plain", Shown: "shown", Unclosed: "unclosed", Removed: "removed", Unknown: "unknown"}
	for text, want := range map[string]string{
		"A <b>word</b>,<BR/>a</br> <hr> <img src=x>":                 "<b> shown, </b> shown, <BR/> shown, </br> shown, <hr> shown, <img src=x> shown",
		"<b>a <i>b</b> c</i>":                                        "<b> shown, <i> unclosed, </b> shown, </i> plain",
		"*a <b>b* c</b>":                                             "<b> unclosed, </b> plain",
		"<details>\n<summary>S</summary>\n\nText.\n\n</details>\n":   "<details> shown, <summary> shown, </summary> shown, </details> shown",
		"<details>\n<summary>S</summary>\n\nText.\n":                 "<details> unclosed, <summary> plain, </summary> plain",
		"- <details>\n\nText.\n\n</details>\n":                       "<details> unclosed, </details> plain",
		"> <details>\n> a\n> </details>\n":                           "<details> shown, </details> shown",
		"<ul><li>a<li>b</ul>":                                        "<ul> shown, <li> shown, <li> shown, </ul> shown",
		"<table><tr><td>a<td>b<tr><td>c</table>":                     "<table> shown, <tr> shown, <td> shown, <td> shown, <tr> shown, <td> shown, </table> shown",
		"<tr><td>a</td></tr>":                                        "<tr> plain, <td> plain, </td> plain, </tr> plain",
		"<p>a\n\nb <a id=x> <a href=y>c</a> <a href=z>":              "<p> shown, <a id=x> plain, <a href=y> shown, </a> shown, <a href=z> unclosed",
		"A List<String>, <video src=x></video> and <script>x":        "<String> unknown, <video src=x> shown, </video> shown, <script> unknown",
		"a <?b?> <title> <link to c> <time>d</time> <input type=e>":  "<?b?> removed, <title> unknown, <link to c> unknown, <time> plain, </time> plain, <input type=e> removed",
		"<Tabs id=x>\n\n<Note />\n\n</Tabs>\n\na <b-c>d</b-c> <e f>": "<Tabs id=x> plain, <Note /> plain, </Tabs> plain, <b-c> plain, </b-c> plain, <e f> unknown",
		"## A <div>b</div> <kbd>c</kbd>":                             "<div> plain, </div> plain, <kbd> shown, </kbd> shown",
		"A <!-- <hr> --> `<hr>` \\<hr>\n\n<!-- a --> <u>b</u>":       "<u> shown, </u> shown",
		"| A |\n|---|\n| <ul><li>a</li></ul> |":                      "<ul> shown, <li> shown, </li> shown, </ul> shown",
		strings.Repeat("<b>", 51) + "a" + strings.Repeat("</b>", 51): deepTags(),
	} {
		d := Bytes("a.md", []byte(text))
		var got []string
		for _, tag := range d.RawHTML {
			got = append(got, d.File.Slice(tag.Span)+" "+names[tag.Policy])
		}
		if diff := cmp.Diff(want, strings.Join(got, ", ")); diff != "" {
			t.Errorf("%.60q (-want +got):\n%s", text, diff)
		}
	}
}

// deepTags returns tags that are nested beyond the depth limit.
func deepTags() string {
	return strings.Repeat("<b> shown, ", 50) + "<b> plain, " + strings.TrimSuffix(strings.Repeat("</b> shown, ", 50), ", ") + ", </b> plain"
}

// TestTitles checks which text names a page, and which anchors headings have.
func TestTitles(t *testing.T) {
	for text, want := range map[string]string{
		"---\ntitle: Iota\n---\n\n## Summary\n":                                      "Iota [summary]",
		"---\ntitle: \"A: b\"\n---\n# Long\n":                                        "A: b [long]",
		"---\ntitle: 1.10\n---\n":                                                    "1.10 []",
		"---\ntitle:\n---\n# Long\n":                                                 "Long [long]",
		"---\ntitle: >\n  Two\n  lines\n---\n":                                       "Two lines []",
		"# ![Cheat *Sheets* &amp; more](a.svg)\n":                                    "Cheat Sheets & more [section]",
		"# A<br>B <br/> C\n":                                                         "A B  C [ab--c]",
		"<h1 align=\"center\">\n  <img alt=\"x\"> My <i>tool</i>\n</h1>\n\n## Use\n": "My tool [my-tool use]",
		"<h1><img alt=\"Logo\"></h1>\n":                                              "Logo []",
	} {
		d := Bytes("a.md", []byte(text))
		if got := d.Title + " " + strings.ReplaceAll("["+strings.Join(d.Anchors.All(), " ")+"]", "\n", ""); got != want {
			t.Errorf("%q has the title and anchors %q, want %q", text, got, want)
		}
	}
}

// TestHTMLTexts checks that HTML text keeps its word boundaries.
func TestHTMLTexts(t *testing.T) {
	d := Bytes("a.md", []byte("# T\n\n<table><tr><td>One</td><td>H<sub>2</sub>O &amp; more</td></tr></table>\n\n> <div>a\n> b</div><style>c {}</style>\n\n99%<br>3 days<br/>\nmore<ul><li>a</li><li>b</li></ul>\n"))
	var got []string
	for _, text := range d.HTMLTexts {
		got = append(got, text.Text)
	}
	got = append(got, d.Blocks[len(d.Blocks)-1].Prose.Text)
	if diff := cmp.Diff([]string{"One H2O & more", "a b", "99% 3 days more a b"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestHTMLLinks(t *testing.T) {
	d := Bytes("a.md", []byte(`<img alt="src=x" srcset="b,c.png 2x,d.png, e.png" src=a.png> <video poster='g.png' src="f.mp4">`))
	var got []string
	for _, l := range d.HTMLLinks {
		if got = append(got, l.Destination); d.File.Slice(l.Span) != l.Destination {
			t.Errorf("the span of %s covers %q", l.Destination, d.File.Slice(l.Span))
		}
	}
	if diff := cmp.Diff([]string{"a.png", "b,c.png", "d.png", "e.png", "f.mp4", "g.png"}, got); diff != "" {
		t.Error(diff)
	}
}
