package parse

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestBoxed checks that links in boxes are found at their places, and code is not read.
func TestBoxed(t *testing.T) {
	text := "# A\n\n!!! note \"Title\"\n\n    See [one](one.md).\n\n    ```\n    [code](no.md)\n\n    [code](no.md)\n    ```\n\n" +
		"    ??? tip\n\n        - [two](two.md)\n\n    [three][3]\n\n[four](four.md)\n\n    [code](no.md)\n\n[3]: three.md\n"
	d := Bytes("a.md", []byte(text)).Boxed()
	if d == nil {
		t.Fatal("no box was found")
	}
	var got []string
	for _, l := range d.Links {
		got = append(got, text[l.Span.Start:l.Span.End]+" "+l.Destination)
	}
	if diff := cmp.Diff([]string{"one.md one.md", "two.md two.md", "3 three.md", "four.md four.md"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if Bytes("a.md", []byte("# A\n\n    [code](no.md)\n")).Boxed() != nil {
		t.Error("indented code is a box")
	}
}
