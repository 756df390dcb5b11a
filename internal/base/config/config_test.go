package config

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/santhosh-tekuri/jsonschema/v6"

	"atelier/internal/base/diag"
)

var known = Known{
	Rules:      []string{"link", "link/dangling"},
	DidYouMean: func(string, []string) string { return "" },
}

func TestParse(t *testing.T) {
	c, err := Parse("atelier.yaml", []byte("collections: docs/**/*.md\nseverity:\n  link: false\n  link/dangling: warning\nignores:\n  - {rule: link, paths: [\"a/**\"], reason: old}\nsite: {title: T}\n"), known)
	if err != nil {
		t.Fatal(err)
	}
	if len(c.Collections) != 1 || c.Collections[0] != "docs/**/*.md" || c.Site.Title != "T" {
		t.Errorf("got %+v", c)
	}
	if s, ok := c.SeverityOf("link/dangling"); !ok || s != diag.Warning {
		t.Errorf("link/dangling has severity %v", s)
	}
	if s, ok := c.SeverityOf("link/other"); !ok || s != diag.Off {
		t.Errorf("link/other has severity %v", s)
	}
	if !c.Ignored("link/dangling", "a/b/c.md") || c.Ignored("link/dangling", "b.md") || c.Ignored("trace/order", "a/b.md") {
		t.Error("ignores are wrong")
	}
	if err := c.ValidateGlobs([]string{"docs/a.md"}, nil); err == nil || !strings.Contains(err.Error(), `"a/**"`) || strings.Contains(err.Error(), "docs/") {
		t.Errorf("dead globs: %v", err)
	}
	if len(Default().Severity) != 0 {
		t.Error("the default shares its maps")
	}
}

// TestUncheckedLinks checks that an entry is the beginning of a destination, and that
// one which no link has is an error with its place.
func TestUncheckedLinks(t *testing.T) {
	c, err := Parse("x.yaml", []byte("uncheckedLinks:\n  - ../1\n  - /api/\n"), known)
	if err != nil {
		t.Fatal(err)
	}
	if !c.Unchecked("../153#part") || c.Unchecked("153") || c.Unchecked("api/") {
		t.Error("the wrong links are unchecked")
	}
	if err := c.ValidateUncheckedLinks([]string{"../153", "a.md"}); err == nil || err.Error() != `x.yaml:3:5: no link starts with "/api/"; remove it from uncheckedLinks` {
		t.Errorf("dead entries: %v", err)
	}
	if _, err := Parse("x.yaml", []byte(`uncheckedLinks: [""]`), known); err == nil {
		t.Error("an empty entry would leave no link checked")
	}
}

// TestCodePaths checks that a glob of code may match nothing, and that names keep their places.
func TestCodePaths(t *testing.T) {
	c, err := Parse("x.yaml", []byte("paths:\n  services/*/consumers/**: [messaging, errors]\n  services/**: api\n  \"**/*.sql\": [data, api]\n"), known)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.ValidateGlobs(nil, nil); err != nil {
		t.Errorf("a glob of code is called dead: %v", err)
	}
	err = c.ValidateDomains(func(name string) string {
		if name == "errors" {
			return "no domain is named errors"
		}
		return ""
	})
	if err == nil || err.Error() != "x.yaml:2:40: no domain is named errors" {
		t.Errorf("got %v", err)
	}
}

// TestErrorLocations checks that each problem is found at its place, and all of them at once.
func TestErrorLocations(t *testing.T) {
	for text, want := range map[string]string{
		"a: [":                                   "x.yaml:1:",
		"- a\n":                                  "x.yaml:1:1: the configuration must contain “key: value” pairs",
		"nope: 1\n":                              "x.yaml:1:1: unknown key",
		"severity:\n  link: 3\n":                 "x.yaml:2:9: a severity must be a string",
		"severity:\n  lnk: off\n":                "x.yaml:2:3: unknown rule",
		"severity: off\n":                        "x.yaml:1:11: severity must contain",
		"collections: [\"[\"]\n":                 "x.yaml:1:15: \"[\" isn't a valid glob",
		"exclude: /abs\n":                        "x.yaml:1:10: \"/abs\": globs must be relative",
		"manifest: ../up.md\n":                   "x.yaml:1:11: manifest must be a path inside",
		"site:\n  footer: Ask: me\n":             "x.yaml:2:11: mapping value is not allowed in this context; put a text with a colon in quotes",
		"site:\n  tilte: x\n":                    "x.yaml:2:3: unknown key \"tilte\" in site",
		"nope: 1\nsite: 2\n":                     "x.yaml:2:7: site must contain",
		"ignores:\n  - rule: link\n":             "x.yaml:2:5: each entry in ignores needs",
		"matrix: a\nmatrix: b\n":                 "x.yaml:2:1:",
		"paths: a\n":                             "x.yaml:1:8: paths must contain",
		"paths:\n  \"[\": a\n":                   "x.yaml:2:3: \"[\" isn't a valid glob",
		"paths:\n  ../a: b\n":                    "x.yaml:2:3: \"../a\": globs must be relative",
		"paths:\n  a: []\n":                      "x.yaml:2:3: the glob \"a\" in paths needs at least one domain",
		"paths:\n  a: [{b: c}]\n":                "x.yaml:2:",
		"a\xff":                                  "x.yaml:1:1: the configuration isn't valid UTF-8: byte 1 (0xff)",
		"collections: []\n":                      "x.yaml:1:14: collections is empty",
		"collections:\n":                         "x.yaml:1:14: collections is empty",
		"collections: a/../../b\n":               "x.yaml:1:14: \"a/../../b\": globs must be relative",
		"collections: &a [b]\n":                  "x.yaml:1:14: YAML anchors, aliases, and tags aren't supported; write the value itself",
		"severity: &a {link: off}\n":             "x.yaml:1:11: YAML anchors",
		"manifest: !!str a\n":                    "x.yaml:1:11: YAML anchors",
		"severity: {<<: {link: off}}\n":          "x.yaml:1:12: merge keys",
		"? manifest\n: a\n":                      "x.yaml:1:1: merge keys",
		"manifest: a/../../b.md\n":               "x.yaml:1:11: manifest must be a path inside",
		"manifest: C:\\a.md\n":                   "x.yaml:1:11: manifest must be a path inside",
		"matrix: .\n":                            "x.yaml:1:9: matrix must be a path inside",
		"review: ./review\n":                     "x.yaml:1:9: review must be a path inside",
		"phase: 3\n":                             "x.yaml:1:8: phase must be a string",
		"manifest: a\n---\nroadmap: b\n":         "x.yaml:3:1: a second YAML document",
		"\tmanifest: a\n":                        "x.yaml:1:",
		"site: {baseURL: here}\n":                "x.yaml:1:17: site.baseURL: \"here\" isn't a valid base URL",
		"site: {repository: git@a:b}\n":          "x.yaml:1:20: site.repository: \"git@a:b\" isn't a valid base URL",
		"ignores:\n  - {rule: link, paths: a}\n": "x.yaml:2:6: each entry in ignores needs a rule, paths, and a reason, but this one has no reason",
		"ignores:\n  - {rule: lnk, pats: a}\n":   "x.yaml:2:12: unknown rule or group \"lnk\"\nx.yaml:2:17: unknown key \"pats\" in ignores",
		"a: " + strings.Repeat("[", 101):         "x.yaml:1:104: the configuration is nested more than 100 levels deep",
		strings.Repeat("a", 1<<17+1):             "x.yaml:1:1: the configuration is 131073 bytes long",
	} {
		if _, err := Parse("x.yaml", []byte(text), known); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80q: got %v, want %s", text, err, want)
		}
	}
	for _, text := range []string{"ignores:\n  - {rule: lnk, paths: a}\n", "ignores:\n  - {rule: link, pats: a, reason: b}\n"} {
		if _, err := Parse("x.yaml", []byte(text), known); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q: want one fault, got %v", text, err)
		}
	}
	if _, err := Parse("x.yaml", nil, known); err != nil {
		t.Errorf("an empty file: %v", err)
	}
}

// TestByteOrderMark checks that a mark and CRLF are ordinary input, and that a
// block scalar is the text without its line end.
func TestByteOrderMark(t *testing.T) {
	_, err := Parse("x.yaml", []byte("\ufeffmanifest: |\r\n  LIST.md\r\nseverity:\r\n  lnk: off\r\n"), known)
	if err == nil || !strings.HasPrefix(err.Error(), "x.yaml:4:3: unknown rule") {
		t.Errorf("got %v", err)
	}
	c, err := Parse("x.yaml", []byte("\ufeffmanifest: |\r\n  LIST.md\r\n"), known)
	if err != nil || c.Manifest != "LIST.md" {
		t.Errorf("got %v and %v", c, err)
	}
}

// TestDocumentation checks that the examples in docs/settings.md are valid, and show
// every key.
func TestDocumentation(t *testing.T) {
	page, err := os.ReadFile("../../../docs/settings.md")
	if err != nil {
		t.Fatal(err)
	}
	var example strings.Builder
	for _, part := range strings.Split(string(page), "\n```yaml\n")[1:] {
		text, _, _ := strings.Cut(part, "```")
		example.WriteString(text)
	}
	any := Known{Rules: []string{"markdown/missing-title", "link/dangling", "markdown/raw-html"}, DidYouMean: known.DidYouMean}
	c, err := Parse("atelier.yaml", []byte(example.String()), any)
	if err != nil {
		t.Fatal(err)
	}
	for _, k := range keys {
		if _, shown := c.Origins[k.name]; !shown {
			t.Errorf("no example shows the key %s", k.name)
		}
	}
}

// TestMissingFiles checks that a file or folder which the configuration names must
// exist, and that a default need not.
func TestMissingFiles(t *testing.T) {
	tree := map[string]bool{"a.md": false, "list.md": false, "review": true, "review/x.md": false, "matrices/y.md": false, "matrices": true}
	find := func(path string) (bool, bool) { folder, ok := tree[path]; return ok, folder }
	paths := []string{"a.md", "list.md", "matrices/y.md", "review/x.md"}
	known := Known{DidYouMean: func(name string, candidates []string) string {
		for _, c := range candidates {
			if c[:3] == name[:3] {
				return fmt.Sprintf("; did you mean %q?", c)
			}
		}
		return ""
	}}
	c, err := Parse("x.yaml", []byte("manifest: a.md\nroadmap: lists.md\nreview: review/\nmatrix: matrixes\nphase: review\n"), known)
	if err != nil {
		t.Fatal(err)
	}
	want := `x.yaml:2:10: there is no file "lists.md"; create it, or correct the roadmap setting; did you mean "list.md"?
x.yaml:4:9: there is no folder "matrixes"; create it, or correct the matrix setting; did you mean "matrices"?
x.yaml:5:8: there is no file "review"; create it, or correct the phase setting; did you mean "review/x.md"?`
	if err := c.ValidateFiles(find, paths); err == nil || err.Error() != want {
		t.Errorf("got %v", err)
	}
	if err := Default().ValidateFiles(find, nil); err != nil {
		t.Errorf("a default is called missing: %v", err)
	}
}

// TestSchema checks that the published schema knows the keys that are read.
func TestSchema(t *testing.T) {
	schema, err := jsonschema.NewCompiler().Compile("../../../docs/schema/config.schema.json")
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	for _, k := range keys {
		switch k.name {
		case "ignores":
			text.WriteString("ignores: [{rule: link, paths: [a], reason: b}]\n")
		case "paths":
			text.WriteString("paths: {\"a/**\": [b, c], d: e}\n")
		case "severity":
			text.WriteString("severity: {link: off}\n")
		case "site":
			text.WriteString("site: {title: a, baseURL: \"https://b.example\", repository: \"https://c.example\", synonyms: {d: e, f: [g, h]}}\n")
		case "collections", "exclude", "notCitations", "pages":
			text.WriteString(k.name + ": [a]\n")
		case "maxMegabytes":
			text.WriteString("maxMegabytes: 1\n")
		case "exceptions":
			text.WriteString("exceptions: [{item: a, reason: b, until: never}]\n")
		case "manifest", "roadmap":
			text.WriteString(k.name + ": a.md\n")
		default:
			text.WriteString(k.name + ": a\n")
		}
	}
	if _, err := Parse("x.yaml", []byte(text.String()), known); err != nil {
		t.Fatal(err)
	}
	var value any
	if err := yaml.Unmarshal([]byte(text.String()), &value); err != nil {
		t.Fatal(err)
	}
	if err := schema.Validate(value); err != nil {
		t.Error(err)
	}
	if err := schema.Validate(map[string]any{"nope": 1}); err == nil {
		t.Error("the schema takes an unknown key")
	}
}
