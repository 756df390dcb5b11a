package rules

import (
	"regexp"
	"slices"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var traceProseMismatch = &check.Rule{
	Name:     "trace/prose-mismatch",
	Severity: diag.Error,
	Summary:  "a principle's text and its trace row name different core principles",
	Part: eachDomain(func(p *check.Pass, d *corpus.Domain) {
		for _, principle := range d.Principles {
			// A missing row, an empty cell, and an undefined core have their own findings.
			if row := principle.Row; row != nil && len(row.Cores) > 0 && len(principle.Definition.Cores) > 0 && !undefinedCore(d.First, principle.Definition.Cores) {
				p.Report(proseMismatch(principle))
			}
		}
	}),
}

func proseMismatch(p *corpus.Principle) *diag.Diagnostic {
	prose, traced := corpus.CoreNumbers(p.Definition.Cores), p.Row.Numbers()
	onlyProse, onlyRow := without(prose, traced), without(traced, prose)
	if len(onlyProse)+len(onlyRow) == 0 {
		return nil
	}
	file, cell := p.Domain.First.File, p.Row.Cells[1]
	found := diag.At(file, cell.Span, p.ID()).
		Say("%s derives from %s in the trace table, but from %s in its text", p.ID(), coreList(traced), coreList(prose)).
		Help("name the same core principles in the row and in the “derives from” sentence").
		See(file, mentionsSpan(p.Definition.Cores), "the text of "+p.ID())
	if onlyCores.MatchString(file.Slice(cell.Span)) {
		found.Suggest("use the core principles from the text", cell.Span, coreList(append(without(traced, onlyRow), onlyProse...)))
	}
	return found
}

// without returns the numbers that aren't in others, in order.
func without(numbers, others []int) []int {
	return source.Filter(numbers, func(n int) bool { return !slices.Contains(others, n) })
}

// onlyCores matches a cell that a fix can replace without losing other text.
var onlyCores = regexp.MustCompile(`^(?:C\d+|[ ,–/-])*$`)

// mentionsSpan covers the mentions that are in the same block as the first mention.
func mentionsSpan(mentions []*parse.Mention) source.Span {
	span := mentions[0].Span
	for _, m := range mentions {
		if m.Block == mentions[0].Block {
			span.End = max(span.End, m.Span.End)
		}
	}
	return span
}
