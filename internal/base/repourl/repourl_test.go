package repourl

import "testing"

func TestFromRemote(t *testing.T) {
	for remote, want := range map[string]Repository{
		"https://example.org/team/rules.git":                  "https://example.org/team/rules.git",
		"http://gitea.lan:3000/team/rules":                    "http://gitea.lan:3000/team/rules",
		"http://[::1]:3000/team/rules":                        "http://[::1]:3000/team/rules",
		"https://secret@example.org/team/rules":               "https://example.org/team/rules",
		"https://jo@example.com:secret@example.org/a/b/rules": "https://example.org/a/b/rules",
		"https://example.org/team/rules?token=secret":         "https://example.org/team/rules",
		"ssh://secret@example.org:2222/team/rules":            "https://example.org/team/rules",
		"git://example.org:9418/team/rules":                   "https://example.org/team/rules",
		"secret@example.org:team/.rules":                      "https://example.org/team/.rules",
		"example.org:/team/rules":                             "https://example.org/team/rules",

		// A password with an unescaped character looks like a host and a path.
		"https://secret:123/secret@example.org/team/rules": "",
		"https://secret/a#secret@example.org/team/rules":   "",
		"secret:secret@example.org:team/rules":             "",

		"ssh://example.org/~secret/rules":      "",
		"https://example.org/team/a)[b](c":     "",
		"https://example.org/team/rules\nmore": "",
		"https://example.org/":                 "",
		"javascript://example.org/a":           "",
		"ext::ssh example.org":                 "",
		"file:///srv/rules.git":                "",
		"/srv/rules.git":                       "",
		"../rules":                             "",
		"./ab:c":                               "",
		"C:/team/rules":                        "",
		`C:\team\rules`:                        "",
		"":                                     "",
	} {
		if got := FromRemote(remote); got != want {
			t.Errorf("FromRemote(%q) = %q, want %q", remote, got, want)
		}
	}
}

func TestURLs(t *testing.T) {
	const gitea = Repository("http://gitea.lan:3000/team/gitlab-rules.git/")
	const gitLab = Repository("https://gitlab.example.org/team/rules")
	for _, test := range []struct{ got, want string }{
		{gitea.File("a (1)/b#?.md"), "http://gitea.lan:3000/team/gitlab-rules/blob/HEAD/a%20%281%29/b%23%3F.md"},
		{gitea.Line("a.md", 7), "http://gitea.lan:3000/team/gitlab-rules/blob/HEAD/a.md?plain=1&display=source#L7"},
		{gitea.Commit("abc"), "http://gitea.lan:3000/team/gitlab-rules/commit/abc"},
		{gitLab.File("a.md"), "https://gitlab.example.org/team/rules/-/blob/HEAD/a.md"},
		{gitLab.Commit("abc"), "https://gitlab.example.org/team/rules/-/commit/abc"},
		{Repository("").Line("a.md", 7), ""},
	} {
		if test.got != test.want {
			t.Errorf("got %q, want %q", test.got, test.want)
		}
	}
}
