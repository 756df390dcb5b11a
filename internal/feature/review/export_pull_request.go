package review

import (
	"fmt"
	"sort"
	"strings"
	"unicode/utf16"

	"atelier/internal/base/plaintext"
	"atelier/internal/parse"
)

// GitHubLimit is the maximum length of a pull request's body or comment, in characters.
const GitHubLimit = 65536

// A budget is the number of each part that a pull request has room for, counted from the start of the checklist.
// folded counts whole domains, and the other fields count only the parts that aren't folded.
type budget struct{ folded, violations, leads, principles int }

// forPullRequest returns Markdown that fits into a comment on GitHub, and what it leaves out to fit.
// It first drops folded domains, then violations, then leads, and then principles.
func (e Export) forPullRequest() (text, omitted string) {
	if len(e.Domains) == 0 {
		return strings.Join(append([]string{e.WhyEmpty()}, e.Notes()...), "\n\n") + "\n", ""
	}
	shown, folded := e.split()
	principles := countPrinciples(shown)
	all := budget{len(folded), len(e.violations()), principles, principles}
	room := all
	render := func() string { return e.pullRequest(room) + omissionNote(all.without(room)) }
	for _, count := range []*int{&room.folded, &room.violations, &room.leads, &room.principles} {
		if gitHubLength(render()) <= GitHubLimit {
			break
		}
		tooMany := sort.Search(min(*count, GitHubLimit), func(n int) bool {
			*count = n
			return gitHubLength(render()) > GitHubLimit
		})
		*count = max(0, tooMany-1)
	}
	return render(), all.without(room)
}

// without describes what a smaller budget lacks, as in "12 violations and 3 summaries", or returns "".
func (all budget) without(room budget) string {
	var parts []string
	if n := all.folded - room.folded; n > 0 {
		parts = append(parts, plaintext.Count(n, "folded domain"))
	}
	if n := all.violations - room.violations; n > 0 {
		parts = append(parts, plaintext.Count(n, "violation"))
	}
	if n := room.principles - room.leads; n > 0 {
		parts = append(parts, "the summaries of "+plaintext.Count(n, "principle"))
	}
	if n := all.principles - room.principles; n > 0 {
		parts = append(parts, "the last "+plaintext.Count(n, "principle"))
	}
	if parts == nil {
		return ""
	}
	return plaintext.List(parts, "and")
}

func omissionNote(omitted string) string {
	if omitted == "" {
		return ""
	}
	return "\nGitHub limits the length of a comment, so this list leaves out " + omitted + ". " +
		"To get everything, run `atelier review export` with `--domain` or with `--format markdown`.\n"
}

// gitHubLength returns the length of a text as GitHub may count it: in UTF-16 code units, with CRLF.
func gitHubLength(text string) int {
	n := strings.Count(text, "\n")
	for _, r := range text {
		n += utf16.RuneLen(r)
	}
	return n
}

// pullRequest returns the part of a checklist that is within a budget. It doesn't wrap lines, because GitHub
// shows each line break in a comment.
func (e Export) pullRequest(room budget) string {
	w := &pullRequestWriter{markup: markup{escapeMentions: true}, links: e.Link, room: room}
	w.WriteString(strings.TrimSpace(introduction+" "+strings.Join(e.Notes(), " ")) + "\n" + e.pageLink())
	shown, folded := e.split()
	w.domains(shown)
	if folded = folded[:room.folded]; len(folded) > 0 {
		principles := countPrinciples(folded)
		w.room = budget{leads: principles, principles: principles}
		count := plaintext.Count(principles, "principle")
		fmt.Fprintf(w, "\n<details><summary>%s for all code</summary>\n", count)
		w.domains(folded)
		w.WriteString("\n</details>\n")
	}
	return w.String()
}

func countPrinciples(domains []*Domain) int { return len((&Checklist{Domains: domains}).Principles()) }

// A pullRequestWriter writes a checklist with folded violations, until it has used up its room.
type pullRequestWriter struct {
	strings.Builder
	markup
	links Links
	room  budget
}

func (w *pullRequestWriter) domains(domains []*Domain) {
	for _, d := range domains {
		if w.room.principles == 0 && w.room.violations == 0 {
			return
		}
		fmt.Fprintf(w, "\n### %s\n\n", w.text(d.Title))
		if reason := d.reason(); reason != "" {
			w.WriteString(reason + "\n\n")
		}
		for _, p := range d.Principles[:min(len(d.Principles), w.room.principles)] {
			w.principle(*p)
		}
		if len(d.Other.Violations) > 0 && w.room.violations > 0 {
			w.WriteString("- Other mistakes:\n")
			w.mistakes(d.Other)
		}
	}
}

func (w *pullRequestWriter) principle(p Principle) {
	if w.room.leads <= 0 {
		p.Lead = parse.Lead{}
	}
	w.room.leads--
	w.room.principles--
	citation := w.text(p.Citation)
	if url := w.links(p.Principle); url != "" {
		citation = w.link(p.Citation, url)
	}
	w.WriteString(task + w.summary(&p, citation) + "\n")
	for _, line := range w.continuation(&p) {
		w.WriteString("  " + line + "\n")
	}
	w.mistakes(p.Mistakes)
}

func (w *pullRequestWriter) mistakes(list Mistakes) {
	for _, waiver := range list.Waivers {
		w.WriteString("  - *" + w.waiver(waiver) + "*\n")
	}
	violations := list.Violations[:min(len(list.Violations), w.room.violations)]
	w.room.violations -= len(violations)
	if len(violations) == 0 {
		return
	}
	fmt.Fprintf(w, "  <details><summary>%s to look for</summary>\n\n", plaintext.Count(len(violations), "mistake"))
	for _, v := range violations {
		w.WriteString("  - " + w.violation(v) + "\n")
	}
	w.WriteString("  </details>\n")
}
