package cli

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/longtest"
	"atelier/internal/parse"
)

// This file crosses each kind of edit with each decoration. In its texts, «…» is the text that gets the decoration, and
// {…} is other text that a command may replace. All the rest must stay.

const (
	millFile     = "domains/mill/first-principles.md"
	ovenFile     = "domains/oven/first-principles.md"
	sellersFile  = "domains/mill/sellers.md"
	notesFile    = "domains/mill/notes.md"
	manifestFile = "MANIFEST.md"
	rowsFile     = "matrix/principles-matrix.md"
	ticksFile    = "matrix/domain-coverage.md"

	traceHead     = "\n| P-rule | Core | Why |\n|---|---|---|\n"
	violationHead = "\n| Violation | Principle | Id |\n|---|---|---|\n"
	formerHead    = "\n## Former Names\n\n| Former | Now | Why |\n|---|---|---|\n"
	ticksHead     = "# Coverage\n\n| Domain | C1 | C2 | C3 | Count |\n|---|---|---|---|---|\n"
	millRows      = "# Matrix\n\n## Mill\n" + traceHead + "| P1 | C1 | Fair pay |\n| P2 | C2 | Fine flour |\n"
)

var undecorated = map[string]string{
	"core/first-principles.md": "# Core\n\n### C1. Correctness\nWork.\n\n### C2. {Plain Words}\nRead.\n\n### C3. Economy\nSave.\n",
	millFile: "# Mill\n\n### P1. {Sacks are Weighed}\nUse scales.\n\n{### P2. Stones get Dressed\nUse picks.}\n\n" +
		"### P3. Bins stay Dry\nUse lids.\n\n## Traces\n" + traceHead +
		"| P1 | C1 | Fair pay |\n{| P2 | C2 | Fine flour |}\n| P3 | C1 | No mold |\n",
	ovenFile:    "# Oven\n\n### P1. Loaves are Timed\nThis derives from C1.\n\n",
	sellersFile: "# {Corn Sellers}\n\nThey deliver.\n\n## {Corn Prices}\n\nThey rise.\n",
	notesFile:   "# {Notes}\n\nSome text comes first.\n\n",
	manifestFile: "# Manifest\n\n| Path | Title |\n|---|---|\n| `{" + millFile + "}` | Mill |\n" +
		"| `" + ovenFile + "` | Oven |\n| `{" + notesFile + "}` | {Notes} |\n",
}

// An editKind is a command, and the text that it edits. That text is added to the end of a file. In the command, ANCHOR
// is the anchor of the last heading of that file. In the text, § is a place for the definition of a decoration.
type editKind struct{ name, command, path, text string }

const unsafeFix = "check --fix --unsafe"

var editKinds = []editKind{
	{"heading", "rename " + notesFile + "#ANCHOR Rates", notesFile, "## «Spring Costs»"},
	{"annotated heading", "rename " + notesFile + "#ANCHOR Rates", notesFile, "## «Spring Costs» (P1)"},
	{"underlined heading", "rename " + notesFile + "#ANCHOR Rates", notesFile, "«Spring Costs»\n---"},
	{"principle", "rename oven/P2 Latches", ovenFile, "### P2. «Doors stay Shut»\nUse bolts."},
	{"cited title", "rename mill/P1 Loads", notesFile, "See P1 «Sacks are Weighed» for more."},
	{"cited title in a cell", "rename mill/P1 Loads", notesFile, violationHead + "| Dust | P1 («Sacks are Weighed») | |"},
	{"title in a header", "rename mill/P1 Loads", notesFile, "> Derives from `" + millFile + "`. Applies P1 («Sacks are Weighed»)."},
	{"cited pattern", "rename " + notesFile + "#ANCHOR Rates", notesFile, "See `" + notesFile + "` Pattern 1 («Early Orders»).\n\n## Pattern 1: {Early Orders}"},
	{"cited core principle", "rename C2 Clarity", notesFile, "> See C2 «Plain Words» for more."},
	{"linked heading", "rename " + sellersFile + "#corn-prices Rates", notesFile, "- [«Corn Prices»](sellers.md#{corn-prices})"},
	{"cited path", "rename " + sellersFile + " domains/mill/farms.md", notesFile, "See «`" + sellersFile + "`» for more."},
	{"cited domain", "rename domains/mill domains/press", ovenFile, "See «mill P1» for more."},
	{"id of a violation", "rename thick-dust dust", notesFile, violationHead + "| Dust | P1 | «`thick-dust`» |"},
	{"listed title", "rename " + sellersFile + "#corn-sellers Farms", manifestFile, "| `" + sellersFile + "` | «Corn Sellers» |"},
	{"listed path", "rename " + sellersFile + " domains/mill/farms.md", manifestFile, "| «" + sellersFile + "» | Sellers |"},
	{"former name", "retire mill/P2 --why Same --into P3", manifestFile, formerHead + "| mill P4 | «mill P2» | Same |"},
	{"renaming back", "rename " + sellersFile + " domains/mill/farms.md", manifestFile, formerHead + "{| domains/mill/farms.md | }«" + sellersFile + "»{ | |}"},
	{"merged citation", "retire mill/P2 --why Same --into P3", notesFile, "See {P2} («Stones get Dressed») for more."},
	{"merged list", "retire mill/P2 --why Same --into P3", notesFile, "## Care (P3{, }«P2»{, }P1)"},
	{"retired section", "retire oven/P3 --why Gone", ovenFile, "### P2. Doors\nUse «good bolts».\n\n{### P3. Racks}\n§\n### P4. Lamps\nTest."},
	{"new principle", "new principle oven Racks", ovenFile, "### P2. Doors\nUse «good bolts»."},
	{"fix of a title", unsafeFix, notesFile, "See P1 («Sacks are Wieghed») for more."},
	{"fix of a header", unsafeFix, notesFile, "> Derives from `" + millFile + "`. Applies P1 («Sacks are Wieghed»)."},
	{"fix of a title in a row", unsafeFix, ovenFile, traceHead + "| P1 «Loaves are Tmied» | C1 | Good crust |"},
	{"fix of a former name", unsafeFix, manifestFile, "\nSee «mill P4» for more.\n" + formerHead + "| mill P4 | mill P1 | Same |"},
	{"fix of a cell", unsafeFix, notesFile, violationHead + "| Dust | {}«Bins stay Dry» | |"},
	{"fix of a path", unsafeFix, notesFile, "See «domains/mill/selers.md» for more."},
	{"fix of a heading", unsafeFix, ovenFile, "### P2{:} «Doors stay Shut»\nThis derives from C1."},
	{"fix of a trace", unsafeFix, ovenFile, traceHead + "| P1 | «C2, C3» | Good crust |"},
	{"fix of the order", unsafeFix + " --select trace/order", ovenFile, "### P2. Doors\nShut.\n" + traceHead + "{| P2 | C1 | Heat |}\n| P1 | C1 | «Good crust» |"},
	{"fix of a list", unsafeFix, ovenFile, "## Traces\n\nThey cover {2} of 3 core principles («C2, C3»)."},
	{"fix of a listed title", unsafeFix, manifestFile, "| `" + sellersFile + "` | «Corn Buyers» |"},
	{"trace in the matrix", "matrix", rowsFile, millRows + "| P3 | «C2, C3» | No mold |"},
	{"reason in the matrix", "matrix", rowsFile, millRows + "| P3 | {C3} | «For Economy» |"},
	{"tick", "matrix", ticksFile, ticksHead + "| Mill | ✓ | ✓ | «✓» | {3} |"},
	{"count of ticks", "matrix", ticksFile, ticksHead + "| Mill | ✓ | ✓ | {✓} | «3» |"},
}

// A decoration is markup that a person may put anywhere. In its form, % is the text that it encloses.
type decoration struct {
	name, form, definition string
	// isWords means that a command may replace it with the text, as long as no part of it stays behind.
	isWords bool
}

// A quick run has only the first three.
var decorations = []decoration{
	{name: "autolink", form: "<https://example.org/a>"},
	{name: "comment", form: "<!-- ask Bo -->"},
	{name: "footnote", form: "[^law]", definition: "[^law]: The law says so."},
	{name: "email address", form: "<bo@example.org>"},
	{name: "image", form: "![new](https://example.org/new.svg)"},
	{name: "link", form: "[%](https://example.org/b)"},
	{name: "reference link", form: "[%][shop]", definition: "[shop]: https://example.org/c"},
	{name: "element", form: "<kbd>%</kbd>"},
	{name: "anchor", form: `<a id="here"></a>`},
	{name: "line break", form: "<br>"},
	{name: "superscript", form: "<sup>2</sup>"},
	{name: "strikethrough", form: "~~%~~"},
	{name: "emphasis", form: "*%*", isWords: true},
	{name: "strong emphasis", form: "**%**", isWords: true},
	{name: "escape", form: `\*`, isWords: true},
	{name: "entity", form: "&#38;", isWords: true},
}

var (
	toDecorate  = regexp.MustCompile(`«.*»`)
	replaceable = regexp.MustCompile(`(?s)«.*»|\{.*?\}`)
	removeMarks = strings.NewReplacer("«", "", "»", "", "{", "", "}", "").Replace
)

// positions returns some text with the decoration in each position, and with the marks «…» around the old words.
func (d decoration) positions(text string) map[string]string {
	around := func(words string) string { return strings.Replace(d.form, "%", words, 1) }
	alone := around("aside")
	first, rest, hasRest := strings.Cut(text, " ")
	all := map[string]string{"before": alone + " «" + text + "»", "after": "«" + text + "» " + alone}
	if d.isWords {
		all = map[string]string{"before": "«" + alone + " " + text + "»", "after": "«" + text + " " + alone + "»"}
	}
	all["at the start"] = "«" + alone + text + "»"
	all["at the end"] = "«" + text + alone + "»"
	if hasRest {
		all["inside"] = "«" + first + " " + alone + " " + rest + "»"
	}
	if alone != d.form {
		all["around"] = "«" + around(text) + "»"
	}
	if alone != d.form && hasRest {
		all["around the first word"] = "«" + around(first) + " " + rest + "»"
	}
	return all
}

// isIntactIn reports whether a text has the whole decoration, or nothing of one that may be replaced.
func (d decoration) isIntactIn(text string) bool {
	start, end, _ := strings.Cut(d.form, "%")
	_, rest, hasStart := strings.Cut(text, start)
	if hasStart && strings.Contains(rest, end) {
		return true
	}
	const remains = `*\&;`
	return d.isWords && !strings.ContainsAny(text, remains)
}

// TestNoCommandDamagesText also compares a record of the trials with a file in testdata. So it fails if a command adds
// other words, or refuses more often. To accept such a change, run it with -update, both as a quick and as a long test.
func TestNoCommandDamagesText(t *testing.T) {
	t.Setenv("PATH", "") // so that no command waits for git
	path := "testdata/text_damage_quick.txt"
	if longtest.Enabled() {
		path = "testdata/text_damage_long.txt"
	}
	recorded := strings.Split(read(t, path), "\n")
	records := make([]string, len(editKinds))
	if *update {
		t.Cleanup(func() { put(t, path, strings.Join(records, "\n")+"\n") })
	}
	for i, kind := range editKinds {
		t.Run(kind.name, func(t *testing.T) {
			t.Parallel()
			records[i] = kind.tryAll(t)
			if !*update && !slices.Contains(recorded, records[i]) {
				t.Errorf("%s doesn't have this line:\n%s", path, records[i])
			}
		})
	}
}

// tryAll runs the trials of a kind. It returns their record, such as "heading: 9 of 12 decorated trials edit; added:
// Rates". The record repeats a word if one trial adds it several times.
func (kind editKind) tryAll(t *testing.T) string {
	marked := toDecorate.FindString(kind.text)
	hasChanged, mostAdded := kind.try(t, marked, decoration{})
	if !hasChanged {
		t.Fatal("the command doesn't edit the plain text, so this kind tests nothing")
	}
	trials, edits := 0, 0
	for _, d := range decorations[:longtest.Size(3, len(decorations))] {
		for position, decorated := range d.positions(removeMarks(marked)) {
			t.Run(d.name+" "+position, func(t *testing.T) {
				hasChanged, added := kind.try(t, decorated, d)
				trials++
				if hasChanged {
					edits++
				}
				for text, count := range added {
					mostAdded[text] = max(mostAdded[text], count)
				}
			})
		}
	}
	record := fmt.Sprintf("%s: %d of %d decorated trials edit; added:", kind.name, edits, trials)
	for _, text := range slices.Sorted(maps.Keys(mostAdded)) {
		record += strings.Repeat(" "+text, mostAdded[text])
	}
	return record
}

// try runs the command on a corpus with a decorated text, and checks each file. It reports whether that text's file has
// changed, and returns the result of [addedTokens].
func (kind editKind) try(t *testing.T, decorated string, d decoration) (hasChanged bool, added map[string]int) {
	text := toDecorate.ReplaceAllLiteralString(kind.text, decorated) + "\n"
	if !strings.Contains(text, "§") {
		text += "§"
	}
	files := maps.Clone(undecorated)
	files[kind.path] += strings.Replace(text, "§", "\n"+d.definition+"\n", 1)
	dir := t.TempDir()
	for path, content := range files {
		put(t, filepath.Join(dir, path), removeMarks(content))
	}
	before := removeMarks(files[kind.path])
	headings := parse.Bytes(kind.path, []byte(before)).Sections
	_, output := atelier(dir, strings.Replace(kind.command, "ANCHOR", headings[len(headings)-1].Anchor, 1))

	after := readFolder(t, dir)
	for path, content := range files {
		now, exists := after[path]
		if !exists { // it has moved
			now = strings.Join(slices.Collect(maps.Values(after)), "\n")
		}
		if lost := firstLost(content, now); lost != "" {
			t.Errorf("%s has lost %q. It was:\n%s\nIt is:\n%s\n%s", path, lost, content, now, output)
		}
	}
	if now := after[kind.path]; !d.isIntactIn(now) {
		t.Errorf("the decoration is damaged. The file was:\n%s\nIt is:\n%s\n%s", before, now, output)
	}
	return after[kind.path] != before, addedTokens(files, after)
}

var (
	token = regexp.MustCompile(`\w+|[^\w\s|]`)
	// generated matches a generated block, or a new table of former names.
	generated = regexp.MustCompile(`(?s:<!-- atelier:begin .*?<!-- atelier:end -->)|## Former Names\n\n.*\n\| --- .*(\n\|.*)*`)
)

// addedTokens counts the words and signs that some marked files have gained. It leaves out what atelier generates.
func addedTokens(marked, after map[string]string) map[string]int {
	counts := map[string]int{}
	for path, content := range after {
		if _, existed := marked[path]; existed || !strings.HasPrefix(path, "matrix/") {
			for _, t := range token.FindAllString(generated.ReplaceAllString(content, ""), -1) {
				counts[t]++
			}
		}
	}
	for _, content := range marked {
		for _, t := range token.FindAllString(removeMarks(content), -1) {
			counts[t]--
		}
	}
	maps.DeleteFunc(counts, func(_ string, count int) bool { return count <= 0 })
	return counts
}

// firstLost returns the first part of a marked text that a new text lacks, or "". The parts must keep their order and
// their spaces, but there can be new lines between them.
func firstLost(marked, now string) string {
	for part := range strings.SplitSeq(replaceable.ReplaceAllString(marked, "\n"), "\n") {
		var found bool
		if _, now, found = strings.Cut(now, part); !found {
			return part
		}
	}
	return ""
}
