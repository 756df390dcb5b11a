package parse

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestRows checks which lines of a table are rows, and what each of them lacks or loses.
func TestRows(t *testing.T) {
	for _, test := range []struct {
		name, text string
		want       []string
	}{
		{"cells", "| A | B |\n|---|---|\n| 1 | 2 |\n| 1 | 2 | 3 | 4 |\n| 1 |\n| 1 | 2 | |\n", []string{
			"| 1 | 2 |", "| 1 | 2 | 3 | 4 | lost “3 | 4”", "| 1 | lacks 1", "| 1 | 2 | |",
		}},
		{"quote", "> | A | B |\n> |---|---|\n> | 1 | 2 |\n> text\n", []string{"| 1 | 2 |", "stray “text”"}},
		{"list", "- | A | B |\n  |---|---|\n  | 1 |\n  text\n", []string{"| 1 | lacks 1", "stray “text”"}},
		{"text between rows", "| A | B |\n|---|---|\ntext\nmore | text\n| 1 | 2 |\n", []string{"| 1 | 2 |", "stray “text”"}},
		{"no outer bars", "A | B\n--|--\n1 | 2 | 3\ntext\n", []string{"1 | 2 | 3 lost “3”", "stray “text”"}},
		{"empty header", "|||\n|---|---|\n| 1 | 2 |\n", []string{"| 1 | 2 |"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			d := Bytes("a.md", []byte(test.text))
			var got []string
			for _, row := range d.Tables[0].Rows {
				text := d.File.Slice(row.Text)
				if row.Overflow.Len() > 0 {
					text += fmt.Sprintf(" lost “%s”", d.File.Slice(row.Overflow))
				}
				if row.Missing > 0 {
					text += fmt.Sprintf(" lacks %d", row.Missing)
				}
				got = append(got, text)
			}
			if stray := d.Tables[0].Stray; stray.Len() > 0 {
				got = append(got, "stray “"+d.File.Slice(stray)+"”")
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// TestEmptyLastCell checks that "||" at the end of a row is an empty cell.
func TestEmptyLastCell(t *testing.T) {
	for row, missing := range map[string]int{
		"| 1 | 2 | |": 0, "|1|2||": 0, "|1|2|": 1, "|1||": 1, "|1|||": 0, `|1|2\||`: 1, "|||": 1, "| 1 | 2": 1,
	} {
		d := Bytes("a.md", []byte("| a | b | c |\n|---|---|---|\n"+row+"\n"))
		r := d.Tables[0].Rows[0]
		if r.Missing != missing || len(r.Cells) != 3 {
			t.Errorf("%s: lacks %d cells of %d, want %d of 3", row, r.Missing, len(r.Cells), missing)
		}
		for _, cell := range r.Cells {
			if !r.Span.Encloses(cell.Span) {
				t.Errorf("%s: the cell at %v is outside of the row at %v", row, cell.Span, r.Span)
			}
		}
	}
}

// TestPipesInCode checks which bars of a row are in code.
func TestPipesInCode(t *testing.T) {
	for row, want := range map[string][]int{
		"| `a | b` | c |":             {5},
		"| `a|b` | `c|d` |":           {4, 12},
		"| `a || b` | c |":            {5, 6},
		"| `|` | a bar |":             {3},
		"| ``a | `b`` | c |":          {6},
		"| `a` and `b | c` | d |":     {13},
		"| don`t | `a | b` | c |":     {13},
		`| \` + "`a | b\\` | c |":     nil,
		"| `a \\| b` | c |":           nil,
		"| `a` | `b` |":               nil,
		"| the ` mark | the ` mark |": nil,
		"| ` | ` |":                   nil,
		"| `a | ``b |":                nil,
		"":                            nil,
	} {
		if diff := cmp.Diff(want, PipesInCode(row)); diff != "" {
			t.Errorf("%q (-want +got):\n%s", row, diff)
		}
	}
}

func TestNewRowStaysInItsContainer(t *testing.T) {
	for text, want := range map[string]string{
		"| A |\n|---|\n":           "| 1 |",
		"> | A |\n> |---|\n":       "> | 1 |",
		"- | A |\n  |---|\n":       "  | 1 |",
		"> 1. | A |\n>    |---|\n": ">    | 1 |",
	} {
		d := Bytes("a.md", []byte(text))
		if got := d.Tables[0].NewRow(d.File, func(int) string { return "1" }); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
