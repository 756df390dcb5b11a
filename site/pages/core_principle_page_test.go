package pages_test

import (
	"testing"

	. "atelier/site/sitetest"
)

func TestQuestionKeepsItsAddress(t *testing.T) {
	const core = "-- domains/core/first-principles.md --\n# Core\n\n### C1. Correctness\nBe right.\n\n*Test:* "
	for question, want := range map[string]string{
		"does <kim@a.org> know?": "Does kim@a.org know?",
		"<kim@a.org> knows?":     "kim@a.org knows?",
	} {
		wantHTML(t, Build(t, Archive(core+question+"\n")), "domains/core/c1.html", ">"+want+"<")
	}
}

func TestLabelInsideAParagraphMakesNoQuestion(t *testing.T) {
	const core = "-- domains/core/first-principles.md --\n# Core\n\n### C1. Correctness\nBe right.\n\n"
	const paragraph = "Remember the Smoke Test: it runs first."
	wantHTML(t, Build(t, Archive(core+paragraph+"\n")), "domains/core/c1.html", "<p>"+paragraph+"</p>")
}
