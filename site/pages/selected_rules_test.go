package pages_test

import (
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/feature/review"
	"atelier/site"
	. "atelier/site/sitetest"
)

// TestShortRulesHaveNoPage follows the links to rules of every form. Only a section has a page of its own.
func TestShortRulesHaveNoPage(t *testing.T) {
	fsys := Archive(`-- README.md --
# Bakery

- Wash your hands.
- [ ] Wear a cap.

See OV-1 and OV-2.
-- rules/dough.md --
# Dough

- Knead it well.

- Let it rest.

  An hour is enough.

| Violation | Principle |
|---|---|
| No mitts | OV-2 |
-- rules/ovens.md --
# Ovens

| Id | Rule |
|---|---|
| OV-1 | Preheat it. |
| OV-2 | Wear mitts. |
-- rules/shop.md --
# Shop

**Open at six.** Commuters come early, and they want fresh bread. ` + strings.Repeat("Queues are long then. ", 30) + `
-- rules/flour.md --
# Flour

## Store it dry

Damp flour spoils.
-- records/rye.md --
# Use rye

It keeps longer than wheat.
`)
	cfg := config.Default()
	cfg.Collections = []string{"**/*.md"}
	for each, files := range map[string][]string{
		"item": {"README.md", "rules/dough.md"}, "row": {"rules/ovens.md"}, "paragraph": {"rules/shop.md"},
		"h2": {"rules/flour.md"}, "file": {"records/*.md"},
	} {
		cfg.Principles = append(cfg.Principles, config.Selector{Files: files, Each: each})
	}
	c, err := corpus.Load(t.Context(), fsys, cfg)
	if err != nil {
		t.Fatal(err)
	}
	files := BuildCorpus(t, c, fsys, site.Options{})
	Crawl(t, files, "")
	wantHTML(t, files, "review/checklists.md", "../rules/ovens.md", "../r/flour/store-it-dry.md", "../rules/dough.html#v-")
	for _, f := range files {
		isRulePage := strings.HasPrefix(f.Path, "r/") && !strings.HasSuffix(f.Path, "/index.html")
		if isRulePage && !strings.HasPrefix(f.Path, "r/flour/store-it-dry.") {
			t.Errorf("the site has %s", f.Path)
		}
	}
	want := map[string]string{
		"Wash your hands": "index.html#A-rule-wash-your-hands", "Wear a cap": "index.html#A-rule-wear-a-cap",
		"Knead it well": "rules/dough.html#A-rule-knead-it-well", "Let it rest": "rules/dough.html#A-rule-let-it-rest",
		"Preheat it": "rules/ovens.html#A-rule-ov-1", "Wear mitts": "rules/ovens.html#A-rule-ov-2",
		"Open at six": "rules/shop.html#A-rule-open-at-six", "Store it dry": "r/flour/store-it-dry.html",
		"Use rye": "records/rye.html",
	}
	link := review.SiteLinks(c, "https://example.org/")
	for _, p := range review.NewRuleSet(c).All().Principles() {
		if got := link(p.Principle); got != "https://example.org/"+want[p.Title] {
			t.Errorf("%q is at %s", p.Title, got)
		}
		wantHTML(t, files, "review/checklists.html", `href="../`+want[p.Title]+`"`)
		delete(want, p.Title)
	}
	if len(want) > 0 {
		t.Errorf("these rules aren't selected: %v", want)
	}
	wantHTML(t, files, "index.html", `href="rules/ovens.html#A-rule-ov-2" data-id=`)
}
