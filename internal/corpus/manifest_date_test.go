package corpus_test

import (
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
)

func TestChooseDateOfNewGuide(t *testing.T) {
	const head = "\n\n| Phase | Status | Key Deliverables |\n| --- | --- | --- |\n"
	files := map[string]string{
		"ROADMAP.md": "# Roadmap\n\n" +
			"## v0.1" + head + "| 1 | complete | domains/jars/, domains/salt/, languages/ |\n\n" +
			"## v0.2" + head + "| 1 | complete | domains/jars/, languages/ |\n| 2 | pending | Polish |\n\n" +
			"## v0.3" + head + "| 1 | complete | domains/jars/lids.md |\n| 2 | pending | domains/salt/ |\n",
		"domains/jars/first-principles.md": "# Jars\n\n### P1. Jars are Boiled\n\nBoil each jar.\n",
		"domains/salt/first-principles.md": "# Salt\n\n### P1. Salt is Dry\n\nClose the lid.\n",
	}
	want := map[string]corpus.ChosenDate{
		// Only the current milestone counts, even if its phase is complete.
		"languages/go.md":       {Cell: "v0.2 P1", AssumesNew: true},
		"domains/jars/seals.md": {Cell: "v0.2 P1", AssumesNew: true},
		"domains/salt/pans.md":  {Cell: "v0.1"}, // the date of its domain
		// A later phase names the guide itself.
		"domains/jars/lids.md": {Cell: "v0.3 P1"},
	}
	for name := range want {
		files[name] = "# Title\n"
	}
	c, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	dater := corpus.NewDater(c, c)
	for name, date := range want {
		if got := dater.Choose(c.Document(name), true); got != date {
			t.Errorf("the date of %s is %+v, want %+v", name, got, date)
		}
	}

	delete(files, "ROADMAP.md")
	withoutRoadmap, err := corpus.Load(t.Context(), corpustest.FS(files), config.Default())
	if err != nil {
		t.Fatal(err)
	}
	if got := corpus.NewDater(withoutRoadmap, c).Choose(c.Document("languages/go.md"), true); got.Cell != corpus.NoPhase {
		t.Errorf("the guide gets %q, although the base has no current milestone", got.Cell)
	}
}
