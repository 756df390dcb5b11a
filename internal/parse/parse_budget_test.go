package parse

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"atelier/internal/base/longtest"
	"atelier/internal/corpus/corpustest"
)

// numbered repeats a format with the numbers from 0.
func numbered(n int, format string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, strings.ReplaceAll(format, "%d", "%[1]d"), i)
	}
	return b.String()
}

// TestTooCostly checks that expensive input is rejected at the right location, but realistic input
// isn't.
func TestTooCostly(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"emphasis":                    {strings.Repeat("a**bc* c* ", 6000), "emphasis markers"},
		"emphasis over lines":         {strings.Repeat("a**bc* c*\n", 6000), "emphasis markers"},
		"strikethrough":               {strings.Repeat("a~b", 20_000), "emphasis markers"},
		"footnotes":                   {numbered(10_000, "a[^%d]\n\n[^%d]: b\n\n"), "footnotes"},
		"a footnote again":            {"[^1]: x\n\n" + strings.Repeat("a [^1]\n", 20_000), "footnotes"},
		"missing cells":               {strings.Repeat("|a", 1000) + "|\n" + strings.Repeat("|-", 1000) + "|\n" + strings.Repeat("|a|\n", 1000), "cells"},
		"links":                       {strings.Repeat("[a]\n", 20_000), "links"},
		"a long definition":           {"[a]: " + strings.Repeat("b", 10_000) + "\n\n" + strings.Repeat("[a]\n\n", 1000), "link definitions"},
		"badges":                      {"[a]: " + strings.Repeat("b", 250) + "\n\n" + strings.Repeat("![a]\n\n", 1000), ""},
		"blank lines in lists":        {strings.Repeat("- ", 99) + "a" + strings.Repeat("\n", 5000) + "b", "blank lines"},
		"nested footnotes":            {strings.Repeat("[^a]: ", 5000) + "x", "levels deep"},
		"quotes in a footnote":        {"[^a]: " + strings.Repeat(">", 5000) + "x", "levels deep"},
		"nested brackets":             {strings.Repeat("[", 5000) + strings.Repeat("]", 5000), "unclosed brackets"},
		"brackets closed in code":     {strings.Repeat("[`]`", 5000), "unclosed brackets"},
		"one end for all links":       {strings.Repeat("[a](", 5000) + ")", "unclosed links"},
		"labels before parentheses":   {"[a]: b\n\n" + strings.Repeat("[a](<", 5000), "unclosed links"},
		"brackets in many paragraphs": {strings.Repeat("[0, 1)\n\n", 5000), ""},
		"brackets in a code block":    {"```\n" + strings.Repeat("[", 5000) + "\n```", ""},
		"a loose list":                {strings.Repeat("- a\n\n  - b\n\n    - c\n\n", 5000), ""},
		"backticks":                   {strings.Repeat("\\```\n", 5000), "backticks"},
		"stray backticks":             {strings.Repeat("Press the ` key.\n\n", 5000), ""},
		"a label over lines":          {"[" + strings.Repeat("a\n", 20_000) + "]", "too many lines"},
		"a title over lines":          {"See [a](b \"" + strings.Repeat("a\n", 20_000) + "\")", "too many lines"},
		"escaped bars":                {"| A |\n|--|\n" + strings.Repeat("| `a\\|` |\n", 10_000), "escaped pipes"},

		"tags":             {strings.Repeat("<b>", 2000), "tags"},
		"keys":             {strings.Repeat("<kbd>A</kbd> <kbd>B</kbd><br>\n", 2000), ""},
		"a changelog":      {numbered(20_000, "- **Fixed** the `call_%d` of *part* a_b_c ([#%d])\n") + "\n" + numbered(20_000, "[#%d]: https://example.com/pull/%d\n"), ""},
		"a glossary":       {numbered(3000, "**Term %d**: what *it* means, and ~~not~~ `x`  \n"), ""},
		"a list of links":  {numbered(3000, "[Page %d](pages/number-%d.md)  \n"), ""},
		"a large table":    {strings.Repeat("| column ", 60) + "|\n" + strings.Repeat("|---", 60) + "|\n" + strings.Repeat(strings.Repeat("| *a* ", 60)+"|\n", 500), ""},
		"a table in parts": {strings.Repeat("| column ", 20) + "|\n" + strings.Repeat("|---", 20) + "|\n" + strings.Repeat("| **Part** |\n"+strings.Repeat("| a ", 20)+"|\n", 300), ""},
		"many footnotes":   {numbered(2000, "A sentence with a source.[^%d]\n\n") + numbered(2000, "[^%d]: The source, and where it is.\n"), ""},
		"sums":             {strings.Repeat("2 * 3 * 4 and 5*6*7 and a_b_c\n", 500), ""},
	} {
		d := Bytes("x.md", []byte("# T\n\n"+c.text+"\n"))
		switch {
		case c.want == "" && (len(d.Problems) > 0 || len(d.Sections) == 0):
			t.Errorf("%s: %v", name, d.Problems[0].Message)
		case c.want == "":
		case len(d.Problems) != 1 || len(d.Blocks) > 0:
			t.Errorf("%s: %d problems and %d blocks", name, len(d.Problems), len(d.Blocks))
		default:
			p := d.Problems[0]
			if p.Rule != "source/unreadable" || !strings.Contains(p.Message, c.want) || p.Hint == "" || p.Position().Line < 3 {
				t.Errorf("%s: %s at %v: %s", name, p.Rule, p.Position(), p.Message)
			}
		}
	}
}

// TestProseIsCheap checks that no document of this repository or of a sample corpus
// comes near the bound.
func TestProseIsCheap(t *testing.T) {
	documents := 0
	for _, dir := range slices.AppendSeq([]string{corpustest.Bundled(t)}, maps.Values(corpustest.Samples(t))) {
		err := filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
			if err == nil && entry.Name() == "node_modules" {
				return fs.SkipDir // .ci/run installs these
			}
			if err != nil || filepath.Ext(name) != ".md" || entry.IsDir() {
				return err
			}
			content, err := os.ReadFile(name)
			if err != nil {
				return err
			}
			documents++
			_, e := parseTree(content, 0)
			all := baseBudget + budgetPerByte*len(content)
			if spent := all - e.left; spent > all/20 {
				t.Errorf("%s takes %d of %d steps", name, spent, all)
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	}
	if documents < 50 {
		t.Errorf("only %d documents found", documents)
	}
}

// TestDefinitionBatches checks that definitions read the same, however many a
// paragraph has.
func TestDefinitionBatches(t *testing.T) {
	plain := parser.NewParser(
		parser.WithBlockParsers(parser.DefaultBlockParsers()...),
		parser.WithInlineParsers(parser.DefaultInlineParsers()...),
		parser.WithInlineParsers(util.Prioritized(bareLinks{}, 999)), // it changes where text nodes end
		parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
	)
	parts := []string{"[a%d]: b%d\n", "[a%d]: b%d 'title'\n", "  [a%d]: b%d\n\"long\n[x]: y\ntitle %d\"\n", "[a%d]:\nb%d\n", "[a%d]:\n[b]: %d\n", "[a\n%d]: b%d\n"}
	for i, first := range parts {
		for j, second := range parts {
			if !longtest.Enabled() && j != (i+1)%len(parts) {
				continue // each part still comes first once, and second once
			}
			for _, end := range []string{"", "text [a3]\n", "[a7] text\n", "[a]: b c\n[c]: d\n"} {
				src := []byte("- x\n\n" + numbered(definitionBatch+i+j, first+second) + end + "\nlast\n")
				for k, quote := range []string{"", "> "} {
					if k > 0 {
						src = []byte(strings.ReplaceAll("\n"+string(src), "\n", "\n"+quote))
					}
					tree, _ := parseTree(src, 0)
					if diff := cmp.Diff(shape(plain.Parse(text.NewReader(src)), src), shape(tree, src)); diff != "" {
						t.Fatalf("%q and %q, then %q:\n%s", first, second, end, diff)
					}
				}
			}
		}
	}
}

// shape describes the nodes of a tree, with their locations and definitions.
func shape(root ast.Node, src []byte) []string {
	var out []string
	_ = ast.Walk(root, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if entering {
			line := fmt.Sprint(n.Kind(), n.Pos())
			if n.Type() == ast.TypeBlock {
				line += fmt.Sprint(n.HasBlankPreviousLines(), linesSpan(n))
			}
			if d, ok := n.(*ast.LinkReferenceDefinition); ok {
				line += fmt.Sprintf("%s %s %s", d.Label, d.Destination, d.Title)
			}
			out = append(out, line)
		}
		return ast.WalkContinue, nil
	})
	return out
}
