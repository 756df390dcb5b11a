package nav

import (
	"fmt"
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/site/routes"
)

// files maps paths, separated by spaces, to their content.
type files map[string]string

func load(t testing.TB, in files) *corpus.Corpus {
	t.Helper()
	all := map[string]string{}
	for names, text := range in {
		for name := range strings.FieldsSeq(names) {
			all[name] = text
		}
	}
	settings := "collections: ['**/*.md']\n" + in[config.FileName]
	cfg, err := config.Parse(config.FileName, []byte(settings), config.Known{DidYouMean: fuzzy.DidYouMean})
	if err != nil {
		t.Fatal(err)
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(all), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// describe formats a node as "label=path(children)".
func describe(n *Node) string {
	text := n.Label + "=" + n.URL
	if n.Document != nil {
		text += strings.TrimSuffix(n.Document.Path, ".md")
	}
	if text = strings.Trim(text, "="); len(n.Children) > 0 {
		text += "(" + strings.Join(xslices.Map(n.Children, describe), ", ") + ")"
	}
	return text
}

func TestBuild(t *testing.T) {
	for name, test := range map[string]struct {
		files      files
		tree, dead string
	}{
		"natural order": {
			files: files{"README.md 10-a.md 2-b.md v10.md V9.md g/README.md g/h_i/x.md r.md r/a.md": ""},
			tree:  "README(2-b, 10-a, g/README(H i(g/h_i/x)), r(r/a), V9, v10)",
		},
		"positions": {
			files: files{
				"a.md g/x.md": "", "b.md": "---\norder: 10\n---\n", "c.md": "---\norder: 2.5\n---\n",
				"h/index.md": "---\norder: -1\n---\n",
			},
			tree: "(h/index, c, b, a, G(g/x))",
		},
		"contents in a README": {
			files: files{"README.md": "See [a](a.md).\n\n- [c](c/x.md)\n- **[b](b.md)**\n", "a.md b.md c/x.md": ""},
			tree:  "README(C(c/x), b, a)",
		},
		"one link in a README": {files: files{"README.md": "- [c](c.md)\n", "a.md b.md c.md": ""}, tree: "README(a, b, c)"},
		"setting": {
			files: files{
				"atelier.yaml":                          "site:\n  nav:\n  - g\n  - S: [s/README.md, g/a.md, s/*]\n  - g/a.md\n  - Wëb: 'no.md'\n  - ../x.md\n  - W: https://example.org\n",
				"g/a.md g/b.md s/README.md s/t.md o.md": "",
			},
			tree: "(G(g/b), S=s/README(g/a, s/t), W=https://example.org, Other pages(o))", dead: "7:no.md 8:../x.md",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := load(t, test.files)
			if got := describe(Build(c, routes.Assign(c)).Root); got != test.tree {
				t.Errorf("tree:\n got %s\nwant %s", got, test.tree)
			}
			settings, _ := c.Config.Location("site.nav")
			dead := xslices.Map(DeadEntries(c), func(e config.NavEntry) string {
				return fmt.Sprintf("%d:%s", settings.Line(e.Span.Start), settings.Slice(e.Span))
			})
			if got := strings.Join(dead, " "); got != test.dead {
				t.Errorf("dead entries: got %q, want %q", got, test.dead)
			}
		})
	}
}

func TestNameTitle(t *testing.T) {
	for name, want := range map[string]string{"02-on_call": "On call", "api-design": "API design", "CHANGELOG": "Changelog", "über": "Über", "2024": "2024"} {
		if got := NameTitle(name); got != want {
			t.Errorf("NameTitle(%q) = %q, want %q", name, got, want)
		}
	}
}

// FuzzBuild checks that each document is in the tree exactly once, whatever site.nav contains.
func FuzzBuild(f *testing.F) {
	f.Add("[., .., g, g/*, {A: [g/index.md, a.md]}, a.md]")
	f.Fuzz(func(t *testing.T, list string) {
		settings := "site:\n  nav: " + strings.ReplaceAll(list, "\n", "\n   ")
		if _, err := config.Parse(config.FileName, []byte(settings), config.Known{DidYouMean: fuzzy.DidYouMean}); err != nil {
			return
		}
		c := load(t, files{config.FileName: settings, "README.md a.md g.md g/index.md g/b.md": ""})
		if root := Build(c, routes.Assign(c)).Root; len(root.Pages()) != len(c.Documents) {
			t.Errorf("the tree of %d documents is %s", len(c.Documents), describe(root))
		}
		DeadEntries(c)
	})
}

func TestGuidesAreBelowTheirLanguage(t *testing.T) {
	all := map[string]string{"languages/rust/first-principles.md": "# Rust\n\n### P1. Owners\n\nName one.\n"}
	for name := range strings.FieldsSeq("go go-types go-testing rs-ownership ts-types typescript/errors zork") {
		all["languages/"+name+".md"] = "# Guide\n"
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(all), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	const want = "Languages(languages/go(languages/go-testing, languages/go-types), Rust(languages/rs-ownership), " +
		"Typescript(languages/typescript/errors, languages/ts-types), languages/zork)"
	if got := describe(Build(c, routes.Assign(c)).Root.Children[0]); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
