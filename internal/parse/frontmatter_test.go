package parse

import "testing"

func TestDraft(t *testing.T) {
	for front, want := range map[string]bool{
		"---\ndraft: yes\n---":                                true,
		"---\npublished: no\n---":                             true,
		"---\ndraft: false\n---":                              false,
		"---\ndraft: yes\nfoo: a: b\n---":                     true,
		"---\npublished: true\nfoo: [\n---":                   true,
		"---\n{a: [, draft: on}\n---":                         true,
		"---\ntitle without a colon\n\ndraft: yes\n---":       true,
		"---\ntitle: never closed\n\ndraft: yes":              true,
		"---\ntitle: a draft: of mine\n---":                   false,
		"+++\ndraft = true\n+++":                              true,
		"+++\ndraft = false\n+++":                             false,
		"---\ndraft: yes\n---\n<<<<<<< a\n=======\n>>>>>>> b": true,
		"---\ndraft: ture\n---":                               true,
		"---\na: |\n  b\n  ---\ndraft: true\n---":             true,
		"---\na:\n-\n  b: c\ndraft: true\n---":                true,
		"draft: true":                                         false,
	} {
		if got := Bytes("a.md", []byte(front+"\n\n# A\n")).Front.Draft; got != want {
			t.Errorf("%q: got %v", front, got)
		}
	}
}

func TestFrontMatterKeepsStringsAsWritten(t *testing.T) {
	d := Bytes("a.md", []byte("---\nold: &old [off, \"a.md\"]\naliases: *old\n---\n# A\n"))
	got := d.Front.Aliases
	if len(got) != 2 || got[0].Text != "off" || d.File.Slice(got[1].Span) != "a.md" || len(d.Problems) > 0 {
		t.Errorf("got %v and %v", got, d.Problems)
	}
}
