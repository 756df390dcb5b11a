package lsp

import (
	"fmt"
	"strings"
	"testing"

	"go.lsp.dev/protocol"

	"atelier/internal/base/xslices"
)

func TestDefinitionAndHover(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	e.replace(queues, "More text.", "More text about P2, [rule](first-principles.md#p1), and [waits](../net/first-principles.md#p1-waits-are-bounded).")
	e.replace(net, "Every wait ends.", "Every wait ends. `![](https://example.com/a.png)`")
	for _, c := range []struct{ file, cursor, definition, hover string }{
		{queues, "follows n", net + ":5 P1. Waits are Bounded", "**net P1 Waits are Bounded**\n\nEvery wait ends. !\\[\\]"},
		{queues, "[wai", net + ":5 P1. Waits are Bounded", "Core principles: C1 Correctness"},
		{queues, "> Idem", jobs + ":5 P1. Jobs are Idempotent", "A repeat changes nothing."},
		{queues, "[rul", jobs + ":5 P1. Jobs are Idempotent", "A repeat changes nothing."},
		{queues, "D-0", "review/decisions.md:5 D-001", "Status: accepted"},
		{queues, "`domains/net", net + ":1 Net — First Principles", "**Net — First Principles**"},
		{jobs, "`C1 Corr", "domains/core/first-principles.md:3 C1. Correctness", "It does what it says."},
		{jobs, "[del", queues + ":6 Backoff (P1)", "A worker follows"},
	} {
		e.want([]string{e.describe(call[protocol.Location](e, "textDocument/definition", e.at(c.file, c.cursor)))}, c.definition)
		if got := e.hover(c.file, c.cursor); !strings.Contains(got, c.hover) {
			t.Errorf("the hover at %q is %q, want %q", c.cursor, got, c.hover)
		}
	}
	e.want([]string{e.hover(queues, "More te"), e.hover(queues, "about P")}, "", "")
}

func (e *editor) hover(name, after string) string {
	return call[struct {
		Contents protocol.MarkupContent `json:"contents"`
	}](e, "textDocument/hover", e.at(name, after)).Contents.Value
}

func TestGuideAndCoreOutsideOfDomains(t *testing.T) {
	const guide = "languages/zig.md"
	e := startEditor(t, t.TempDir())
	e.write("AXIOMS.md", "# Axioms\n\n## C1: Correctness\nBe right.\n\n## C2: Clarity\nBe clear.\n")
	e.write(net, "# Net\n\n### P1. Waits are Bounded\nEvery wait ends. This derives from `C1 Correctness`.\n")
	e.set(guide, "# Zig\n\nName the timeout (C2).\n\n| Violation | Principle |\n|-|-|\n| Endless poll | Net P1 |\n")
	definition := call[protocol.Location](e, "textDocument/definition", e.at(guide, "(C"))
	e.want([]string{e.describe(definition)}, "AXIOMS.md:6 C2: Clarity")
	e.wantText(e.hover(guide, "Net P"), "Every wait ends.")
	references := call[[]protocol.Location](e, "textDocument/references", e.at(net, "P1. Wa"))
	e.want(xslices.Map(references, e.describe), guide+":7 Net P1")
}

func TestReferences(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	references := func(name, after string) []string {
		return xslices.Map(call[[]protocol.Location](e, "textDocument/references", e.at(name, after)), e.describe)
	}
	e.want(references(net, "P1. Wa"), queues+":8 net P1", net+":12 P1", net+":18 P1")
	e.want(references(queues, "## Back"), jobs+":7 queues.md#backoff-p1")
	e.want(references(queues, "# Que"), "MANIFEST.md:8 "+queues, jobs+":7 queues.md#backoff-p1")
	e.want(references(queues, "double-"), jobs+":19 double-effect")
	e.want(references("review/decisions.md", "D-0"), queues+":8 D-001")
}

func TestSymbols(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	names := func(method string, params object) []string {
		return xslices.Map(call[[]protocol.SymbolInformation](e, method, params), func(s protocol.SymbolInformation) string { return s.Name })
	}
	e.want(names("textDocument/documentSymbol", e.at(queues, "")), "Queues — Derived Rules", "Backoff", "What Violates a Queue")
	e.want(names("workspace/symbol", object{"query": "bounded NET"}), "net P1 Waits are Bounded")
}

func TestCompletion(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	for _, name := range []string{"flow.png", "flow.csv", ".flow.png"} {
		e.write("domains/jobs/"+name, "")
	}
	for _, c := range []struct{ file, typed, want string }{
		{queues, "😀 P", "😀 P1 (Jobs are Idempotent)"},
		{queues, "as in net\nP", "as in net\nP1 (Waits are Bounded)"},
		{queues, "| Row | P", "| Row | P1 Jobs are Idempotent"},
		{queues, "`C1", "`C1 Correctness"},
		{queues, "in D-", "in D-001"},
		{queues, "`domains/n", "`" + net},
		{queues, "[a](../n", "[a](../net/first-principles.md"},
		{jobs, "[a](queues.md#b", "[a](queues.md#backoff-p1"},
		{net, "`domains/j", ""}, // a back-link
		{queues, "![a](f", "![a](flow.png"},
		{queues, "[a](flow", "[a](flow.csv; [a](flow.png"},
		{queues, "Plain", ""},
		{queues, "```\nP", ""},
		{"review/decisions.md", "P", "net P1 (Waits are Bounded); jobs P1 (Jobs are Idempotent)"},
	} {
		original := e.text(c.file) + "\n"
		text := original + c.typed
		e.set(c.file, text+"\n")
		got := xslices.Map(call[protocol.CompletionList](e, "textDocument/completion", e.at(c.file, text)).Items, func(item protocol.CompletionItem) string {
			edit := item.TextEdit.(*protocol.TextEdit)
			return text[len(original):offsetIn(text, edit.Range.Start)] + edit.NewText
		})
		e.want([]string{strings.Join(got, "; ")}, c.want)
		e.close(c.file)
	}
}

func TestInlayHints(t *testing.T) {
	e := startEditor(t, sampleFolder(t))
	params := e.at(queues, "")
	params["range"] = protocol.Range{End: protocol.Position{Line: 100}}
	e.want(xslices.Map(call[[]protocol.InlayHint](e, "textDocument/inlayHint", params), func(h protocol.InlayHint) string {
		return fmt.Sprint(h.Position, " ", h.Label)
	}), "{5 14} Jobs are Idempotent", "{7 29} Waits are Bounded")
}
