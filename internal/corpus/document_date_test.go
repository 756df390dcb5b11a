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
			"## v0.3" + head + "| 1 | pending | domains/ovens/racks.md, domains/trays/, domains/salt/{grains, jars, mills, rocks}.md |\n\n" +
			"## v0.2" + head + "| 2 | complete | domains/trays/first-principles.md |\n\n" +
			"## v0.1" + head + "| 4 | complete | domains/ovens/ |\n"),
		"MANIFEST.md": []byte("# Manifest\n\n| Document | Since |\n| --- | --- |\n" +
			"| `domains/trays/tins.md` | v0.2 P5 |\n| `domains/trays/molds.md` | – |\n" +
			"| `domains/trays/lids.md` | v0.2 |\n| `domains/salt/jars.md` | v0.3 |\n" +
			"| `domains/salt/mills.md` | v0.2 |\n| `domains/salt/rocks.md` | v0.3 |\n| `domains/salt/pans.md` | v0.2 |\n\n" +
			"| Domain | Guides | Since |\n| --- | --- | --- |\n| `domains/salt/` | grains, pans, bags | v0.1 |\n\n" +
			"| Written in | Document |\n| --- | --- |\n| v0.2 P7 | `domains/salt/rocks.md` |\n"),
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
		"domains/trays/lids.md":             "v0.2 P2", // the domain supplies the phase
		"domains/salt/jars.md":              "v0.3 P1", // the roadmap supplies it
		"domains/salt/mills.md":             "v0.2",    // the phase only revises it
		"domains/salt/rocks.md":             "v0.2 P7", // recorded
		"domains/salt/pans.md":              "v0.2",    // its own row outranks the shared one
		"domains/salt/bags.md":              "v0.1",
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
