package main

import (
	"fmt"
	"os"

	"atelier/internal/review"
	"atelier/internal/source"
)

// evident returns the items that a diff shows evidence for.
func (a *app) evident(o *opened, items []*review.Item, name string) ([]*review.Item, error) {
	diff, err := a.readDiff(name)
	if err != nil {
		return nil, err
	}
	patterns, faults := review.Patterns(o.corpus, items)
	if len(faults) > 0 {
		a.warn("%s can't be used: run atelier check", source.Count(len(faults), "pattern"))
	}
	found, err := diff.Find(patterns)
	if err == nil && len(found) == 0 {
		a.note("nothing to check in this change")
	}
	return found, err
}

func (a *app) readDiff(name string) (*review.Diff, error) {
	if name == "-" {
		return review.ReadDiff(a.env.stdin)
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the diff: %w", err)
	}
	defer func() { _ = file.Close() }()
	return review.ReadDiff(file)
}
