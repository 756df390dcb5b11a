package review

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/config"
	"atelier/internal/corpus"
)

const principles = `# A — First Principles

### P1. Calls End
Each call ends.

### P2. Errors are Handled
Nobody loses one.

| Violation | Principle |
|---|---|
| Call without a limit | P1 |
| Error that nobody handles | P2 |
| Error that is only printed | P2 |
| Test without a purpose | P2 |
`

const patterns = `
a/P1/call-without-limit:
- files: code
  when: 'fetch\('
  unless: timeout
  match: fetch(url)
  look: the client
  breach: it can hang
  fine: it has a limit
- {files: python, when: load, inside: for, match: "for\n  load"}
- {files: manifest, when: left-pad, added: true, match: left-pad}
- {files: docs, when: key_\d+, secret: true, match: key_1}
a/P2/error-nobody-handles:
  files: code
  when: 'catch \{'
  then: '\A\}'
  match: "try { a() } catch {\n}"
  look: the caller
  breach: it goes on
  fine: it knows
  same: [a/P2/error-is-only-printed]
a/P2/error-is-only-printed:
  files: code
  when: 'catch'
  match: "catch"
  look: the log
  breach: nobody reads it
  fine: somebody does
a/P2/test-without-purpose:
  files: tests
  when: '^test\('
  match: test(
  removed: true
  common: true
  look: the promise
  breach: it still holds
  fine: it is gone
`

// find returns the items for a diff, each with its place.
func find(t *testing.T, diff string) []string {
	t.Helper()
	c, err := corpus.Load(context.Background(), fstest.MapFS{
		"domains/a/first-principles.md": {Data: []byte(principles)},
		"review/patterns/a.yaml":        {Data: []byte(patterns)},
	}, config.Default())
	if err != nil {
		t.Fatal(err)
	}
	known, faults := Patterns(c, Items(c))
	if len(faults) > 0 {
		t.Fatal(faults[0].Err)
	}
	d, err := ReadDiff(strings.NewReader(diff))
	if err != nil {
		t.Fatal(err)
	}
	items, err := d.Find(known)
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, i := range items {
		out = append(out, i.ID+" "+i.Evidence.Path+": "+i.Evidence.Text)
	}
	return out
}

// edit is the diff of one file with a hunk.
func edit(path, hunk string) string {
	old, now := 0, 0
	for line := range strings.Lines(hunk) {
		if line[0] != '+' {
			old++
		}
		if line[0] != '-' {
			now++
		}
	}
	return fmt.Sprintf("diff --git a/%[1]s b/%[1]s\n--- a/%[1]s\n+++ b/%[1]s\n@@ -10,%d +10,%d @@\n%s", path, old, now, hunk)
}

func TestFind(t *testing.T) {
	const call = "a/P1/call-without-limit "
	for name, c := range map[string]struct {
		diff string
		want []string
	}{
		"a new call":            {edit("a.ts", " a\n+  fetch(url)\n"), []string{"a/P1/call-without-limit a.ts: fetch(url)"}},
		"fine nearby":           {edit("a.ts", " const timeout = 1\n+  fetch(url)\n"), nil},
		"a call that was there": {edit("a.ts", " fetch(url)\n+b\n"), nil},
		"a renamed variable":    {edit("a.ts", "-fetch(url)\n+fetch(address)\n"), nil},
		"a wrapped line":        {edit("a.ts", "-  fetch(url, 1)\n+  fetch(\n+    url,\n+    1)\n"), nil},
		"a moved line":          {edit("a.ts", " a\n-fetch(url)\n") + edit("b.ts", " b\n+fetch(url)\n"), nil},
		"a call more":           {edit("a.ts", "-fetch(url)\n+fetch(address)\n+fetch(other)\n"), []string{"a/P1/call-without-limit a.ts: fetch(other)"}},
		"a rewritten call":      {edit("a.ts", "-fetch(url)\n+fetch(bank, card)\n"), []string{call + "a.ts: fetch(bank, card)"}},
		"a new version":         {edit("package.json", "-left-pad 1\n+left-pad 2\n"), nil},
		"a renamed message":     {edit("a.ts", "-fetch(a, \"No user\")\n+fetch(b, \"No account\")\n"), nil},
		"a new target":          {edit("a.ts", "-fetch('a')\n+fetch('b')\n"), []string{call + "a.ts: fetch('b')"}},
		"wrapped near a change": {edit("a.ts", "-fetch(url, 1)\n+fetch(\n+  url, 1)\n+b\n"), nil},
		"moved into a loop":     {edit("a.py", " for a in b:\n-load()\n+  load()\n"), []string{call + "a.py: load()"}},
		"indented in a loop":    {edit("a.py", " for a in b:\n-  load()\n+    load()\n"), nil},
		"after a comment":       {edit("a.ts", "+/* fetch(a) */\n+/**/ fetch(b)\n"), []string{call + "a.ts: /**/ fetch(b)"}},
		"a mark further down":   {edit("a.ts", " a\n // @generated\n+fetch()\n"), []string{call + "a.ts: fetch()"}},
		"a mark that is added":  {edit("a.ts", "+// @generated\n+fetch()\n"), []string{call + "a.ts: fetch()"}},
		"a request not to edit": {edit("a.ts", " // do not edit this\n+fetch()\n"), []string{call + "a.ts: fetch()"}},
		"a long line":           {edit("a.ts", "+fetch()"+strings.Repeat(" ", longestLine)+"x\n"), []string{call + "a.ts: fetch()"}},
		"a large lock file":     {edit("a.lock", strings.Repeat("+x\n", maxDiffLines)) + edit("a.ts", "+fetch()\n"), []string{call + "a.ts: fetch()"}},
		"control characters":    {edit("a\x1b.ts", "+fetch(\r\u202e)\n"), []string{call + "a\ufffd.ts: fetch( \ufffd)"}},
		"a secret":              {edit("a.ts", "+fetch('key_123')\n"), []string{call + "a.ts: fetch('key_…"}},
		"another kind of file":  {edit("a.test.ts", " a\n+fetch(url)\n"), nil},
		"a lock file":           {edit("package-lock.json", " a\n+fetch(url)\n"), nil},
		"vendored code":         {edit("vendor/a.ts", " a\n+fetch(url)\n"), nil},
		"generated code":        {edit("a.go", " // Code generated by x. DO NOT EDIT.\n+fetch(url)\n"), nil},
		"minified code":         {edit("a.js", " a\n+"+strings.Repeat("x", longestLine)+"fetch(url)\n"), nil},
		"two items that say the same": {
			edit("a.ts", " a\n+} catch {\n+  }\n"), []string{"a/P2/error-is-only-printed a.ts: } catch {"},
		},
		"a formatted call": {edit("a.ts", "-fetch ('a')\n+fetch(\"a\");\n"), nil},
		"a removed test":   {edit("a.test.ts", " a\n-test(one)\n"), []string{"a/P2/test-without-purpose a.test.ts: test(one)"}},
		"a common item comes last": {
			edit("a.test.ts", " a\n-test(one)\n") + edit("b.ts", " a\n+fetch(url)\n"), []string{"a/P1/call-without-limit b.ts: fetch(url)", "a/P2/test-without-purpose a.test.ts: test(one)"},
		},
	} {
		if diff := cmp.Diff(c.want, find(t, c.diff)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestReadHostileDiff(t *testing.T) {
	endless := edit("a.ts", "+x\n") + strings.Repeat("x", maxDiff)
	for name, c := range map[string]struct{ diff, want string }{
		"a text":          {"hello\n", "isn't a diff"},
		"binary":          {"\x00\x01\xff\n", "isn't a diff"},
		"a broken hunk":   {"--- a/x\n+++ b/x\n@@ -1,5 +1,9 @@\n-a\n+b\n", "the diff is broken: line 4"},
		"a merge":         {"diff --cc a.py\n", "git show --first-parent"},
		"too many lines":  {strings.Repeat("\n", maxDiffLines+1), "100000 lines"},
		"a long path":     {edit(strings.Repeat("`", longestPath+1), "+x\n"), "has a path of more than"},
		"too many files":  {strings.Repeat(edit("a.ts", "+x\n"), maxDiffFiles+1), "more than 3000 files"},
		"an endless line": {endless, "larger than 4 MiB"},
	} {
		if _, err := ReadDiff(strings.NewReader(c.diff)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
	if _, err := ReadDiff(strings.NewReader("")); err != nil {
		t.Errorf("an empty diff: %v", err)
	}
}

func TestConditions(t *testing.T) {
	d, err := ReadDiff(strings.NewReader(`--- a/a.py
+++ b/a.py
@@ -7,2 +7,9 @@ def sync(rows):
     for row in rows:
+        if row.new:
+
+            # why
+            load(
+                row,
+            ).wait()
+    load(last)
 def other():
`))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		pattern Pattern
		want    []int
	}{
		"an unchanged loop":      {Pattern{When: "load", Inside: "for "}, []int{11}},
		"the header of the hunk": {Pattern{When: "load", Inside: "def sync"}, []int{11, 14}},
		"outside":                {Pattern{When: "load", Outside: "for "}, []int{14}},
		"a wrapped call":         {Pattern{When: "load", Except: "wait"}, []int{14}},
		"times":                  {Pattern{When: "if|load", Contains: "row", Times: 2}, []int{8}},
		"then skips comments":    {Pattern{When: "if", Then: `\Aload`}, []int{8}},
		"near":                   {Pattern{When: "if", Near: "(?i)OTHER"}, []int{8}},
		"not near":               {Pattern{When: "if", Near: "missing"}, nil},
		"comments are ignored":   {Pattern{When: "why"}, nil},
		"an optional word":       {Pattern{When: "(zzz)?(qqq|last)+x*"}, []int{14}},
	} {
		var got []int
		for _, e := range newSearch(maxSearchWork).places(&c.pattern, d.files, false) {
			got = append(got, e.Line)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// The tests of patterns run without the index, so make sure that the index hides no match.
func TestIndexKeepsMatches(t *testing.T) {
	c := load(t, "../..")
	patterns, _ := Patterns(c, Items(c))
	if len(patterns) == 0 {
		t.Fatal("the repository has no patterns")
	}
	s := newSearch(maxSearchWork)
	for _, p := range patterns {
		for _, text := range p.Match {
			lines := p.example(text)
			if lines.buildIndex(); len(s.find(p, lines)) == 0 {
				t.Errorf("%s doesn't find %q", p.item.ID, text)
			}
		}
	}
}
