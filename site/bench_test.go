package site_test

import (
	"context"
	"testing"

	"atelier/internal/base/config"
	"atelier/internal/check"
	"atelier/internal/check/checktest"
	"atelier/internal/corpus"
	"atelier/internal/corpus/corpustest"
	"atelier/internal/corpus/filetree"
	"atelier/internal/workspace"
	"atelier/site"
	. "atelier/site/sitetest"
)

func generated(b *testing.B) (*corpus.Corpus, map[string][]byte) {
	docs := corpustest.Generate(corpustest.Size)
	c, err := corpus.Load(context.Background(), corpustest.FS(docs), config.Default())
	if err != nil {
		b.Fatal(err)
	}
	b.SetBytes(corpustest.Bytes(docs))
	return c, docs
}

// BenchmarkCheck runs every rule over a loaded corpus of 500 documents.
func BenchmarkCheck(b *testing.B) {
	c, _ := generated(b)
	all := workspace.CheckRules()
	for b.Loop() {
		for _, d := range checktest.Run(c, all, check.Options{}).Diagnostics {
			if d.Severity > 1 {
				b.Fatalf("the generated corpus is not sound: %s", d.Message)
			}
		}
	}
}

// BenchmarkBuild renders the site of a loaded corpus of 500 documents.
func BenchmarkBuild(b *testing.B) {
	c, docs := generated(b)
	for b.Loop() {
		if _, err := Render(c, corpustest.FS(docs), site.Options{}); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkSave measures a save in the preview: parsing one of 1,000 documents, linking, and rendering one
// page.
func BenchmarkSave(b *testing.B) {
	docs := corpustest.Generate(1000)
	fsys := corpustest.FS(docs)
	loader := new(corpus.Loader)
	const path = "domains/d050/topic-1.md"
	for b.Loop() {
		fsys[path].Data = append(fsys[path].Data, '\n')
		c, err := loader.Load(context.Background(), fsys, &filetree.Selection{Config: config.Default()})
		if err != nil {
			b.Fatal(err)
		}
		s, err := site.Prepare(c, fsys, site.Options{})
		if err != nil {
			b.Fatal(err)
		}
		if _, ok, err := s.Render("domains/d050/topic-1.html"); !ok || err != nil {
			b.Fatal(err)
		}
	}
}
