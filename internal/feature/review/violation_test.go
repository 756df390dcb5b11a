package review

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/base/config"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// corpusOf loads a corpus of the domain a: its principles, and its documents by
// name, each with the rows of its violation table.
func corpusOf(t testing.TB, documents map[string][]string, more map[string]string) *corpus.Corpus {
	t.Helper()
	fsys := fstest.MapFS{}
	for name, rows := range documents {
		text := "# " + name + "\n\n> Derives from `domains/a/first-principles.md`. Applies P1.\n\n"
		if name == "first-principles" {
			text = "# A — First Principles\n\n### P1. One\nFirst.\n\n### P2. Two\nSecond.\n\n### P3. Three\nThird.\n\n"
		}
		text += "## Violations\n\n| Violation | Principle |\n|---|---|\n"
		for _, row := range rows {
			text += row + "\n"
		}
		fsys["domains/a/"+name+".md"] = &fstest.MapFile{Data: []byte(text)}
	}
	for name, text := range more {
		fsys[name] = &fstest.MapFile{Data: []byte(text)}
	}
	c, err := corpus.Load(context.Background(), fsys, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// namedRows loads a corpus from the three-column violation rows of each domain.
func namedRows(t *testing.T, rows map[string]string) *corpus.Corpus {
	t.Helper()
	files := map[string]string{}
	for domain, text := range rows {
		files["domains/"+domain+"/first-principles.md"] = "# Title\n\n### P1. One\nFirst.\n\n### P2. Two\nSecond.\n\n" +
			"| Violation | Principle | Id |\n|---|---|---|\n" + text + "\n"
	}
	return corpusOf(t, nil, files)
}

func idsOf(violations []*Violation) []string {
	return xslices.Map(violations, func(v *Violation) string { return v.ID })
}

// outline returns a checklist as "a P1: Text, Text; a P2: Text", without the principles that have no violations.
func outline(l *Checklist) string {
	var parts []string
	add := func(name string, m Mistakes) {
		if len(m.Violations) > 0 {
			texts := xslices.Map(m.Violations, func(v *Violation) string { return v.Text })
			parts = append(parts, name+": "+strings.Join(texts, ", "))
		}
	}
	for _, d := range l.Domains {
		for _, p := range d.Principles {
			add(p.Citation, p.Mistakes)
		}
		add(d.Key, d.Other)
	}
	return strings.Join(parts, "; ")
}

func TestRepeatedRowsMerge(t *testing.T) {
	for _, test := range []struct{ first, second, want string }{
		{"| Wait (hangs) | P1 | |", "| wait (blocks a worker) | P1, P2 | |", "a P1: wait (blocks a worker)"},
		{"| Wait (hangs) | P1 | x |", "| Wait | P1 | |", "a P1: Wait (hangs)"},
		{"| Wait | P1 | |", "| Wait | P2, P1 | |", "a P1: Wait; a P2: Wait"},
		{"| Wait | P1 | x |", "| Wait | P1 | y |", "a P1: Wait, Wait"},
		{"| Wait | P1 | x |", "| Sleep | P1 | x |", "a P1: Wait, Sleep"},
		{"| Call f(a) | P1 | |", "| Call f(b) | P1 | |", "a P1: Call f(a), Call f(b)"},
		{"| Float (SQL) | P1 | |\n| Float (JSON) | P1 | |", "| Float (SQL) | P1 | |", "a P1: Float (SQL), Float (JSON)"},
		{"| Float (SQL) | P1 | |", "| Float (JSON) | P1 | |\n| Float (SQL) | P1 | |", "a P1: Float (SQL), Float (JSON)"},
	} {
		const table = "| Violation | Principle | Id |\n|---|---|---|\n"
		c := corpusOf(t, map[string][]string{"first-principles": nil}, map[string]string{
			"domains/a/one.md": table + test.first,
			"domains/a/two.md": table + test.second,
		})
		if got := outline(NewRuleSet(c).All()); got != test.want {
			t.Errorf("%s and %s: got %q, want %q", test.first, test.second, got, test.want)
		}
	}
}

func TestViolationIsUnderFirstIncludedPrinciple(t *testing.T) {
	rules := NewRuleSet(corpusOf(t, map[string][]string{
		"first-principles": {"| Both | P1, P2 |", "| Follows | P1 (P3) |"},
		"topic":            {"| Third | P3 |", "| Loose | |"},
	}, nil))
	for want, filter := range map[string]Filter{
		"a P1: Both, Follows; a P3: Third; a: Loose": {},
		"a P2: Both; a P3: Follows, Third":           {Principles: []string{"P2", "a/P3"}},
		"a P3: Third; a: Loose":                      {Documents: []string{"domains/a/topic.md"}},
	} {
		l, err := rules.Select(filter)
		if err != nil || outline(l) != want {
			t.Errorf("%v: got %q, %v, want %q", filter, outline(l), err, want)
		}
	}
}

func TestAntiPatternsAreViolations(t *testing.T) {
	const register = "# Anti-Patterns\n\n| Anti-pattern | Breaches | Compounds | Document | Summary |\n|---|---|---|---|---|\n" +
		"| `a-hang` | a P1 | a P3 | `domains/a/topic.md` | A wait never ends |\n" +
		"| `a-leak` | a P2 | | `domains/a/topic.md` | A part is never freed |\n"
	rules := NewRuleSet(corpusOf(t, map[string][]string{
		"first-principles": {"| Endless wait (`a-hang`) | P1 (P3) |"},
		"topic":            {"| `a-hang`: endless wait | P1 (P3) |"},
	}, map[string]string{"review/anti-patterns.md": register}))
	if got := outline(rules.All()); got != "a P1: Endless wait; a P2: A part is never freed" {
		t.Error(got)
	}
	if target, err := rules.Resolve("a-leak"); err != nil || target.ID != "a/P2/leak" {
		t.Error(target, err)
	}
}

func TestIDsAndAnchorsIgnoreNeighbors(t *testing.T) {
	rows := "| Retry of a call that nobody answers in time or ever | P1 | |\n| *** | | |\n| One | P2 | x |\n| Two | P2 | x |"
	want := []string{
		"a/P1/retry-of-call-nobody-answers v-p1-retry-of-call-nobody-answers", "a/-/item v-item", "x v-x", "x v-x--2",
	}
	for _, above := range []string{"", "| New | P1 | |\n"} {
		got := xslices.Map(Rows(namedRows(t, map[string]string{"a": above + rows})), func(r *Row) string {
			return r.ID + " " + r.Anchor
		})
		if diff := cmp.Diff(want, got[len(got)-len(want):]); diff != "" {
			t.Error(diff)
		}
	}
}

// TestEscapeFormula checks what a spreadsheet would take for a formula, or for the end of
// the cell before one.
func TestEscapeFormula(t *testing.T) {
	for cell, want := range map[string]string{
		"": "", "a=1": "a=1", " =1": " =1", "=1": "'=1", "+1": "'+1", "-1": "'-1", "@a": "'@a", "\tx": "' x", "\rx": "' x", "\nx": "' x", "'=1": "'=1",
	} {
		if got := escapeFormula(cell); got != want {
			t.Errorf("%q: got %q, want %q", cell, got, want)
		}
	}
}

func TestViolationNamesItsGuide(t *testing.T) {
	guide := func(rows string) string { return "# Guide\n\n| Violation | Principle |\n|---|---|\n" + rows }
	c := corpusOf(t, map[string][]string{
		"first-principles": {"| Lost error | P1 |"},
		"queues":           {"| Lost error | P1 |", "| No DLQ (it is lost) | P1 |"},
	}, map[string]string{
		"languages/ada.md":        guide("| Lost error | a P1 |\n| Empty handler | a P1 |\n"),
		"languages/nim/errors.md": guide("| Empty handler | a P1 |\n| Bare `discard` | a P1 |\n"),
	})
	const want = "- Lost error\n- No DLQ (it is lost) — queues guide\n- Empty handler — ada and nim/errors guides\n" +
		"- Bare `discard` — nim/errors guide\n"
	if got := NewRuleSet(c).All().Principles()[0].agentList(); got != want {
		t.Errorf("got\n%s", got)
	}
}
