package corpus_test

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/corpus/filetree"
	"atelier/internal/feature/modeljson"
	"atelier/internal/parse"
)

// TestLoader checks that cached and fresh loads produce the same model, even after a change.
func TestLoader(t *testing.T) {
	docs := corpustest.Generate(40)
	loader := new(corpus.Loader)
	model := func(load func() (*corpus.Corpus, error)) string {
		c, err := load()
		if err != nil {
			t.Fatal(err)
		}
		data, err := json.Marshal(modeljson.NewModel(c))
		if err != nil {
			t.Fatal(err)
		}
		return string(data)
	}
	for _, change := range []string{"", "\nSee `domains/d001/topic-1.md` and P2.\n", "\n### P4. More\n"} {
		docs["domains/d000/first-principles.md"] = append(docs["domains/d000/first-principles.md"], change...)
		fsys := corpustest.FS(docs)
		warm := model(func() (*corpus.Corpus, error) {
			return loader.Load(context.Background(), fsys, &filetree.Selection{Config: config.Default()})
		})
		again := model(func() (*corpus.Corpus, error) {
			return loader.Load(context.Background(), fsys, &filetree.Selection{Config: config.Default()})
		})
		cold := model(func() (*corpus.Corpus, error) { return corpus.Load(context.Background(), fsys, config.Default()) })
		if warm != cold || again != cold {
			t.Errorf("after %q a load with kept documents differs", change)
		}
	}
}

// BenchmarkReload links a corpus of 500 documents of which one changed.
func BenchmarkReload(b *testing.B) {
	docs := corpustest.Generate(corpustest.Size)
	fsys := corpustest.FS(docs)
	loader := new(corpus.Loader)
	n := 0
	for b.Loop() {
		n++
		fsys["MANIFEST.md"].Data = append(fsys["MANIFEST.md"].Data, '\n')
		if _, err := loader.Load(context.Background(), fsys, &filetree.Selection{Config: config.Default()}); err != nil {
			b.Fatal(err)
		}
	}
}

func TestLoaderParsesOnlyChangedFiles(t *testing.T) {
	fsys, loader := corpustest.FS(corpustest.Generate(20)), new(corpus.Loader)
	seen := map[*parse.Document]bool{}
	parses := func() int {
		c, err := loader.Load(t.Context(), fsys, &filetree.Selection{Config: config.Default()})
		if err != nil {
			t.Fatal(err)
		}
		before := len(seen)
		for _, d := range c.Documents {
			seen[d.Document] = true
		}
		return len(seen) - before
	}
	cold, warm := parses(), parses()
	fsys["domains/d001/topic-1.md"].Data = []byte("# Changed\n")
	if edited := parses(); cold != len(fsys) || warm != 0 || edited != 1 {
		t.Errorf("parsed %d, %d, and %d documents; want %d, 0, and 1", cold, warm, edited, len(fsys))
	}
}

func TestLoadRefusesTooMuchText(t *testing.T) {
	line := strings.Repeat("word ", 19) + "word\n"
	text := strings.Repeat(line, 6000)
	fsys := corpustest.FS(map[string]string{"review/a.md": text, "review/b.md": text})
	cfg := config.Default()
	cfg.MaxMegabytes = 1
	_, err := corpus.Load(t.Context(), fsys, cfg)
	if err == nil || !strings.Contains(err.Error(), "has 2 MB") || !strings.Contains(err.Error(), "maxMegabytes") {
		t.Errorf("got the error %v, want one with the size and the setting", err)
	}
	cfg.MaxMegabytes = 2
	if _, err := corpus.Load(t.Context(), fsys, cfg); err != nil {
		t.Error(err)
	}
}

// canceledLater is a context that is canceled after some calls of Err.
type canceledLater struct {
	context.Context
	calls atomic.Int64 // that are left
}

func (c *canceledLater) Err() error {
	if c.calls.Add(-1) < 0 {
		return context.Canceled
	}
	return nil
}

// TestCanceledLoadReturnsNoCorpus cancels a load at each point where it asks. A corpus would lack references.
func TestCanceledLoadReturnsNoCorpus(t *testing.T) {
	files := corpustest.FS(corpustest.Generate(9))
	for calls := int64(0); ; calls++ {
		ctx := &canceledLater{Context: t.Context()}
		ctx.calls.Store(calls)
		c, err := new(corpus.Loader).Load(ctx, files, &filetree.Selection{Config: config.Default()})
		if ctx.calls.Load() >= 0 && err == nil {
			return // the load ended first
		}
		if c != nil || !errors.Is(err, context.Canceled) {
			t.Fatalf("after %d calls, the error is %v", calls, err)
		}
	}
}
