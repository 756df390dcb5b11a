package parse

import "testing"

func TestEscape(t *testing.T) {
	for text, want := range map[string]string{
		"a_b _c_ *d*":             `a_b \_c\_ \*d\*`,
		"<!-- atelier:end -->":    `\<!-- atelier:end -->`,
		"[x](y) `z` a|b ~~c~~ \\": "\\[x\\](y) \\`z\\` a\\|b \\~\\~c\\~\\~ \\\\",
		"costs $x$ or $$":         `costs \$x\$ or \$\$`,
		"AT&T &amp; &#35; & co":   `AT\&T \&amp; \&#35; & co`,
	} {
		if got := Escape(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestEscapeUnlinked(t *testing.T) {
	for text, want := range map[string]string{
		"https://a.org/x and <b>":        `https://a.org/x and \<b>`,
		"https://a.org/x<b>":             `https\://a.org/x\<b>`,
		"www.a.org/~kim or www.b.org":    `www\.a.org/\~kim or www.b.org`,
		"FTP://a.org/*,http://b.org/<b>": `FTP\://a.org/\*,http\://b.org/\<b>`,
	} {
		if got := EscapeUnlinked(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestEscapeGitHubMentions(t *testing.T) {
	for text, want := range map[string]string{
		"@kim and #12":     "@<!-- -->kim and #<!-- -->12",
		"GH-12 and gh-12":  "GH-<!-- -->12 and gh-<!-- -->12",
		"-1 D-12 gh-pages": "-1 D-12 gh-pages",
	} {
		if got := EscapeGitHubMentions(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
