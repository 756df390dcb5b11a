package corpus_test

import (
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

// loadNamed loads some domains with two principles each, and other files. Write ´ for a backtick.
func loadNamed(t *testing.T, others map[string]string) *corpus.Corpus {
	t.Helper()
	domain := func(title, first string) string {
		return "# " + title + " — First Principles\n\n### P1. " + first + "\n\nText.\n\n### P2. Other Rule\n\nText.\n"
	}
	files := map[string]string{
		"domains/core/first-principles.md":    "# Core\n\n### C1. Correctness\n\nText.\n\n### C2. Storage\n\nText.\n",
		"domains/faults/first-principles.md":  domain("Fault Handling", "Faults are Storage, Not Noise"),
		"domains/storage/first-principles.md": domain("Storage", "Writes Last"),
		"domains/cold/first-principles.md":    domain("Storage + Tape Archives", "Tapes are Read Back"),
		"domains/left/first-principles.md":    domain("Twin", "Left Rule"),
		"domains/right/first-principles.md":   domain("Twin", "Right Rule"),
		"domains/stolen/first-principles.md":  domain("Faults", "Stolen Rule"),
	}
	for name, text := range others {
		files[name] = strings.ReplaceAll(text, "´", "`")
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestDomainCalled(t *testing.T) {
	c := loadNamed(t, nil)
	for text, want := range map[string]string{
		"faults":                  "faults",
		"Faults":                  "faults",
		"domains/faults":          "faults",
		"./domains/Faults/":       "faults",
		"fault handling":          "faults",
		"Storage + Tape Archives": "cold",
		"Twin":                    "",
		"Fault":                   "",
		"core":                    "",
		"":                        "",
	} {
		got := ""
		if d := c.DomainCalled(text); d != nil {
			got = d.Name
		}
		if got != want {
			t.Errorf("%q names %q, want %q", text, got, want)
		}
	}
}
