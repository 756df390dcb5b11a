package cli

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"atelier/internal/frontend/publish"
	"atelier/internal/workspace"
)

// secretFiles are files that no site may show, relative to the corpus, each with what
// keeps it from the site.
var secretFiles = map[string]string{
	".git/secret.txt":             "hidden",
	".env":                        "hidden",
	".ssh/key.txt":                "hidden",
	"domains/a/.note.md":          "hidden",
	"_drafts/draft.txt":           "a skipped folder",
	"_drafts/draft.md":            "a skipped folder",
	"domains/a/_drafts/deep.json": "a skipped folder",
	"node_modules/p/readme.txt":   "a skipped folder",
	"vendor/p/readme.txt":         "a skipped folder",
	"ignored/private.txt":         "ignored by atelier.yaml",
	"domains/a/ignored.md":        "ignored by atelier.yaml",
	"secrets.txt":                 "ignored by git",
	"private/key.json":            "ignored by git",
	"domains/a/local.md":          "ignored by git",
	"page.html":                   "a type that runs scripts",
	"code.js":                     "a type that runs scripts",
	"drawing.svg":                 "a drawing that runs scripts",
	"../outside/secret.txt":       "outside of the corpus",
	"../outside/secret.md":        "outside of the corpus",
}

// secretCorpus returns a folder with secret files, and a document that refers to each of
// them in every way that there is.
func secretCorpus(t *testing.T, configuration string) (dir string, secrets map[string]string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "corpus")
	write := func(name, text string) {
		full := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(full), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(full, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	link := func(target, name string) {
		if err := os.Symlink(filepath.FromSlash(target), filepath.Join(dir, filepath.FromSlash(name))); err != nil {
			t.Skipf("no symbolic links here: %v", err)
		}
	}
	write("atelier.yaml", configuration)
	write(".gitignore", "/secrets.txt\n/private/\nlocal.md\n")
	write("domains/a/first-principles.md", "# A — First Principles\n\n### P1. Waits are Bounded\n\nEvery wait ends.\n")
	write("domains/a/public.txt", "shown to everybody")
	if output, err := exec.Command("git", "-C", dir, "init", "-q").CombinedOutput(); err != nil {
		t.Skipf("git: %v %s", err, output)
	}
	secrets = map[string]string{}
	var text strings.Builder
	for i, name := range slices.Sorted(maps.Keys(secretFiles)) {
		secret := fmt.Sprintf("sesame%dopen", i)
		secrets[secret] = name
		content := "# Secret\n\n" + secret + "\n"
		if path.Ext(name) == ".svg" {
			content = `<svg xmlns="http://www.w3.org/2000/svg"><text>` + secret + `</text><script>alert(1)</script></svg>`
		}
		write(name, content)
		paths := []string{"../../../" + name, "/" + name}
		for _, ending := range []string{"txt", "md", "png", "svg", "json"} {
			own, chain := fmt.Sprintf("link%d.%s", i, ending), fmt.Sprintf("chain%d.%s", i, ending)
			link("../../../"+name, "domains/a/"+own)
			link(own, "domains/a/"+chain)
			paths = append(paths, own, chain)
		}
		absolute := fmt.Sprintf("absolute%d.txt", i)
		link(filepath.Join(dir, name), "domains/a/"+absolute)
		folder := fmt.Sprintf("folder%d", i)
		link(path.Join("../../..", path.Dir(name)), "domains/a/"+folder)
		link(folder, "domains/a/chain-"+folder)
		paths = append(paths, absolute, folder+"/"+path.Base(name), "chain-"+folder+"/"+path.Base(name), folder, "../../../"+strings.ToUpper(name))
		for n, p := range paths {
			fmt.Fprintf(&text, "[a](%s) ![b](%s) [c][l%d-%d] [![d](%s)](%s) `domains/a/%s` `%s` <img src=\"%s\">\n\n[l%d-%d]: <%s>\n\n", p, p, i, n, p, p, p, p, p, i, n, p)
		}
	}
	write("domains/a/topic.md", "---\naliases: [secrets.txt, .env]\ndescription: ../../.env\n---\n# Topic\n\n[public](public.txt)\n\n"+text.String())
	return dir, secrets
}

// TestSecrets checks that neither the site nor the preview leaks a file that is hidden,
// ignored, or outside the corpus. Documents, symbolic links, and the configuration all refer to
// such files.
func TestSecrets(t *testing.T) {
	for name, configuration := range map[string]string{
		"usual":       "exclude: ['ignored/**', '**/ignored.md']\n",
		"all files":   "collections: ['**/*']\nexclude: ['ignored/**', '**/ignored.md']\n",
		"other roles": "collections: ['**/*.md']\nexclude: ['ignored/**', '**/ignored.md']\nphase: secrets.txt\nmanifest: domains/a/link3.md\n",
	} {
		t.Run(name, func(t *testing.T) {
			dir, secrets := secretCorpus(t, configuration)
			find := func(where string, content []byte) {
				for secret, name := range secrets {
					if bytes.Contains(content, []byte(secret)) {
						t.Errorf("%s contains %s, which is %s", where, name, secretFiles[name])
					}
				}
			}
			output := filepath.Join(t.TempDir(), "site")
			var said bytes.Buffer
			env := &environment{args: []string{"build", "-C", dir, "-o", output}, stdin: strings.NewReader(""), stdout: &said, stderr: &said, getenv: func(string) string { return "" }}
			if code := run(t.Context(), env); code != exitOK {
				t.Fatalf("exit code %d: %s", code, said.Bytes())
			}
			find("the output of build", said.Bytes())
			public := false
			err := filepath.WalkDir(output, func(name string, entry fs.DirEntry, err error) error {
				if err != nil || entry.IsDir() {
					return err
				}
				content, err := os.ReadFile(name)
				find(name, content)
				public = public || bytes.Equal(content, []byte("shown to everybody"))
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
			if !public {
				t.Error("the site has no copy of the public file")
			}
			said.Reset()
			env.args = []string{"check", "-C", dir, "--fail-on", "never"}
			if code := run(t.Context(), env); code != exitOK {
				t.Errorf("exit code %d: %s", code, said.Bytes())
			}
			findSecretsInPreview(t, dir, find)
		})
	}
}

func findSecretsInPreview(t *testing.T, dir string, find func(where string, content []byte)) {
	p := newPreview(t, dir)
	s, err := p.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range s.(pathLister).Paths() {
		file, copied, err := s.Open(name)
		if copied && err == nil {
			content, err := io.ReadAll(file)
			_ = file.Close()
			find("the preview of "+name, content)
			if err != nil {
				t.Error(err)
			}
			continue
		}
		content, ok, renderErr := s.Render(name)
		if err != nil || renderErr != nil || !ok {
			t.Errorf("the preview does not give %s: %v %v", name, err, renderErr)
		}
		find("the preview of "+name, content)
	}
}

// TestPreviewOfPipe checks that a pipe in the place of the configuration does not stop
// the preview: it shows an error, and the corpus again when the pipe is removed.
func TestPreviewOfPipe(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "MANIFEST.md"), []byte("# Manifest\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	pipe := filepath.Join(dir, "atelier.yaml")
	if err := exec.Command("mkfifo", pipe).Run(); err != nil {
		t.Skipf("no pipes here: %v", err)
	}
	p := newPreview(t, dir)
	if _, err := p.Load(t.Context()); err == nil || !strings.Contains(err.Error(), "it is not a regular file") {
		t.Errorf("got %v", err)
	}
	if err := os.Remove(pipe); err != nil {
		t.Fatal(err)
	}
	if _, err := p.Load(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestPreviewOfIgnored checks that the preview follows .gitignore.
func TestPreviewOfIgnored(t *testing.T) {
	dir, _ := secretCorpus(t, "exclude: ['ignored/**', '**/ignored.md']\n")
	p := newPreview(t, dir)
	shows := func() bool {
		s, err := p.Load(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := p.Check(t.Context(), s); err != nil {
			t.Fatal(err)
		}
		return slices.Contains(s.(pathLister).Paths(), "domains/a/public.txt")
	}
	if !shows() {
		t.Error("the preview lacks a public file")
	}
	if err := os.WriteFile(filepath.Join(dir, ".gitignore"), []byte("public.txt\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if shows() {
		t.Error("the preview shows a file that git ignores")
	}
}

type pathLister interface{ Paths() []string }

func newPreview(t *testing.T, dir string) *publish.Preview {
	w, err := workspace.Open(workspace.Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.Close)
	return publish.NewPreview(w, t.Logf)
}
