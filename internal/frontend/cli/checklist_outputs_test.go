package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"atelier/internal/base/plaintext"
	"atelier/internal/corpus/corpustest"
)

// TestEveryOutputHasEveryPrinciple gives one corpus to all outputs of the checklist.
func TestEveryOutputHasEveryPrinciple(t *testing.T) {
	const (
		table = "| Queue | Limit |\n| --- | --- |\n| mail | 40 |"
		code  = "Good:\n\n```go\nif ok {\n\tdefer oven.Close() // cools down\n\trun(\"$1\", \"@a/b\")\n}\n```\n\n" +
			"Bad:\n\n```go\n# not a heading\nopen()\n```"
		principles = "# Bakery\n\n" +
			"### P1. Loaves are Weighed\n\nWeigh each loaf twice. <!-- secret -->\n\n" +
			"### P2. Queues are Short\n\nKeep each queue below its limit:\n\n" + table + "\n\n<!-- secret -->\n\n" +
			"### P3. Ovens are Closed\n\nClose what you open.\n\n" + code + "\n\n" +
			"### P4. Flour is Sifted\n\nSift before you mix.\n\n" +
			"| Violation | Principle | Id |\n|---|---|---|\n| Lumpy dough <!-- secret --> | P4 | lumps |\n"
	)
	root := t.TempDir()
	if err := os.CopyFS(root, corpustest.FS(map[string]string{
		"domains/bakery/first-principles.md": principles,
		"review/anti-patterns.md": "# Anti-patterns\n\n| Anti-pattern | Breaches | Why |\n|---|---|---|\n" +
			"| `bakery-open-door` | bakery P3 | The heat escapes |\n",
		"atelier.yaml": "exceptions: [{item: lumps, paths: rye/**, reason: rustic, until: never}]\n",
	})); err != nil {
		t.Fatal(err)
	}
	run := func(args string) string {
		command := exec.Command("atelier", strings.Fields(args)...)
		command.Dir = root
		out, err := command.Output()
		if err != nil {
			t.Fatalf("%s: %v", args, err)
		}
		return string(out)
	}
	read := func(name string) string {
		content, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	run("review update")
	run("agents sync --for agents-md,copilot,cursor,bugbot")
	run("build")

	summaries := []string{
		"Loaves are Weighed", "Weigh each loaf twice.", "Queues are Short", "Keep each queue below",
		"Ovens are Closed", "Close what you open.", "Flour is Sifted", "Sift before you mix.",
	}
	details := []string{"Lumpy dough", "open-door", "The heat escapes", "rye/**", "rustic"}
	asWritten := append([]string{table, code, "domains/bakery/first-principles.md"}, details...)
	for name, output := range map[string]struct {
		text string
		want []string
	}{
		"markdown":   {run("review export"), details},
		"github":     {run("review export --format github"), details},
		"json":       {run("review export --format json"), details},
		"csv":        {run("review export --format csv"), details},
		"peer file":  {read("review/peer-review-checklist.md"), nil},
		"agent file": {read("review/agent-checklist.md"), nil},
		"site":       {read("_site/review/checklists.md"), details[:4]},
		"site page":  {read("_site/review/checklists.html"), details[:4]},
		"skill":      {read(".atelier/rules/bakery.md"), asWritten},
		"copilot":    {read(".github/instructions/atelier-bakery.instructions.md"), asWritten},
		"cursor":     {read(".cursor/rules/atelier-bakery.mdc"), asWritten},
		"bugbot":     {read(".cursor/BUGBOT.md"), asWritten},
	} {
		for _, want := range append(summaries, output.want...) {
			if !strings.Contains(output.text, want) {
				t.Errorf("%s lacks %q", name, want)
			}
		}
		namesTable := strings.Contains(plaintext.OneLine(output.text), "its limit: (a table follows")
		if !namesTable && !strings.Contains(output.text, table) {
			t.Errorf("%s drops the table in silence", name)
		}
		if strings.Contains(output.text, "secret") {
			t.Errorf("%s has a comment of the source", name)
		}
		if strings.HasPrefix(name, "site") && strings.Contains(output.text, "rustic") {
			t.Errorf("%s publishes the reason of an exception", name)
		}
	}
	for _, name := range []string{"bakery/P1", "bakery/P2", "bakery/P4", "lumps"} {
		if strings.Contains(run("explain "+name), "secret") {
			t.Errorf("the explanation of %s has a comment of the source", name)
		}
	}
}
