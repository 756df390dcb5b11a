package catalog_test

import (
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/site/catalog"
)

// TestShortTitle checks which documents keep the part of their title after the dash.
func TestShortTitle(t *testing.T) {
	tests := map[string]struct{ text, want string }{
		"examples/retries.md":  {"# Good — Retries", "Good — Retries"},
		"examples/timeouts.md": {"# Good — Timeouts", "Good — Timeouts"},
		"examples/sleep.md":    {"# Bad — Sleep", "Bad"},
		"examples/old/a.md":    {"# Good — Locks", "Good"},

		"setup/README.md": {"# Setup", "Setup"},
		"setup/linux.md":  {"# Setup — Linux", "Setup — Linux"},

		"untitled/Good — Retries.md":  {"Text.", "Good — Retries"},
		"untitled/Good — Timeouts.md": {"Text.", "Good — Timeouts"},
		"untitled/Bad — Sleep.md":     {"Text.", "Bad"},

		"hidden/a.md":        {"# Good — Retries", "Good — Retries"},
		"hidden/unlisted.md": {"---\nunlisted: true\n---\n# Good — Timeouts", "Good — Timeouts"},
		"hidden/b.md":        {"# Bad — Sleep", "Bad"},
		"hidden/draft.md":    {"---\ndraft: true\n---\n# Bad — Spin", ""},

		"README.md":   {"# Acme — Engineering", "Acme"},
		"MANIFEST.md": {"# Acme — Manifest", "Manifest"},

		"domains/jars/first-principles.md": {"# Jars — First Principles\n\n### P1. Jars are Hot", "First Principles"},
		"domains/jars/lids.md":             {"# Jars — Derived Rules", "Jars"},

		"languages/go.md":       {"# Go — Language Application", "Go"},
		"languages/go-types.md": {"# Go — Types", "Go"},
		"languages/README.md":   {"# Go — Overview", "Go — Overview"},
		"languages/index.md":    {"# Go — Contents", "Go — Contents"},
	}
	texts := map[string]string{}
	for name, test := range tests {
		texts[name] = test.text + "\n"
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(texts), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	s := catalog.New(c.Hiding((*corpus.Document).Visibility, nil), catalog.Options{})
	got := map[string]string{}
	for _, d := range s.Corpus.WithUnlisted() {
		got[d.Path] = s.ShortTitle(d)
	}
	for name, test := range tests {
		if got[name] != test.want {
			t.Errorf("%s: got %q, want %q", name, got[name], test.want)
		}
	}
}
