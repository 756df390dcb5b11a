package parse

import (
	"testing"

	"atelier/internal/base/source"
)

func TestWithoutComments(t *testing.T) {
	for _, c := range []struct{ file, text, want string }{
		{"a.md", "One.\n\n<!-- x -->\n\nTwo.\n", "One.\n\nTwo.\n"},
		{"a.md", "One.\n<!-- x -->\nTwo.\n", "One.\n\nTwo.\n"},
		{"a.md", "One<!-- x\ny --> two.\n", "One two.\n"},
		{"a.md", "> <!-- x\n> y -->\n> One.\n", "> \n> One.\n"},
		{"a.md", "<div>\n<!-- x -->One\n</div>\n", "<div>\nOne\n</div>\n"},
		{"a.md", "| A |\n| - |\n| b<!-- x --> |\n", "| A |\n| - |\n| b |\n"},
		{"a.md", "## A<!-- x -->\n\n![b<!-- y -->](c.png)\n", "## A\n\n![b](c.png)\n"},
		{"a.md", "One.\n\n<!-- x --!>\n\ny\n", "One.\n\n"},
		{"a.md", "`<!-- x -->`\n\n```\n<!-- y -->\n```\n", "`<!-- x -->`\n\n```\n<!-- y -->\n```\n"},
		{"a.md", "One.\n\n[//]: # (x\ny)\n\n[note]: <> (z)\n\n[Two][a].\n\n[a]: b.md\n", "One.\n\n[Two][a].\n\n[a]: b.md\n"},
		{"a.md", "| A |\n| - |\n| b | c <!-- x | y -->\n| `<!--` |\n", "| A |\n| - |\n| b | c \n| `<!--` |\n"},
		{"a.md", "One.<!-- [^a] -->\n\n[^a]: x\n\nTwo.\n", "One.\n\nTwo.\n"},
		{"a.md", "One.[^a]\n\n[^a]: Two.\n\n[^a]: <!-- x -->\n", "One.[^a]\n\n[^a]: Two.\n\n"},
		{"a.md", "[^a]: x\n\n    <!-- y\n    z -->\n\nOne.\n", "One.\n"},
		{"a.md", "[^a]: x\n\n    ```\n    y\n\n    ```\n\nOne.\n", "One.\n"},
		{"a.md", "[^a]: x\n\n    | A |\n    | - |\n    | y | <!-- z -->\n\nOne.\n", "One.\n"},
		{"a.md", "> [^a]: x\n>\n>     <!-- y\n>     z -->\n>\n> One.\n", "> \n>\n> One.\n"},
		{"a.md", "1.  One.\n\n    [^a]: x\n\n    Two.\n", "1.  One.\n\n    \n\n    Two.\n"},
		{"a.md", "-\tOne.\n\n\t[^a]: x\n\n\tTwo.\n", "-\tOne.\n\n\t\n\n\tTwo.\n"},
	} {
		d := Bytes(c.file, []byte(c.text))
		if got := d.WithoutComments(source.Span{End: len(c.text)}); got != c.want {
			t.Errorf("%q became %q, want %q", c.text, got, c.want)
		}
	}
}
