package rules_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/workspace"
)

// edit replaces a text that occurs once in a file of the base corpus.
type edit struct{ file, before, after string }

const (
	olderDoc   = "domains/older/patterns.md"
	sampleDoc  = "domains/sample/topic.md"
	decisions  = "review/decisions.md"
	topOf      = "# Decisions\n"
	endOfOlder = "by its owner (P2).\n"
	endOfTopic = "Pattern 1 says.\n"
	lastRow    = "| `review/decisions.md` | Decisions | v0.2 P1 | complete |\n"
	ackTable   = lastRow + "\n| From | To | Decision | Why |\n|------|----|----------|-----|\n"
)

var backward = edit{olderDoc, endOfOlder, "by its owner (P2), see `domains/sample/topic`.\n"}

func acknowledges(from, to string) edit {
	return edit{"MANIFEST.md", lastRow, fmt.Sprintf("%s| `%s` | `%s` | D-001 | It explains the wait |\n", ackTable, from, to)}
}

// edited returns the base corpus with changes; an edit to nothing removes the file.
func edited(t *testing.T, edits ...edit) *corpus.Corpus {
	t.Helper()
	tree := checktest.Base()
	for _, e := range edits {
		switch text := string(tree[e.file]); {
		case e.before == "":
			delete(tree, e.file)
		case strings.Count(text, e.before) != 1:
			t.Fatalf("%q does not stand once in %s", e.before, e.file)
		default:
			tree[e.file] = []byte(strings.Replace(text, e.before, e.after, 1))
		}
	}
	return checktest.Load(t, tree, workspace.CheckRules())
}

// linkRules returns the rules under test, with others that stand for rules which
// break or need facts.
func linkRules(t *testing.T, others ...*check.Rule) []*check.Rule {
	t.Helper()
	selected, err := check.Select(workspace.CheckRules(), []string{"link"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return append(checktest.QuietOnBase(t, selected), others...)
}

// TestLinkRelatedLocations checks what a finding shows beside its message: the other
// ends, the way out, and the text that tells it from others.
func TestLinkRelatedLocations(t *testing.T) {
	for _, test := range []struct {
		rule, name string
		edits      []edit
		want       []string // hint, target, related places
	}{
		{"link/back-link", "both rows and the ways out", []edit{backward}, []string{
			"link from the newer document instead. To correct a date, set the document's “Since” in the manifest. To allow a link, add this table to MANIFEST.md, with your reason",
			"domains/sample/topic.md",
			"MANIFEST.md:7:4 the row that dates this document",
			"MANIFEST.md:9:4 the row that dates the newer document",
		}},
		{"link/back-link", "the row that acknowledges another link", []edit{backward, acknowledges("domains/older/patterns.md", "domains/sample/first-principles.md")}, []string{
			"link from the newer document instead. To correct a date, set the document's “Since” in the manifest. To allow a link, add this table to MANIFEST.md, with your reason",
			"domains/sample/topic.md",
			"MANIFEST.md:7:4 the row that dates this document",
			"MANIFEST.md:9:4 the row that dates the newer document",
			"MANIFEST.md:17:3 this row acknowledges a link to “domains/sample/first-principles.md”",
		}},
		{"link/back-link", "core", []edit{{"domains/core/first-principles.md", "It does what it says.", "See older P1."}}, []string{
			"link from the other document to the core document instead", "domains/older/first-principles.md",
		}},
		{"link/back-link", "the other way", []edit{{file: "MANIFEST.md"}, backward}, []string{
			"remove the links in one direction. To say which domain is newer, set the document's “Since” in the manifest. To allow a link, add this table to MANIFEST.md, with your reason",
			"domains/sample", "domains/sample/first-principles.md:7:47 the first link from “domains/sample”",
		}},
		{"link/dangling", "the most similar document", []edit{{decisions, topOf, topOf + "\nSee `domains/sample/topik`.\n"}}, []string{
			"correct the path, remove the link, or list the document in the manifest as planned", "domains/sample/topik",
			"domains/sample/topic.md:1:3 the closest match",
		}},
		{"link/dangling", "an address in brackets", []edit{{decisions, topOf, topOf + "\nSee [a]((https://h/x)).\n"}}, []string{
			"remove “(” before “https://”, because it turns the URL into a path", "(https://h/x)",
		}},
		{"link/dangling", "an address behind a character that nobody sees", []edit{{decisions, topOf, topOf + "\nSee [a](\u200bhttps://h/x).\n"}}, []string{
			"remove the invisible character U+200B", "\u200bhttps://h/x",
		}},
		{"link/dangling", "the row that plans it", []edit{{decisions, topOf, topOf + "\nSee `domains/newer/topic`.\n"}}, []string{
			"write the document, or remove the link until it exists", "domains/newer/topic",
			"MANIFEST.md:11:4 the row that dates it",
		}},
		{"link/missing-anchor", "the nearest anchor", []edit{{decisions, topOf, topOf + "\nSee [a](../domains/older/patterns.md#what-violate-the-patterns).\n"}}, []string{
			"link to an existing heading", "domains/older/patterns.md#what-violate-the-patterns",
			"domains/older/patterns.md:10:4 the closest match",
		}},
		{"link/missing-anchor", "the pattern with that number", []edit{{decisions, topOf, topOf + "\nSee `domains/older/patterns` Pattern 1 (Something Else).\n"}}, []string{
			"use the title from the heading, or leave the title out", "domains/older/patterns Pattern 1 (Something Else)",
			"domains/older/patterns.md:6:15 the pattern with that number",
		}},
		{"link/missing-anchor", "the domain's principles", []edit{{decisions, topOf, topOf + "\nSee `domains/older/P9 Things`.\n"}}, []string{
			"correct the path or the number", "domains/older/P9",
			"domains/older/first-principles.md:1:3 the domain's principles",
		}},
		{"link/wrong-case", "the document", []edit{{decisions, topOf, topOf + "\nSee `domains/sample/Topic`.\n"}}, []string{
			"match the file's capitalization, or the link will break on GitHub and Linux", "domains/sample/Topic",
			"domains/sample/topic.md:1:3 the file",
		}},
		{"link/wrong-case", "the heading", []edit{{decisions, topOf, topOf + "\nSee [a](../domains/older/patterns.md#What-violates-the-patterns).\n"}}, []string{
			"match the anchor's capitalization, because anchors are case-sensitive", "../domains/older/patterns.md#What-violates-the-patterns",
			"domains/older/patterns.md:10:4 the heading",
		}},
		{"link/unused-acknowledgement", "the document", []edit{acknowledges(olderDoc, sampleDoc)}, []string{
			"remove the row, or restore the link", "domains/older/patterns.md domains/sample/topic.md",
			"domains/older/patterns.md:1:3 the document without the link",
		}},
		{"link/unused-acknowledgement", "the list and the link", []edit{
			{"domains/older/first-principles.md", "Every wait ends. ", "Every wait ends, see sample/topic. "},
			acknowledges("domains/older/first-principles.md", sampleDoc),
		}, []string{
			"add “domains/older/first-principles.md” to the relationship list, with the principles that it uses", "domains/older/first-principles.md domains/sample/topic.md",
			"domains/sample/first-principles.md:38:4 the last entry of the list",
			"domains/older/first-principles.md:6:22 the acknowledged link",
		}},
		{"link/malformed", "a space in a definition", []edit{{decisions, topOf, topOf + "\nSee [a][1] and [b][2].\n\n[1]: https://h/a b\n[2]: https://h/x\n"}}, []string{
			"replace the space with %20, or put the destination in angle brackets", "1",
		}},
		{"link/malformed", "a definition in a paragraph", []edit{{decisions, topOf, topOf + "\nSee [a][it].\n[it]: https://h/x\n"}}, []string{
			"add a blank line before it", "it",
		}},
		{"link/malformed", "the nearest definition", []edit{{decisions, topOf, topOf + "\nSee [a][specifcation].\n\n[specification]: https://h/x\n"}}, []string{
			"add a definition such as “[label]: https://example.org”; if this isn't a link, escape the bracket as “\\[”", "specifcation",
			"review/decisions.md:5:1 the closest match",
		}},
	} {
		t.Run(test.rule+" "+test.name, func(t *testing.T) {
			for _, d := range checktest.Run(edited(t, test.edits...), linkRules(t), check.Options{}).Diagnostics {
				if d.Rule != test.rule {
					t.Errorf("unexpected: %s", checktest.Concise(d))
					continue
				}
				got := []string{d.Hint, d.Target}
				for _, r := range d.Related {
					at := r.File.Position(r.Span.Start)
					got = append(got, fmt.Sprintf("%s:%d:%d %s", r.File.Path, at.Line, at.Column, r.Message))
				}
				if diff := cmp.Diff(test.want, got); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
			}
		})
	}
}

// TestManifestRowsAreNoReferences leaves what the manifest lists to the rules
// about the manifest.
func TestManifestRowsAreNoReferences(t *testing.T) {
	row := "| `domains/sample/lost.md` | Lost | v0.2 P1 | complete |\n| `domains/sample/Topic.md` | Topic | v0.2 P1 | complete |\n"
	for _, d := range checktest.Run(edited(t, edit{"MANIFEST.md", lastRow, lastRow + row}), linkRules(t), check.Options{}).Diagnostics {
		t.Errorf("unexpected: %s", checktest.Concise(d))
	}
}

// TestGeneratedText leaves the text in a generated block alone, and does not count it as a link
// either.
func TestGeneratedText(t *testing.T) {
	begin, end := "\n<!-- atelier:begin block -->\n\n", "\n<!-- atelier:end -->\n"
	selected, err := check.Select(checktest.QuietOnBase(t, workspace.CheckRules()), []string{"link", "markdown/accidental-list"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	text := "## Shape\n\n`domains/sample/gone` [a](gone.md) [b][c] [d][gone] [e](my file.md) `domains/sample/topic`\n\n[c]: gone.md\n\n" +
		"The cost is the sum of setup time\n+ teardown time\n"
	for _, d := range checktest.Run(edited(t, edit{olderDoc, "## What Violates", begin + text + end + "\n## What Violates"}), selected, check.Options{}).Diagnostics {
		t.Errorf("unexpected: %s", checktest.Concise(d))
	}
	found := checktest.Run(edited(t, edit{olderDoc, "## What Violates", begin + text + end + "\n## What Violates"}, acknowledges(olderDoc, sampleDoc)), selected, check.Options{}).Diagnostics
	if len(found) != 1 || found[0].Rule != "link/unused-acknowledgement" {
		t.Errorf("%d findings, want the acknowledgement that no link outside of the block uses", len(found))
	}
}

// TestPlannedEnds leaves acknowledgements alone one end of which the manifest
// still plans, also where the document is there.
func TestPlannedEnds(t *testing.T) {
	for _, row := range []string{"| Topic — Derived Rules | v0.2 P1 | complete |", "| Patterns — Derived Rules | v0.1 P2 | complete |"} {
		c := edited(t, acknowledges(olderDoc, sampleDoc), edit{"MANIFEST.md", row, strings.Replace(row, "complete", "planned", 1)})
		for _, d := range checktest.Run(c, linkRules(t), check.Options{}).Diagnostics {
			t.Errorf("unexpected: %s", checktest.Concise(d))
		}
	}
}

// TestLinkSpans checks the end of a finding: the smallest text that is wrong.
func TestLinkSpans(t *testing.T) {
	for _, test := range []struct{ text, want string }{
		{"See `domains/\nsample/gone` here.", "domains/\nsample/gone"},
		{"See `domains/nothing/P9 Bounded Queues`.", "domains/nothing"},
		{"See `domains/sample/gone.md#part`.", "domains/sample/gone.md"},
		{"See `domains/older/patterns` Pattern 7 (Title).", "Pattern 7"},
		{"See `domains/older/patterns` Pattern 1 (Wrong\nTitle).", "Wrong\nTitle"},
		{"See `domains/older/patterns` §9.", "§9"},
		{"See `domains/older/P9 Bounded Queues`.", "P9"},
		{"See `domains/older/patterns.md#part`.", "part"},
		{"See [a](gone.md#part \"Title\").", "gone.md"},
		{"See [a](<gone file.md>).", "gone file.md"},
		{"See [a](anti-patterns.md#part).", "part"},
		{"See [a][b c].", "b c"},
		{"See [a](my file.md \"Title\").", "my file.md"},
		{"> See [a](my\n> file.md).", "my\n> file.md"},
		{"See [a](Anti-Patterns.md#part).", "Anti-Patterns.md"},
		{"See [a](anti-patterns.md#Anti-patterns).", "Anti-patterns"},
		{"See <file:///x>.", "file:///x"},
		{"See [a](gone&#45;x.md#part).", "gone&#45;x.md"},
		{"See [a].\n\n[a]: gone.md\n  \"Title\"", "gone.md"},
	} {
		c := edited(t, edit{decisions, topOf, topOf + "\n" + test.text + "\n"})
		found := checktest.Run(c, linkRules(t), check.Options{}).Diagnostics
		if len(found) != 1 {
			t.Errorf("%s: %d findings, want 1", test.text, len(found))
			continue
		}
		if got := found[0].File.Slice(found[0].Span); got != test.want {
			t.Errorf("%s: the span holds %q, want %q", test.text, got, test.want)
		}
	}
}
