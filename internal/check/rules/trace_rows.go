package rules

import (
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// undefinedCore reports whether one of the cores is known not to exist.
func undefinedCore(d *corpus.Document, cores []*parse.Mention) bool {
	return slices.ContainsFunc(cores, func(m *parse.Mention) bool {
		ref := d.Reference(m)
		return ref != nil && ref.Status == corpus.Dangling
	})
}

// fullName is "P4 Title".
func fullName(p *corpus.Principle) string {
	return p.ID() + strings.TrimRight(" "+source.OneLine(p.Title), " ")
}

// atTraceTable points at the header of a domain's trace table.
func atTraceTable(d *corpus.Domain) diag.Related {
	return diag.Related{File: d.First.File, Span: d.Trace.Table.Header[0].Span, Message: "the trace table"}
}

// titleOrPath is the title of a document, or its path without one.
func titleOrPath(d *corpus.Document) string {
	if d.Title != "" {
		return d.Title
	}
	return d.Path
}
