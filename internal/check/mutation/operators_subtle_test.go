package mutation

import (
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// gapFaults leave something out, or name something that almost exists.
var gapFaults = []Operator{
	{"table/invalid-cell", eachPrinciple(func(p *corpus.Principle) []Mutant {
		return []Mutant{replace(p.Document, p.Trace.Row.Cells[2].Span, "FIXME")}
	})},
	{"format/leftover", eachPrinciple(func(p *corpus.Principle) []Mutant {
		return []Mutant{insert(p.Document, p.Trace.Row.Cells[1].Span.End, ", c3", "c3")}
	})},
	{"format/unread-text", eachDerived(func(_ *Sound, d *corpus.Document) []Mutant {
		return []Mutant{replace(d, d.ViolationTables[0].Header[0].Span, "Breach")}
	})},
	{"link/missing-anchor", eachDomain(func(_ *Sound, d *corpus.Domain) []Mutant {
		if !slices.ContainsFunc(d.First.Sections, func(s *parse.Section) bool { return s.Number > 0 }) {
			return nil
		}
		return paragraphs(d.First, "For more, see §19.", "§")
	})},
	{"trace/coverage-claim", eachDomain(func(_ *Sound, d *corpus.Domain) []Mutant {
		return []Mutant{insert(d.First, d.First.TraceTable.Table.Span.Start, "All fifteen principles are here.\n\n", "fifteen")}
	})},
	{"reference/undefined", inProse(func(s *Sound, _ *corpus.Document) (string, string) {
		id := s.Corpus.AntiPatterns[0].ID
		return "Avoid `replaced" + strings.TrimPrefix(id, s.Corpus.SlugDomain(id)) + "`.", "`"
	})},
	{"trace/missing-sentence", eachPrinciple(func(p *corpus.Principle) []Mutant {
		m := Mutant{}
		for _, core := range p.Document.Mentions {
			if core.Kind == parse.CoreMention && p.Statement.Contains(core.Span.Start) {
				one := replace(p.Document, core.Span, "it")
				one.Edits = append(m.Edits, one.Edits...)
				m = one
			}
		}
		return []Mutant{at(m, p.Section.Span.Start)}
	})},
	{"derivation/missing-header", eachDerived(func(_ *Sound, d *corpus.Document) []Mutant {
		rest := source.Span{Start: d.Header.Base.Span.End, End: d.Header.Span.End}
		return []Mutant{at(replace(d, rest, "`."), d.Header.Span.Start)}
	})},
	{"roadmap/unknown-phase", eachRow(func(s *Sound, row *corpus.ManifestRow) []Mutant {
		if d := s.Document(row.Path); d == nil || d.Kind != corpus.KindDerived || row.Unphased() || linkedFromOtherDomain(s, d) {
			return nil // a later phase would also turn links into back-links
		}
		return []Mutant{replace(s.Corpus.Manifest.Document, row.SinceCell.Span, "v9.9 P9")}
	})},
}
