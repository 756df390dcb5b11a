// Package xslices has the slice functions that the standard library lacks.
package xslices

import "sort"

// Map returns the result of a function for each item. The result is never nil, so it is
// always a list in JSON.
func Map[T, R any](items []T, f func(T) R) []R {
	out := make([]R, len(items))
	for i, item := range items {
		out[i] = f(item)
	}
	return out
}

// Filter returns a new slice with the items for which keep returns true.
func Filter[T any](items []T, keep func(T) bool) []T {
	var out []T
	for _, item := range items {
		if keep(item) {
			out = append(out, item)
		}
	}
	return out
}

// Between returns the part of a slice whose keys are in the range [start, end), without copying it. The slice must be
// sorted by that key.
func Between[T any](sorted []T, start, end int, key func(T) int) []T {
	first := sort.Search(len(sorted), func(i int) bool { return key(sorted[i]) >= start })
	after := sort.Search(len(sorted), func(i int) bool { return key(sorted[i]) >= end })
	return sorted[first:max(first, after)]
}
