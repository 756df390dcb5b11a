package cli

import (
	"os/exec"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
)

// A layer is a step of the architecture. A package may import only its own layer and earlier ones.
type layer int

const (
	baseLayer layer = iota
	parseLayer
	corpusLayer
	checkLayer // the last one of the core
	featureLayer
	workspaceLayer
	frontEndLayer
	programLayer
)

// layers has the layer of each folder. The first match counts.
var layers = []struct {
	folder string
	layer  layer
}{
	{"docs", baseLayer},
	{"internal/base", baseLayer},
	{"internal/parse", parseLayer},
	{"internal/corpus", corpusLayer},
	{"internal/check", checkLayer},
	{"internal/feature", featureLayer},
	{"site", featureLayer},
	{"internal/workspace", workspaceLayer},
	{"internal/frontend", frontEndLayer},
	{"cmd", programLayer},
	{"tools", programLayer},
}

// layerOf returns the layer of a package, given by its path from the root.
func layerOf(name string) (l layer, known bool) {
	for _, entry := range layers {
		if strings.HasPrefix(name+"/", entry.folder+"/") {
			return entry.layer, true
		}
	}
	return 0, false
}

// importProblem returns why one package of this module must not import another, or "".
func importProblem(from, to string) string {
	own, _ := layerOf(from)
	other, _ := layerOf(to)
	switch {
	case own <= checkLayer && other == featureLayer:
		return "the core must not import a feature"
	case own == featureLayer && to == "internal/check/rules" && from != "site/sitetest":
		return "a feature needs only the engine, not the rules of the core"
	case other > own:
		return "a package must not import a later layer"
	case own == frontEndLayer && other == frontEndLayer && from != "internal/frontend/cli":
		return "only the command line may start another front end"
	}
	return ""
}

// TestImports checks the layers of docs/architecture.md, and that only two packages use goldmark.
// Tests may import any package.
func TestImports(t *testing.T) {
	build, ok := debug.ReadBuildInfo()
	if !ok {
		t.Fatal("the test binary doesn't name its module")
	}
	module := build.Main.Path // .ci/set-address changes it
	output, err := exec.Command("go", "list", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "../../../...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	if !strings.Contains(string(output), module+"/internal/corpus ") {
		t.Fatalf("go list doesn't know the packages of %s:\n%s", module, output)
	}
	relative := func(path string) (name string, isOwn bool) {
		name, isOwn = strings.CutPrefix(path+"/", module+"/")
		return strings.TrimSuffix(name, "/"), isOwn
	}
	for line := range strings.Lines(string(output)) {
		paths := strings.Fields(line)
		name, _ := relative(paths[0])
		if _, known := layerOf(name); !known {
			t.Errorf("%s belongs to no layer; move it to a folder in docs/architecture.md", name)
			continue
		}
		mayParse := slices.Contains([]string{"internal/parse", "site/markdown"}, name)
		for _, path := range paths[1:] {
			if strings.HasPrefix(path, "github.com/yuin/goldmark") && !mayParse {
				t.Errorf("%s imports %s; only internal/parse and site/markdown may", name, path)
			}
			imported, isOwn := relative(path)
			if problem := importProblem(name, imported); isOwn && problem != "" {
				t.Errorf("%s imports %s, but %s", name, imported, problem)
			}
		}
	}
}

func TestForbiddenImports(t *testing.T) {
	for _, pair := range [][2]string{
		{"internal/check/rules", "internal/feature/roadmap"},
		{"internal/corpus", "site/routes"},
		{"internal/parse", "internal/corpus"},
		{"internal/feature/review", "internal/workspace"},
		{"internal/feature/roadmap", "internal/check/rules"},
		{"site", "internal/frontend/publish"},
		{"internal/frontend/lsp", "internal/frontend/publish"},
	} {
		if importProblem(pair[0], pair[1]) == "" {
			t.Errorf("%s may import %s", pair[0], pair[1])
		}
	}
}
