package site

import (
	"html"
	"regexp"
	"strings"
	"testing"
)

// classes writes a span as its class and its text in brackets.
var classes = strings.NewReplacer(`<span class="hl-`, "[", `">`, ":", "</span>", "]")

func TestHighlight(t *testing.T) {
	for _, c := range []struct{ language, code, want string }{
		{"go", "func (r T) f(s string) int {}\n// a", "[k:func] (r T) [f:f](s [b:string]) [b:int] {}\n[c:// a]"},
		{"go", "type A struct{ type_ int }; a.type", "[k:type] [f:A] [k:struct]{ type_ [b:int] }; a.type"},
		{"go", "a := `\\` + \"\\\"\" + '\\''", "a := [s:`\\`] + [s:\"\\\"\"] + [s:'\\'']"},
		{"Python", "@a\ndef f(): '''\n\"''' /* 1.5", "[b:@a]\n[k:def] [f:f](): [s:'''\n\"'''] /* [n:1.5]"},
		{"tsx", "<A b={1}>Don't</A> // 'a\nx<B>(`\n`)", "<[f:A] b={[n:1]}>Don't</[f:A]> [c:// 'a]\nx<B>([s:`\n`])"},
		{"rust", "fn f<'a>(b: &'a str) { '\"' }\n#[a]\n0..b", "[k:fn] [f:f]<'a>(b: &'a [b:str]) { [s:'\"'] }\n[c:#[a]]\n[n:0]..b"},
		{"sh", "if [ $# = 1 ]; then a --for=\"b\nc\" # d\n", "[k:if] [ $# = [n:1] ]; [k:then] a --for=[s:\"b\nc\"] [c:# d]\n"},
		{"yaml", "a-b: it's http://c#d # e\n\"f\": [1, true]", "[f:a-b]: it's http://c#d [c:# e]\n[f:\"f\"]: [[n:1], [k:true]]"},
		{"http", "GET a:80\nB-C: d\n\n{\"e\":1}", "[k:GET] a:80\n[f:B-C]: d\n\n{[f:\"e\"]:[n:1]}"},
		{"toml", "a = 'C:\\' # b", "[f:a] = [s:'C:\\'] [c:# b]"},
		{"json", `{"a": "b", "c" : 1}`, `{[f:"a"]: [s:"b"], [f:"c"] : [n:1]}`},
		{"sql", "SELECT count(*) from a -- b", "[k:SELECT] [f:count](*) [k:from] a [c:-- b]"},
		{"html", "<!-- a\n--><b c=\"d\">e \"1\" = if</b>", "[c:<!-- a\n-->]<[f:b] [b:c]=[s:\"d\"]>e \"1\" = if</[f:b]>"},
		{"nonsense", "if a < 1", "if a < 1"},
		{"", "a & b", "a & b"},
		{"sh", "# a\n$ if \\\n> b \\\nc\nif\n$", "[o:# a\n][p:$ ][k:if] \\\n[p:> ]b \\\nc\n[o:if\n][p:$]"},
		{"", "$ a\n> if", "[p:$ ]a\n[o:> if]"},
		{"python", ">>> for x in s:\n...     1\n...\n1 < 2\n... 3\n>>> 1", "[p:>>> ][k:for] x [k:in] s:\n[p:... ]    [n:1]\n[p:...]\n[o:1 < 2\n][o:... 3\n][p:>>> ][n:1]"},
	} {
		got := html.UnescapeString(classes.Replace(highlight(c.language, c.code)))
		if got != c.want {
			t.Errorf("%s:\n%s\nwant:\n%s", c.language, got, c.want)
		}
	}
}

// TestHighlightKeepsText checks that highlighting only adds tags, even in invalid code.
func TestHighlightKeepsText(t *testing.T) {
	tag := regexp.MustCompile(`<[^>]*>`)
	for name := range languages() {
		for _, unit := range []string{`"`, `'\`, "`", "/*", "<!--", "<a =", "# ", "@", "a:", "1.", "é ", "$ a\\\n", ">>> \n"} {
			code := strings.Repeat(unit, 100)
			if got := html.UnescapeString(tag.ReplaceAllString(highlight(name, code), "")); got != code {
				t.Errorf("%s: %q is now %q", name, code, got)
			}
		}
	}
}
