package mutation

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"atelier/internal/base/diag"
	"atelier/internal/base/longtest"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/workspace"
)

// sampled is the number of principles that are renamed in a quick run.
const sampled = 8

// TestRenames renames principles and leaves the other documents as they are. Each
// place that a plain text search finds with the old title must be in the one finding.
func TestRenames(t *testing.T) {
	corpora := map[string]map[string][]byte{}
	if longtest.Enabled() {
		corpora["own"] = ownFiles(t)
	}
	for sample, root := range corpustest.Samples(t) {
		corpora[sample] = map[string][]byte{}
		names, _ := fs.Glob(os.DirFS(root), "domains/*/*.md") // the pattern is valid
		for _, name := range names {
			data, err := os.ReadFile(path.Join(root, name))
			if err != nil {
				t.Fatal(err)
			}
			corpora[sample][name] = data
		}
	}
	for name, files := range corpora {
		t.Run(name, func(t *testing.T) {
			r := &renamer{prose: map[string]string{}, bench: bench{loader: new(corpus.Loader), files: files, every: slices.DeleteFunc(workspace.CheckRules(), func(r *check.Rule) bool {
				return r.Name != "reference/title-mismatch"
			})}}
			for name, data := range files {
				r.prose[name] = proseOf(data)
			}
			all := r.cited()
			step := 1
			if !longtest.Enabled() {
				step = max(1, len(all)/sampled)
			}
			renamed, places := 0, 0
			for i := 0; i < len(all); i += step {
				for way, change := range []func(heading, string) []byte{r.inHeading, r.inHeadingAndRow, r.inDocument} {
					h := all[i]
					changed := maps.Clone(files)
					title := newTitle(h.title, i/step+way)
					changed[h.path] = change(h, title)
					renamed++
					places += r.compare(t, h, title, changed)
				}
			}
			t.Logf("%d renames with %d stale places", renamed, places)
			if renamed == 0 || places < 2*renamed {
				t.Errorf("only %d stale places after %d renames", places, renamed)
			}
		})
	}
}

// newTitle returns another title: one that shares nothing with the old one, one with another
// word, or one that is longer or shorter.
func newTitle(old string, kind int) string {
	words := strings.Fields(old)
	switch last := len(words) - 1; {
	case kind%4 == 0:
		return "Nobody Knows, Everybody Guesses"
	case kind%4 == 1 || last == 0:
		words[last] = "Renamed"
	case kind%4 == 2:
		return old + ", and Then Some"
	default:
		for words = words[:last]; len(words) > 1 && words[len(words)-1] == strings.ToLower(words[len(words)-1]); {
			words = words[:len(words)-1] // "Failures are" isn't a title
		}
	}
	return strings.Join(words, " ")
}

// A renamer renames principles in a corpus of files.
type renamer struct {
	bench
	prose map[string]string // of each file
}

// A heading defines a principle or core.
type heading struct{ path, id, title string }

var definition = regexp.MustCompile(`(?m)^### ([PC]\d+)\. (.+)$`)

// cited returns the headings whose titles another document cites, each number and title
// once: if two domains have the same, a text search can't tell them apart.
func (r *renamer) cited() []heading {
	count := map[string]int{}
	var all []heading
	for _, name := range slices.Sorted(maps.Keys(r.files)) {
		if path.Base(name) != "first-principles.md" {
			continue
		}
		for _, m := range definition.FindAllSubmatch(r.files[name], -1) {
			h := heading{name, string(m[1]), string(m[2])}
			all = append(all, h)
			count[h.id+h.title]++
		}
	}
	return slices.DeleteFunc(all, func(h heading) bool {
		elsewhere := maps.Clone(r.prose)
		delete(elsewhere, h.path)
		return count[h.id+h.title] > 1 || len(stalePlaces(elsewhere, h, "")) == 0
	})
}

func (r *renamer) inHeading(h heading, title string) []byte {
	return replaced(r.files[h.path], "### "+h.id+". "+h.title+"\n", "### "+h.id+". "+title+"\n")
}

func (r *renamer) inHeadingAndRow(h heading, title string) []byte {
	return replaced(r.inHeading(h, title), "\n| "+h.id+" "+h.title+" |", "\n| "+h.id+" "+title+" |")
}

func (r *renamer) inDocument(h heading, title string) []byte {
	return wrapped(h.title).ReplaceAllLiteral(r.files[h.path], []byte(title))
}

func replaced(text []byte, before, after string) []byte {
	return []byte(strings.Replace(string(text), before, after, 1))
}

// wrapped matches a text that may wrap, also in a quote.
func wrapped(text string) *regexp.Regexp {
	return regexp.MustCompile(strings.Join(strings.Fields(regexp.QuoteMeta(text)), `[\s>]+`))
}

// hidden matches everything but prose: code blocks and generated blocks.
var hidden = regexp.MustCompile("(?ms)^```.*?^```$|^<!-- atelier:begin.*?^<!-- atelier:end")

func proseOf(data []byte) string {
	return string(hidden.ReplaceAllFunc(data, func(s []byte) []byte { return bytes.Repeat([]byte(" "), len(s)) }))
}

// stalePlaces returns the offsets at which the old title of a heading follows its number, by
// file. Nothing is stale if the title is only in running text, where it may be a remark.
func stalePlaces(prose map[string]string, h heading, title string) []string {
	follows := regexp.MustCompile("^[`*]*(?: —)?[\\s>]+\\(?(" + wrapped(h.title).String() + `)\b`)
	var out []string
	strict := false
	for name, text := range prose {
		for at := 0; ; {
			next := strings.Index(text[at:], h.id)
			if next < 0 {
				break
			}
			at += next + len(h.id)
			m := follows.FindStringSubmatchIndex(text[at:])
			if m == nil || (len(title) > len(h.title) && wrapped(title).MatchString(text[at+m[2]:min(len(text), at+m[2]+len(title)+10)])) {
				continue
			}
			out = append(out, fmt.Sprintf("%s:%d", name, at+m[2]))
			line := text[strings.LastIndexByte(text[:at], '\n')+1:]
			strict = strict || strings.ContainsRune("#|>", rune(line[0])) || text[at-len(h.id)-1] == '`'
		}
	}
	if !strict {
		return nil
	}
	slices.Sort(out)
	return out
}

// compare checks a corpus after a rename, and again after all fixes that it offers. It
// returns the number of stale places.
func (r *renamer) compare(t *testing.T, h heading, title string, changed map[string][]byte) int {
	t.Helper()
	prose := maps.Clone(r.prose)
	prose[h.path] = proseOf(changed[h.path])
	want := stalePlaces(prose, h, title)
	out := checktest.Run(r.load(changed), r.every, check.Options{})
	if len(want) == 0 { // a title that is only in running text can get a warning, but no error
		out = out.Filter(func(i int) bool { return out.Diagnostics[i].Severity == diag.Error })
	}
	var got []string
	for _, d := range out.Diagnostics {
		got = append(got, fmt.Sprintf("%s:%d", d.File.Path, d.Span.Start))
		if d.Fix != nil && slices.ContainsFunc(d.Fix.Edits, func(e diag.Edit) bool { return e.File.Path != d.File.Path || e.Span.End < d.Span.Start }) {
			t.Errorf("%s: the fix changes another place", concise(d))
		}
	}
	slices.Sort(got)
	if !slices.Equal(want, got) {
		t.Errorf("%s %s “%s” -> “%s”:\nwant %v\ngot  %v", h.path, h.id, h.title, title, want, got)
	}
	if joined := out.Grouped().Diagnostics; len(joined) != min(1, len(want)) {
		t.Errorf("%s %s “%s” -> “%s”: %d findings", h.path, h.id, h.title, title, len(joined))
	}
	// Once the defining document is consistent, a rename looks like a deletion, so it needs no fix.
	if !slices.ContainsFunc(out.Diagnostics, func(d *diag.Diagnostic) bool { return d.File.Path == h.path }) {
		return len(want)
	}
	r.fix(out.Diagnostics, changed)
	for _, d := range checktest.Run(r.load(changed), r.every, check.Options{}).Diagnostics {
		t.Errorf("%s %s “%s” -> “%s”: after the fixes: %s", h.path, h.id, h.title, title, concise(d))
	}
	return len(want)
}

// fix applies the fixes of findings, safe or not.
func (r *renamer) fix(ds []*diag.Diagnostic, files map[string][]byte) {
	edits := map[string][]diag.Edit{}
	for _, d := range ds {
		if d.Fix != nil {
			edits[d.File.Path] = append(edits[d.File.Path], d.Fix.Edits...)
		}
	}
	for name, list := range edits {
		files[name], _ = diag.Apply(list[0].File, list)
	}
}
