package corpus_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestLanguages(t *testing.T) {
	const principles = "# Title\n\n### P1. Heat is Even\n\nTurn each tray once.\n"
	files := map[string]string{
		"domains/sql/first-principles.md":    principles, // only the folder languages has languages
		"languages/rust/first-principles.md": principles,
		"languages/generics.md":              "# Generics\n\n> Derives from `languages/go.md`.\n",
	}
	for _, name := range strings.Fields("README go go/errors go-template h objective-c py-async rs-ownership ts-types " +
		"typescript zork zork-style") {
		files["languages/"+name+".md"] = "# Guide\n"
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, l := range c.Languages() {
		line := fmt.Sprint(l.Name, " ", l.Patterns[:min(1, len(l.Patterns))])
		for _, guide := range l.Guides {
			line += " " + strings.TrimPrefix(guide.Path, "languages/")
		}
		got = append(got, line)
	}
	want := []string{
		"rust [**/*.rs] rs-ownership.md",
		"go [**/*.go] go.md go/errors.md generics.md go-template.md",
		"h [] h.md", // an extension isn't a name
		"objective-c [**/*.m] objective-c.md",
		"py-async [] py-async.md", // the corpus has no Python
		"typescript [**/*.ts] typescript.md ts-types.md",
		"zork [] zork.md zork-style.md",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	if c.LanguageByName("ZORK") == nil {
		t.Error("the name of an unknown language depends on its case")
	}
	if scope := c.Scope(c.DomainByName("sql")); len(scope) > 0 {
		t.Errorf("the domain sql has the paths %v", scope)
	}
}
