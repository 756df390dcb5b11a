package scaffold_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
)

// goWithOneModule is a fake go command. It names its own folder as GOROOT, and one module that only Windows needs.
const goWithOneModule = `#!/bin/sh
here=$(dirname "$0")
if [ "$1" = env ]; then echo "$here"; elif [ "$GOOS" = windows ]; then echo "example.org/tea $here/a module"; fi
`

func TestThirdPartyLicenses(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil || runtime.GOOS == "windows" {
		t.Skip("needs bash")
	}
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go":               {Data: []byte(goWithOneModule), Mode: 0o755},
		"LICENSE":          {Data: []byte("the license of Go")},
		"a module/COPYING": {Data: []byte("the license of tea")},
		"a module/NOTICE":  {Data: []byte("the notice of tea")},
	})
	if err != nil {
		t.Fatal(err)
	}
	run := func() (string, error) {
		script := exec.Command("bash", project+".ci/third-party-licenses")
		script.Env = []string{"PATH=" + dir + ":" + os.Getenv("PATH")}
		output, err := script.CombinedOutput()
		return string(output), err
	}
	output, err := run()
	for _, want := range []string{
		"the license of Go", "the license of tea", "the notice of tea",
		"==== geist\n", "==== source-serif\n", "==== mermaid\n", "==== mermaid-libraries\n",
	} {
		if err != nil || strings.Count(output, want) != 1 {
			t.Errorf("got %v, and want %q once in:\n%.500s", err, want, output)
		}
	}

	if err := os.Remove(filepath.Join(dir, "a module/COPYING")); err != nil {
		t.Fatal(err)
	}
	if output, err := run(); err == nil || !strings.Contains(output, "example.org/tea has no license file") {
		t.Errorf("without a license, got %v:\n%.500s", err, output)
	}
}

// TestEachReleaseHasTheLicenses reads both ways to make a release. tools/giteatest looks into a real archive.
func TestEachReleaseHasTheLicenses(t *testing.T) {
	for name, want := range map[string]string{
		".ci/release-files": "\n.ci/third-party-licenses >.release/THIRD-PARTY-LICENSES\n",
		".goreleaser.yaml":  "src: .release/THIRD-PARTY-LICENSES\n",
		"docs/install.md":   " LICENSE -C .release THIRD-PARTY-LICENSES\n",
	} {
		if !strings.Contains(readProjectFile(t, name), want) {
			t.Errorf("%s lacks %q", name, want)
		}
	}
}
