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
		missingReasons(p, d)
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

// missingReasons reports principles whose text names no core, if most principles of the domain do.
func missingReasons(p *check.Pass, d *corpus.Domain) {
	silent := source.Filter(d.Principles, func(p *corpus.Principle) bool {
		return len(p.Definition.Cores) == 0 && !anyCore.MatchString(d.First.File.Slice(p.Statement))
	})
	for _, principle := range silent {
		if row := principle.Row; 2*len(silent) < len(d.Principles) && row != nil && len(row.Cores) > 0 {
			found := diag.At(d.First.File, principle.Section.Span, principle.ID()).See(d.First.File, row.Cores[0].Span, "its trace row")
			found.Severity = diag.Warning
			p.Report(found.Say("%s derives from %s in the trace table, but its text doesn't name a core principle", principle.ID(), coreList(row.Numbers())).
				Help("add a sentence such as “This derives from `%s` (the reason).”", row.Cores[0].Text))
		}
	}
}

var anyCore = regexp.MustCompile(`\bC\d`)
