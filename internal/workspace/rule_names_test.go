package workspace

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"atelier/internal/check"
)

var (
	// ruleName matches the name of a rule, or of a group with its slash.
	ruleName = regexp.MustCompile(`^[a-z][\w-]*/[\w-]*$`)
	// notRuleName matches the media types and paths that have the same form.
	notRuleName = regexp.MustCompile(`^(a|application|assets|atelier|client|commit|core|domains|font|image|milestone|search|templates|text)/`)
)

// TestRuleNamesExist finds misspelled names of check rules in the string literals of the program.
func TestRuleNamesExist(t *testing.T) {
	known := check.KnownNames(CheckRules()).Rules
	found := 0
	inspect := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") || strings.HasSuffix(filepath.Dir(name), "test") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok {
				if text, _ := strconv.Unquote(literal.Value); slices.Contains(known, strings.TrimSuffix(text, "/")) {
					found++
				} else if ruleName.MatchString(text) && !notRuleName.MatchString(text) {
					t.Errorf("%s: no rule is named %q; correct it, or add it to notRuleName", name, text)
				}
			}
			_, isImport := n.(*ast.ImportSpec)
			return !isImport
		})
		return nil
	}
	for _, root := range []string{"../../internal", "../../site"} {
		if err := filepath.WalkDir(root, inspect); err != nil {
			t.Fatal(err)
		}
	}
	if found < len(known) {
		t.Errorf("found only %d names", found)
	}
}
