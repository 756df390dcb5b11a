package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"

	"atelier/internal/corpus/corpustest"
)

// outputDir is the folder of the project that builds write to.
const outputDir = "public"

// hugoSite makes Hugo resolve links, color code, and give each page a table of contents.
var hugoSite = map[string]string{
	"hugo.toml": `baseURL = "https://example.org/"
disableKinds = ["taxonomy", "term", "rss"]
markup.highlight.noClasses = false
markup.goldmark.renderHooks.link.useEmbedded = "always"
`,
	"layouts/single.html": `<!doctype html><title>{{.Path}}</title>{{.TableOfContents}}<main>{{.Content}}</main>`,
	"layouts/list.html": `<!doctype html><title>{{.Path}}</title>` +
		`{{range .Pages}}<a href="{{.RelPermalink}}">{{.Path}}</a>{{end}}`,
}

// An input is a set of documents to measure.
type input struct {
	docs        map[string][]byte // by path
	kind        string            // a plural noun for the documents
	links       int               // the number of Markdown links, including broken ones
	brokenLinks int
}

// String describes the input, as in "997 documents (5.6 MB, 8358 links)".
func (in input) String() string {
	links := fmt.Sprintf("%d links", in.links)
	if in.brokenLinks > 0 {
		links += fmt.Sprintf(", %d of them broken", in.brokenLinks)
	}
	return fmt.Sprintf("%d %s (%.1f MB, %s)", len(in.docs), in.kind, float64(corpustest.Bytes(in.docs))/1e6, links)
}

// principlesInput returns a correct corpus with domains, and with about the given number of documents.
func principlesInput(documents int) input {
	docs := corpustest.Generate(documents)
	links := addLinks(docs)
	return input{docs: docs, kind: "documents", links: links}
}

// lostPrefix starts the name of each missing file that the plain input links to.
const lostPrefix = "lost-guide-"

// plainSection is a section of a plain document. Its arguments are its number, the number of the document,
// and the target of its link.
const plainSection = `
## Step %[1]d

Before you start step %[1]d of guide %[2]d, make sure that the previous step has finished. The command reads the
settings of the current user, connects to the server, and prints **one line** for each item that it finds. If
the server doesn't respond, the command tries again twice, and then stops with an error.

To change the number of attempts, see [the related guide](%[3]s).

- Use a short name for each item, because the list cuts off names with more than 40 characters.
- Keep the log of a failed run. It has the time of each request and the status of its response.

| Setting | Default | Meaning |
| --- | --- | --- |
| Attempts | 3 | The number of requests before the command stops |
| Timeout | %[1]d s | The time that the command waits for one response |
`

// plainInput returns more than 10 MiB of documents without principles, like the manual of a large product.
// Each document has one link to a missing file, because tools do extra work for such a link.
func plainInput() input {
	const (
		documents = 1500
		perFolder = 50
		sections  = 10
	)
	pathOf := func(n int) string { return fmt.Sprintf("part-%d/guide-%d.md", n/perFolder, n) }
	docs := map[string][]byte{}
	for n := range documents {
		text := fmt.Appendf(nil, "# Guide %d\n", n)
		for step := 1; step <= sections; step++ {
			target := fmt.Sprintf("../%s#step-%d", pathOf((n+step*perFolder/2)%documents), step)
			if step == sections {
				target = fmt.Sprintf("%s%d.md", lostPrefix, n)
			}
			text = fmt.Appendf(text, plainSection, step, n, target)
		}
		docs[pathOf(n)] = text
	}
	return input{docs: docs, kind: "plain documents", links: documents * sections, brokenLinks: documents}
}

// linkRewrites turn the generator's paths in code spans, which only atelier reads, into Markdown links.
var linkRewrites = map[*regexp.Regexp]string{
	regexp.MustCompile("see `domains/([^`]+)`"):       "see [the details](../$1#what-violates-the-topic)",
	regexp.MustCompile("read from `domains/([^`]+)`"): "read from [the overview](../$1#1-the-principles)",
}

// addLinks applies linkRewrites to docs, and returns the number of links.
func addLinks(docs map[string][]byte) (links int) {
	for name := range docs {
		for path, link := range linkRewrites {
			docs[name] = path.ReplaceAll(docs[name], []byte(link))
		}
		links += bytes.Count(docs[name], []byte("]("))
	}
	return links
}

func writeProject(dir string, docs map[string][]byte) error {
	return errors.Join(
		os.CopyFS(dir, corpustest.FS(hugoSite)),
		os.CopyFS(filepath.Join(dir, "content"), corpustest.FS(docs)),
	)
}

// verifyCheckers returns an error unless each command reports a missing file and a missing anchor.
// A checker that skips one of them would have less work.
func verifyCheckers(dir string, commands [][]string) error {
	path := filepath.Join(dir, "content", "domains", "d000", "broken.md")
	const text = "# Broken\n\n[One](lost-file.md)\n\n[Two](topic-0.md#lost-anchor)\n"
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		return err
	}
	for _, args := range commands {
		command := exec.Command(args[0], args[1:]...)
		command.Dir = dir
		out, err := command.CombinedOutput()
		if err == nil || !bytes.Contains(out, []byte("lost-file")) || !bytes.Contains(out, []byte("lost-anchor")) {
			return fmt.Errorf("%s doesn't report both broken links:\n%.2000s", command, out)
		}
	}
	return os.Remove(path)
}

// removeOutput deletes the output of a build, if there is any, and returns its size in bytes.
func removeOutput(dir string) (size int64, err error) {
	output := filepath.Join(dir, outputDir)
	err = filepath.Walk(output, func(_ string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().IsRegular() {
			size += info.Size()
		}
		return err
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, err
	}
	return size, os.RemoveAll(output)
}
