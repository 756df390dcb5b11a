package corpus_test

import (
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestDateOf(t *testing.T) {
	const head = "\n\n| Phase | Status | Key Deliverables |\n| --- | --- | --- |\n"
	files := map[string][]byte{
		// The newest milestone comes first, so the order of the rows says nothing.
		"ROADMAP.md": []byte("# Roadmap\n\n" +
			"## v0.3" + head + "| 1 | pending | domains/ovens/racks.md, domains/trays/, domains/salt/grains.md |\n\n" +
			"## v0.2" + head + "| 2 | complete | domains/trays/first-principles.md |\n\n" +
			"## v0.1" + head + "| 4 | complete | domains/ovens/ |\n"),
		"MANIFEST.md": []byte("# Manifest\n\n| Document | Since |\n| --- | --- |\n" +
			"| `domains/trays/tins.md` | v0.2 P5 |\n| `domains/trays/molds.md` | – |\n"),
	}
	want := map[string]string{
		"domains/ovens/first-principles.md": "v0.1",
		"domains/ovens/doors.md":            "v0.1",
		"domains/ovens/racks.md":            "v0.3 P1",
		"domains/salt/first-principles.md":  "v0.1",
		"domains/salt/grains.md":            "v0.3 P1",
		"domains/trays/first-principles.md": "v0.2 P2",
		"domains/trays/liners.md":           "v0.2 P2",
		"domains/trays/tins.md":             "v0.2 P5",
		"domains/trays/molds.md":            "no milestone",
	}
	for name := range want {
		files[name] = []byte("# Title\n")
		if config.DomainOf(name) != "" {
			files[name] = []byte("# Title\n\n### P1. Heat is Even\n\nTurn each tray once.\n")
		}
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range want {
		if got := c.DateOf(name).Text; got != text {
			t.Errorf("the date of %s is %q, want %q", name, got, text)
		}
	}
}
