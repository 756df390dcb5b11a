package rules_test

import (
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/longtest"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/workspace"
)

// damage changes, repeats, or removes some lines of a corpus.
func damage(random *rand.Rand, files map[string]string) map[string]string {
	scraps := []string{"", "|", "| P1 | C1 | x |", "| x | y |", "|---|", "```", "<!--", "-->", "### P1. One", "### P9 Nine", "## P2. Two", "| P-rule | Core | Why |", "| Violation | Principle Breached |", "> Derives from `domains/core/first-principles.md`. Applies P1 primarily.", "`domains/none/x` P7", "- `domains/d000/topic-1` ← P3 (x)", "---", "| `domains/d000/first-principles.md` | X | v9 | planned |"}
	out := maps.Clone(files)
	names := slices.Sorted(maps.Keys(files))
	for range 1 + random.IntN(6) {
		name := names[random.IntN(len(names))]
		lines := strings.Split(out[name], "\n")
		for range 1 + random.IntN(4) {
			at := random.IntN(len(lines))
			switch random.IntN(6) {
			case 0:
				lines = slices.Delete(lines, at, min(len(lines)-1, at+random.IntN(10))+1)
			case 1:
				lines = slices.Insert(lines, at, scraps[random.IntN(len(scraps))])
			case 2:
				lines = slices.Insert(lines, at, lines[random.IntN(len(lines))])
			case 3:
				lines[at] = strings.Replace(lines[at], "|", "", 1)
			case 4:
				lines[at] = strings.NewReplacer("P1", "P2", "C1", "P1", "P3", "").Replace(lines[at])
			case 5:
				lines[at] = strings.Replace(lines[at], " ", "  | ", 1)
			}
			if len(lines) == 0 {
				lines = []string{""}
			}
		}
		out[name] = strings.Join(lines, "\n")
	}
	return out
}

// TestWithholdingLeavesOneFinding checks that errors never withhold each other until none is
// left: a corpus with an error fails the check, whatever severities are set.
func TestWithholdingLeavesOneFinding(t *testing.T) {
	sound := map[string]string{}
	for name, content := range corpustest.Generate(12) {
		sound[name] = string(content)
	}
	all := checktest.QuietOnBase(t, workspace.CheckRules())
	for seed := range uint64(longtest.Size(30, 150)) {
		random := rand.New(rand.NewPCG(seed, 1))
		files := damage(random, sound)
		load := func() *corpus.Corpus {
			c, err := corpus.Load(context.Background(), corpustest.FS(files), config.Default())
			if err != nil {
				t.Fatal(err)
			}
			return c
		}
		c := load()
		hidden := checktest.Run(c, all, check.Options{IncludeFollowUps: true}).Diagnostics
		shown := checktest.Run(c, all, check.Options{}).Diagnostics
		if before, _, _ := diag.Count(hidden); before > 0 {
			if after, _, _ := diag.Count(shown); after == 0 {
				t.Errorf("seed %d: all errors are withheld:", seed)
				for _, d := range hidden {
					t.Logf("%s:%d: %s %s", d.File.Path, d.Position().Line, d.Rule, d.Message)
				}
			}
		}
		// A rule that only informs hides no error.
		for _, d := range shown {
			if d.Severity != diag.Error {
				continue
			}
			c.Config.Severity = map[string]diag.Severity{d.Rule: diag.Info}
			hidden := checktest.Run(c, all, check.Options{IncludeFollowUps: true}).Diagnostics
			shown := checktest.Run(c, all, check.Options{}).Diagnostics
			before, _, _ := diag.Count(hidden)
			after, _, _ := diag.Count(shown)
			if before > 0 && after == 0 {
				t.Errorf("seed %d: %s is an info and withholds all errors", seed, d.Rule)
			}
			break
		}
	}
}
