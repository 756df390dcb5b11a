package pages_test

import (
	"fmt"
	"strings"
	"testing"

	. "atelier/site/sitetest"
)

func TestSectionPageWithoutTextListsItsEntries(t *testing.T) {
	files := TreeOf(t, Archive("-- README.md --\n# Port\n-- ships.md --\n# Ships\n"+
		"-- ships/tug.md --\n---\ndescription: Small and strong.\n---\n# Tugs\n-- ships/ferry/car.md --\n# Cars\n"+
		"-- docks/README.md --\n# Docks\n\nText.\n-- docks/dry.md --\n# Dry\n"))
	Crawl(t, files, "")
	wantHTML(t, files, "ships.html", `<a href="ships/tug.html">Tugs</a><p>Small and strong.</p>`, "Ferry</a><p>Cars</p>")
	if strings.Contains(ContentOf(t, files, "docks/index.html"), "tiles") {
		t.Error("a section page with text lists its entries")
	}
}

func TestLabelOfASection(t *testing.T) {
	for _, c := range []struct{ folder, title, want string }{
		{"policies", "Overview", "Policies"},
		{"crew-benefits", "Shore leave (crews abroad)", "Crew benefits"},
		{"crew-benefits", "Benefits at sea", "Benefits at sea"},
		{"crew-benefits", "福利", "福利"},
		{"adr", "Decision records", "Decision records"},
	} {
		text := fmt.Sprintf("-- README.md --\n# Port\n-- %[1]s/README.md --\n# %s\n-- %[1]s/a.md --\n# A\n", c.folder, c.title)
		wantHTML(t, TreeOf(t, Archive(text)), c.folder+"/a.html", `<li><a href="index.html">`+c.want+"</a></li><li>A</li>")
	}
}

func TestGenericTitleOfASection(t *testing.T) {
	files := TreeOf(t, Archive("-- README.md --\n# Port\n-- policies/README.md --\n# Overview\n-- policies/a.md --\n# A\n"))
	wantHTML(t, files, "policies/index.html", "<title>Policies")
}

func TestLongIndexGroupsItsPages(t *testing.T) {
	index := "-- README.md --\n# Port\n-- berths.md --\n# Berths\n"
	pages := ""
	for _, side := range []string{"North", "South"} {
		index += "\n## " + side + "\n\n| Berth |\n|---|\n"
		for i := range 16 {
			index += fmt.Sprintf("| [%s %d](berths/%[1]s%[2]d.md) |\n", side, i)
			pages += fmt.Sprintf("-- berths/%s%d.md --\n# %[1]s %[2]d\n", side, i)
		}
	}
	files := TreeOf(t, Archive(index+pages))
	wantHTML(t, files, "berths/South3.html", "<details><summary>North</summary>", "<details open><summary>South</summary>")
	wantHTML(t, files, "berths.html", `placeholder="Filter the tables"`)
}

func TestHeadingThatRepeatsTheLabelIsTheTitle(t *testing.T) {
	files := TreeOf(t, Archive("-- atelier.yaml --\nsite: {nav: [Tying up: a.md]}\n-- a.md --\n## Tying up\n\nText.\n"))
	text := TextOf(Only(t, PageOf(t, files, "a.html"), "article", "", ""))
	if text != "Text." {
		t.Errorf("the text below the title is %q", text)
	}
}
