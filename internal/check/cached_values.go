package check

import (
	"sync"

	"atelier/internal/corpus"
)

// A Shared is a value that several rules need, and that each check computes at most once. Declare it as a variable of
// your package. That variable is its key, so it can't get the value of another function.
type Shared[T any] struct{ compute func(*corpus.Corpus) T }

// NewShared declares a value of the whole corpus.
func NewShared[T any](compute func(*corpus.Corpus) T) *Shared[T] { return &Shared[T]{compute} }

// Get returns the value, which rules must not change. It is safe for concurrent use.
func (s *Shared[T]) Get(p *Pass) T {
	return cached(&p.runner.shared, s, func() T { return s.compute(p.Corpus) })
}

// A PerDocument is like a [Shared], with one value for each document. The Document functions of all rules share it.
type PerDocument[T any] struct {
	compute func(*Pass, *corpus.Document) T
}

// NewPerDocument declares a value of a document. Any rule may be the one that computes it, so it must report nothing.
func NewPerDocument[T any](compute func(*Pass, *corpus.Document) T) *PerDocument[T] {
	return &PerDocument[T]{compute}
}

// Get returns the value for a document. It is safe for concurrent use.
func (s *PerDocument[T]) Get(p *Pass, d *corpus.Document) T {
	return cached(&p.perDocument, [2]any{s, d}, func() T { return s.compute(p, d) })
}

func cached[T any](values *sync.Map, key any, compute func() T) T {
	once, isKnown := values.Load(key)
	if !isKnown {
		once, _ = values.LoadOrStore(key, sync.OnceValue(compute))
	}
	return once.(func() T)()
}
