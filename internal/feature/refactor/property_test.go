package refactor_test

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"atelier/internal/base/diag"
	"atelier/internal/base/longtest"
	"atelier/internal/base/source"
	"atelier/internal/check/report"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/feature/generate"
	"atelier/internal/feature/refactor"
	"atelier/internal/workspace"
	"atelier/site"
	"atelier/site/routes"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// A trial is a model and the folder that must match it.
type trial struct {
	*testing.T
	*model
	workspace *workspace.Workspace
	random    *rand.Rand
}

func newTrial(t *testing.T, seed uint64) *trial {
	m, dir := newModel(), t.TempDir()
	must(0, os.CopyFS(dir, corpustest.FS(m.files())))
	tr := &trial{t, m, must(workspace.Open(workspace.Options{Dir: dir})), rand.New(rand.NewPCG(seed, 0))}
	t.Cleanup(tr.workspace.Close)
	s := tr.snapshot()
	must(tr.workspace.Apply(context.Background(), must(generate.Matrix.Changes(s.Corpus(), s.FS()))))
	return tr
}

func (t *trial) snapshot() *workspace.Snapshot { return must(t.workspace.Snapshot(t.Context())) }

func (t *trial) read(name string) string {
	return string(must(os.ReadFile(path.Join(t.workspace.Dir(), name))))
}

func (t *trial) apply(operation refactor.Operation) {
	result, err := t.snapshot().Refactor(t.Context(), operation)
	if err != nil {
		t.Fatal(err)
	}
	t.Log(result.Summary)
	must(0, must(t.workspace.Begin("test")).Commit(context.Background(), result.Changes))
}

// pick returns one of a few words, so that old names come back.
func (t *trial) pick(words string, taken ...string) string {
	free := slices.DeleteFunc(strings.Split(words, ","), func(word string) bool { return slices.Contains(taken, word) })
	return free[t.random.IntN(len(free))]
}

// step applies a random operation to both the model and the folder.
func (t *trial) step(n int) {
	which := t.random.IntN(2)
	d := t.domains[which]
	// Each domain has its own names, because a former name can't go to another owner.
	names := []string{"alpha,charlie,echo", "bravo,delta,foxtrot"}[which]
	items := []string{"item-alpha,endless-wait,lost-write", "item-bravo,silent-drop,stale-read"}[which]
	at := t.random.IntN(len(d.principles))
	p, next := d.principles[at], d.principles[(at+1)%len(d.principles)]
	name, title := d.name+"/"+p.id(), t.pick("Short,Extraordinary,Größere")+" Rule"+string(rune('a'+n))
	switch kind := t.random.IntN(9); {
	case kind == 0:
		t.core = title
		t.apply(refactor.Rename("C1", title))
	case kind == 1:
		old := d.document()
		d.topic = t.pick("topic,guide,notes", d.topic)
		t.apply(refactor.Rename(old, d.document()))
	case kind == 2:
		old := d.name
		d.name = t.pick(names, old)
		t.apply(refactor.Rename("domains/"+old, "domains/"+d.name))
	case kind == 3:
		old := d.heading
		d.heading = t.pick("Some Section,Hedging,Why & How?", old)
		t.apply(refactor.Rename(d.document()+"#"+old, d.heading))
	case kind == 4:
		old := d.item
		d.item = t.pick(items, old)
		t.apply(refactor.Rename(old, d.item))
	case kind == 5:
		t.insert(d, at, title)
	case kind == 6 && next != p:
		d.remove(p)
		for i := range d.cited {
			if d.cited[i] == p {
				d.cited[i] = next
			}
		}
		t.apply(refactor.Retire(name, "The next one covers it", next.id()))
	case kind == 7 && !slices.Contains(d.cited[:], p):
		d.remove(p)
		t.apply(refactor.Retire(name, "No longer needed", ""))
	default:
		p.title = title
		t.apply(refactor.Rename(name, title))
	}
}

// insert adds a principle, and writes its prose as an author would.
func (t *trial) insert(d *domain, after int, title string) {
	t.apply(refactor.NewPrinciple(d.name, title, d.principles[after].id()))
	d.highest++
	d.principles = slices.Insert(d.principles, after+1, &principle{d.highest, title})
	old := t.read(d.first())
	text := strings.NewReplacer(title+"\n", title+"\n\n"+t.statement()+"\n", "| | |\n", "| C1 | It holds |\n", "\n| | ", fmt.Sprintf("\n| Mistake %d | ", d.highest)).Replace(old)
	must(t.workspace.Apply(context.Background(), []source.Change{{Path: d.first(), Old: []byte(old), New: []byte(text)}}))
	must(t.workspace.Apply(context.Background(), generate.Refresh(t.snapshot().Corpus())))
}

func (t *trial) compareWithModel() {
	for _, d := range t.domains {
		principles, _, _ := strings.Cut(t.read(d.first()), "| Mistake")
		if diff := cmp.Diff(t.principlesText(d)+t.topicText(d), principles+t.read(d.document())); diff != "" {
			t.Fatalf("%s (-want +got):\n%s", d.name, diff)
		}
	}
	findings, _ := must(t.snapshot().Check(t.Context(), workspace.CheckOptions{})).NotBaselined()
	for _, d := range findings {
		if d.Severity == diag.Error {
			t.Fatalf("%s\n%s", report.Concise(d), t.read("MANIFEST.md"))
		}
	}
}

var redirect = regexp.MustCompile(`content="0; url=([^"#]+)`)

// requirePages checks that each URL leads to a page of the site, other than the home page.
func (t *trial) requirePages(urls map[string]bool) {
	s, pages := t.snapshot(), map[string]string{}
	var mu sync.Mutex
	must(0, must(site.Prepare(s.Corpus(), s.FS(), site.Options{})).Each(t.Context(), func(name string, write func(io.Writer) error) error {
		var page strings.Builder
		err := write(&page)
		mu.Lock()
		defer mu.Unlock()
		pages[routes.FoldPath(name)] = page.String()
		return err
	}))
	for url := range urls {
		target := url
		if match := redirect.FindStringSubmatch(pages[url]); match != nil {
			target = path.Join(path.Dir(url), match[1])
		}
		if pages[target] == "" || redirect.MatchString(pages[target]) || target == routes.HomePage {
			t.Errorf("%s leads nowhere\n%s", url, t.read("MANIFEST.md"))
		}
	}
}

func TestRandomSequences(t *testing.T) {
	for seed := range uint64(longtest.Size(2, 200)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tr, urls := newTrial(t, seed), map[string]bool{}
			for n := range 8 {
				for _, url := range routes.Assign(tr.snapshot().Corpus()).Claimed() {
					if path.Ext(url) == ".html" && path.Dir(url) != "." {
						urls[url] = true
					}
				}
				tr.step(n)
				tr.compareWithModel()
			}
			tr.requirePages(urls)
		})
	}
}
