package genblock

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

// letters renders the blocks "one" and "two".
func letters(_ *corpus.Corpus, name, _ string) (string, bool) {
	switch name {
	case "one":
		return "\n\nA\nB\n\n", true
	case "two":
		return "\nC\n", true
	}
	return "", false
}

func loadPage(t *testing.T, text string) *corpus.Corpus {
	t.Helper()
	c, err := corpus.Load(t.Context(), corpustest.FS(map[string]string{"review/page.md": text}), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// rewritten returns a text with its blocks as they should be.
func rewritten(t *testing.T, text string) string {
	t.Helper()
	c := loadPage(t, text)
	return withEdits(c.Documents[0].File, Find(c, letters))
}

func withEdits(file *source.File, blocks []*Block) string {
	text, _ := diag.Apply(file, xslices.Map(blocks, (*Block).Edit))
	return source.NewFile(file.Path, text).Text
}

const (
	one = "<!-- atelier:begin one -->"
	two = "<!-- atelier:begin two -->"
	end = "<!-- atelier:end -->"

	textOne = "\n\n" + notice + "\n\nA\nB\n\n"
	textTwo = "\n\n" + notice + "\n\nC\n"
)

// TestRewriteBlocks checks what is written, and that nothing else is touched. This includes
// text before, between and after, the end of the file, blocks of other makers, and all of a
// file whose markers are wrong.
func TestRewriteBlocks(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"empty", "# T\n\n" + one + end + "\n", "# T\n\n" + one + textOne + end + "\n"},
		{"stale", "Before\n\n" + one + "\nold\nold\n" + end + "\n\nAfter\n", "Before\n\n" + one + textOne + end + "\n\nAfter\n"},
		{"fresh", one + textOne + end + "\n", one + textOne + end + "\n"},
		{"two", "a\n\n" + one + "\nx\n" + end + "\n\nb\n\n" + two + "\ny\n" + end + "\n\nc", "a\n\n" + one + textOne + end + "\n\nb\n\n" + two + textTwo + end + "\n\nc"},
		{"no final newline", "a\n\n" + one + "\nx\n" + end, "a\n\n" + one + textOne + end},
		{"nothing but markers", one + end, one + textOne + end},
		{"spaces in markers", "<!--atelier:begin one-->\nx\n<!--   atelier:end   -->\n", "<!--atelier:begin one-->" + textOne + "<!--   atelier:end   -->\n"},
		{"of another maker", "<!-- atelier:begin other -->\nx\n" + end + "\n", "<!-- atelier:begin other -->\nx\n" + end + "\n"},
		{"text that looks like the block", "A\nB\n\n" + two + "\nA\nB\n" + end + "\n\nC\n", "A\nB\n\n" + two + textTwo + end + "\n\nC\n"},
		{"CRLF", "a\r\n\r\n" + one + "\r\nx\r\n" + end + "\r\n\r\nb\r\n", "a\n\n" + one + textOne + end + "\n\nb\n"},
		{"BOM", "\uFEFFa\n\n" + one + "\nx\n" + end + "\n", "a\n\n" + one + textOne + end + "\n"},
		// A file whose markers are wrong is not written at all.
		{"no end", "a\n\n" + one + "\nx\n\nb\n", ""},
		{"no begin", "a\n\nx\n\n" + end + "\n\nb\n", ""},
		{"nested", one + "\n\n" + two + "\nx\n" + end + "\n" + end + "\n", ""},
		{"ends twice", one + "\nx\n" + end + "\n\nby hand\n\n" + end + "\n", ""},
		{"stands twice", one + "\nx\n" + end + "\n\n" + one + "\ny\n" + end + "\n", ""},
		{"a sound block beside a broken one", two + "\nx\n" + end + "\n\nb\n\n" + one + "\ny\n", ""},
		{"misspelt end", one + "\nx\n<!-- atelier:ende -->\n\nby hand\n", ""},
		{"in a fence", "```\n" + one + "\nx\n" + end + "\n```\n", ""},
		{"end in a fence", one + "\n\n```\n" + end + "\n```\n\nby hand\n", ""},
		{"in code", "`" + one + "` x `" + end + "`\n", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			want := c.want
			if want == "" {
				want = c.text
			}
			got := rewritten(t, c.text)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Fatal(diff)
			}
			if diff := cmp.Diff(got, rewritten(t, got)); diff != "" {
				t.Errorf("a second run changes something:\n%s", diff)
			}
		})
	}
}

// TestNoHandWrittenTextIsLost writes files of markers and text in any order and
// checks that every line outside of a sound block survives, in its place.
func TestNoHandWrittenTextIsLost(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 8))
	pieces := []string{one, two, end, end, "<!-- atelier:begin other -->", "```", "<!-- a comment -->", "- item", "> quote", ""}
	changed := 0
	for range 3000 {
		var lines []string
		for n := range random.IntN(14) {
			if piece := random.IntN(2 * len(pieces)); piece < len(pieces) {
				lines = append(lines, pieces[piece], "")
			} else {
				lines = append(lines, fmt.Sprintf("line %d by hand", n))
			}
		}
		text := strings.Join(lines, []string{"\n", "\r\n"}[random.IntN(2)])
		c := loadPage(t, text+"\n# T")
		file := c.Documents[0].File
		blocks := Find(c, letters)
		got := withEdits(file, blocks)
		// The text outside the blocks keeps its order, and only the blocks are added.
		rest, at := got, 0
		for _, b := range blocks {
			outside := file.Text[at:b.Span.Start]
			if !strings.HasPrefix(rest, outside+b.Want) {
				t.Fatalf("%q became %q", text, got)
			}
			rest, at = rest[len(outside)+len(b.Want):], b.Span.End
		}
		if rest != file.Text[at:] {
			t.Fatalf("%q became %q", text, got)
		}
		if got != file.Text {
			changed++
		}
		// A block never contains a marker, which would be one of another block.
		for _, b := range blocks {
			for _, m := range c.Documents[0].Markers {
				if b.Span.Contains(m.Span.Start) {
					t.Fatalf("a block of %q holds a marker", text)
				}
			}
		}
	}
	if changed < 50 {
		t.Errorf("only %d of the files had blocks to write", changed)
	}
}

// TestNewPage checks that a page that is made new is fresh, and whole.
func TestNewPage(t *testing.T) {
	page := Page{Name: "page.md", Title: "Page", Sentence: "It says so.", Blocks: []string{"one", "two"}}
	text := page.New(nil, letters, "page.md")
	if want := "# Page\n\nIt says so.\n\n" + one + textOne + end + "\n\n" + two + textTwo + end + "\n"; text != want {
		t.Errorf("got %q", text)
	}
	for _, b := range Find(loadPage(t, text), letters) {
		if b.Stale() {
			t.Errorf("%s is stale", b.Name)
		}
	}
}

// TestDifferences checks which rows differ, and that their places are those of the rows.
func TestDifferences(t *testing.T) {
	for _, c := range []struct{ name, have, want, differences string }{
		{"none", "a\nb\n", "a\nb\n", ""},
		{"blank lines alone", "\na\n\nb\n", "a\nb\n", ">"},
		{"changed", "a\nx\nc\ny\n", "a\nb\nc\nd\n", "x>b y>d"},
		{"missing", "a\nc\n", "a\nb\nb2\nc\nd\n", ">b >b2 >d"},
		{"too many", "a\nb\nc\n", "b\n", "a> c>"},
		{"moved", "a\nb\nc\n", "b\nc\na\n", "a> >a"},
		{"written twice", "a\nb\nb\nc\n", "a\nb\nc\n", "b>"},
		{"empty", "\n", "a\nb\n", ">a >b"},
		{"repeated rows between others", "h\n-\na\n\nh\n-\nx\n", "h\n-\na\n\nh\n-\nb\n", "x>b"},
		{"the same row in several items", "a\n y\nb\n y\n", "a\n x\n y\nb\n x\n y\n", "> x > x"},
		{"a row that moves to an earlier item", "a\nb\nc\n x\n", "a\n x\nb\nc\n", "> x  x>"},
	} {
		t.Run(c.name, func(t *testing.T) {
			doc := loadPage(t, "#\n\n"+one+c.have+end+"\n").Documents[0]
			b := &Block{Document: doc, Generated: doc.Document.Generated[0], Have: c.have, Want: c.want}
			var got []string
			for _, d := range b.Differences() {
				got = append(got, d.Have+">"+d.Want)
				if text := doc.File.Slice(d.Span); text != d.Have {
					t.Errorf("the place of %q has %q", d.Have, text)
				}
			}
			if diff := cmp.Diff(c.differences, strings.Join(got, " ")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// TestDifferencesSkipLayout checks that a formatted block shows only the row that really changed.
func TestDifferencesSkipLayout(t *testing.T) {
	b := Find(loadPage(t, one+end), letters)[0]
	b.Have = "One\ntwo. Three.\n\n| a    |\n| :--: |\n| old  |\n"
	b.Want = "One two.\nThree.\n\n| a |\n|:-:|\n| new |\n"
	if got := b.Differences(); len(got) != 1 || got[0].Have != "| old |" || got[0].Want != "| new |" {
		t.Errorf("got %+v, want only the last row", got)
	}
}
