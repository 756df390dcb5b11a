package pages_test

import (
	"testing"

	. "atelier/site/sitetest"
)

// TestHomePageLeadsToAllDocuments checks the menu with and without a core document.
func TestHomePageLeadsToAllDocuments(t *testing.T) {
	const ferry = "-- domains/ferry/first-principles.md --\n# Ferry\n\n### P1. Lock\nThis derives from `C1 Correctness`.\n" +
		"-- README.md --\n# Harbor\n\nRules.\n"
	wantHTML(t, Build(t, Archive(ferry)), "index.html", `href="readme.html"`)

	files := Build(t, Archive(ferry+"-- core/first-principles.md --\n# Core\n\n### C1. Correctness\nBe right.\n"))
	wantHTML(t, files, "index.html", `href="core/first-principles.html"`)
	wantHTML(t, files, "index.html", `href="readme.html"`)
}
