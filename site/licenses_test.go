package site_test

import (
	"strings"
	"testing"

	. "atelier/site/sitetest"
)

func TestMermaidComesWithItsLicenses(t *testing.T) {
	const licenses = "assets/mermaid-libraries-license.txt"
	// The author's file has the same path, so it must get another URL.
	const tides = "-- " + licenses + " --\nMine.\n-- tides.md --\n# Tides\n\n[A file](" + licenses + ")\n"
	if Has(Build(t, Archive(tides)), licenses) {
		t.Errorf("a site without diagrams has %s", licenses)
	}
	files := Build(t, Archive(tides+"\n```mermaid\nflowchart LR\nEbb --> Flood\n```\n"))
	for library, holder := range map[string]string{"d3": "Mike Bostock", "KaTeX": "Khan Academy"} {
		if !strings.Contains(ContentOf(t, files, licenses), holder) {
			t.Errorf("the site lacks the copyright notice of %s", library)
		}
	}
}
