package cli

import (
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestFrontEndsAgree compares the findings of check, build, and serve, while the server keeps running.
func TestFrontEndsAgree(t *testing.T) {
	dir := t.TempDir()
	const text = "# Guide\n\nSee [this](gone.md).\n\nSee [that](#nowhere).\n"
	put(t, filepath.Join(dir, "guide.md"), text)
	// These pages come first with the same mistake, which must not take it away from the guide.
	put(t, filepath.Join(dir, "about.md"), "# About\n\nSee [this](gone.md).\n")
	put(t, filepath.Join(dir, "MANIFEST.md"), "# Manifest\n\n| Path |\n|---|\n| gone.md |\n")
	server := serveCorpus(t, dir)
	concise := regexp.MustCompile(`(?m)^guide.md:(\d+):\d+: \w+\[(\S+)\] (.*)$`)
	onPage := regexp.MustCompile(`<li><code>(\d+) (\S+)</code><span>(.*?)</span>`)
	extract := func(pattern *regexp.Regexp, text string) (found []string) {
		for _, match := range pattern.FindAllStringSubmatch(text, -1) {
			found = append(found, strings.Join(match[1:], " "))
		}
		slices.Sort(found)
		return found
	}
	for _, step := range []struct {
		name     string
		change   func()
		findings int
	}{
		{"no baseline", func() {}, 2},
		{"a baseline", func() { atelier(dir, "baseline write") }, 0},
		{"a new mistake", func() { server.save("guide.md", text+"\nSee [more](lost.md).\n") }, 1},
		{"an emptied baseline", func() { server.save(".atelier-baseline.json", `{"schema": 1, "findings": []}`) }, 3},
	} {
		step.change()
		_, printed := atelier(dir, "check guide.md --format concise")
		want := extract(concise, printed)
		if len(want) != step.findings {
			t.Fatalf("%s: check prints %s", step.name, printed)
		}
		atelier(dir, "build --findings")
		built, _ := os.ReadFile(filepath.Join(dir, "_site/guide.html"))
		if got := extract(onPage, html.UnescapeString(string(built))); !slices.Equal(got, want) {
			t.Errorf("%s: build has %q, want %q", step.name, got, want)
		}
		for deadline := time.Now().Add(20 * time.Second); ; time.Sleep(20 * time.Millisecond) {
			_, page := server.get("guide.html")
			got := extract(onPage, html.UnescapeString(page))
			if slices.Equal(got, want) {
				break
			}
			if time.Now().After(deadline) {
				t.Fatalf("%s: serve has %q, want %q", step.name, got, want)
			}
		}
	}
}
