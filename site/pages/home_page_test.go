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

func TestHomePageShowsTheFirstClauseOfAnAntiPattern(t *testing.T) {
	const corpus = "-- domains/ferry/first-principles.md --\n# Ferry\n\n### P1. Lock\nThis derives from C1.\n" +
		"-- domains/ferry/ramps.md --\n# Ramps\n\n## Bolts (P1)\n\nUse two.\n" +
		"-- review/anti-patterns.md --\n# Anti-patterns\n\n| Anti-pattern | Breaches | Summary |\n|-|-|-|\n" +
		"| `ferry-open-ramp` | ferry P1 | "
	for summary, want := range map[string]string{
		"An open ramp. Cars roll off.":          "An open ramp",
		"An open ramp; cars roll off":           "An open ramp",
		"Sold at <https://a.org/x;y>. It rusts": "Sold at https://a.org/x;y",
		"Sold at https://a.org without a bolt":  "Sold at https://a.org without a bolt",
		"Prints `Done. Bye` too early":          "Prints Done. Bye too early",
		"Skips `go test ./...`":                 "Skips go test ./...",
		"An open ramp. `lock` closes it.":       "An open ramp",
		"Runs `open; sail` at once":             "Runs open; sail at once",
		"Calls `os.Exit`.":                      "Calls os.Exit",
		"":                                      "Open ramp", // only the name
	} {
		wantHTML(t, Build(t, Archive(corpus+summary+" |\n")), "index.html", ">"+want+"<")
	}
}
