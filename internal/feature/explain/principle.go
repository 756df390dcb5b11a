package explain

import (
	"fmt"
	"slices"

	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// writePrinciple writes a principle's statement, cores, violations, and citations.
func (e *explainer) writePrinciple(p *corpus.Principle) {
	e.title(p.Name(), p.Title, p.Document.File, p.Section.Span)
	e.statement(p.Document, p.Statement)
	e.derivation(p)
	if p.Trace != nil {
		e.shown[location{p.Trace.Document, p.Trace.Span}] = true
	}
	e.breaches(p)
	e.antiPatternsOf(p)
	e.citations(e.c.Citations(p))
}

// derivation lists the cores of a principle, with the reason from its trace row.
func (e *explainer) derivation(p *corpus.Principle) {
	numbers := p.CoreNumbers()
	if len(numbers) == 0 {
		return
	}
	e.part("Derives from")
	for i, n := range numbers {
		name := fmt.Sprintf("C%d", n)
		if core := e.c.CoreByNumber(n); core != nil {
			name += " " + core.Title
		}
		if i == 0 && len(numbers) > 1 {
			name += " (primary)"
		}
		e.text("  ", name)
	}
	if p.Trace != nil {
		e.line("  " + at(p.Trace.Document.File, p.Trace.Span))
		e.text("      ", quoted(p.Trace.Why))
	}
}

func quoted(text string) string {
	if text == "" {
		return ""
	}
	return "“" + text + "”"
}

// breaches lists the violations of a principle.
func (e *explainer) breaches(p *corpus.Principle) {
	var violations []entry
	for _, v := range e.c.ViolationsOf(p) {
		e.shown[location{v.Document, v.Span}] = true
		text := v.Text
		if primary, _ := v.Breaches(); !slices.Contains(primary, p) {
			text += " (secondary)"
		}
		violations = append(violations, entry{at(v.Document.File, v.Span), text})
	}
	e.list("Breached by", violations)
}

// antiPatternsOf lists the anti-patterns that breach a principle or compound its breach.
func (e *explainer) antiPatternsOf(p *corpus.Principle) {
	names := func(refs []*corpus.Reference) bool {
		return slices.ContainsFunc(refs, func(ref *corpus.Reference) bool { return ref.Principle == p })
	}
	var patterns []entry
	for _, a := range e.c.AntiPatterns {
		how := ""
		switch {
		case names(a.Breaches):
			how = "breaches it"
		case names(a.Compounds):
			how = "compounds"
		default:
			continue
		}
		e.shown[location{a.Document, a.Row.Span}] = true
		text := fmt.Sprintf("%s (%s): %s", a.ID, how, a.Summary)
		patterns = append(patterns, entry{at(a.Document.File, a.Span), text})
	}
	e.list("Anti-patterns", patterns)
}

// writeCore writes a core principle, the principles that derive from it, and its citations.
func (e *explainer) writeCore(core *corpus.Core) {
	e.title(core.ID(), core.Title, core.Document.File, core.Section.Span)
	e.statement(core.Document, core.Statement)
	e.derivedFrom(core.Number)
	e.citations(e.c.CoreCitations(core))
}

// writeUndefinedCore writes the citations of a core if the corpus has no core document.
func (e *explainer) writeUndefinedCore(number int) bool {
	refs := xslices.Filter(slices.Collect(e.c.References()), func(ref *corpus.Reference) bool {
		return ref.Kind == corpus.ToCore && ref.Mention != nil && ref.Mention.Number == number && !ref.Generated
	})
	if len(refs) == 0 {
		return false
	}
	e.text("", fmt.Sprintf("C%d — no core document defines it", number))
	e.derivedFrom(number)
	e.citations(refs)
	return true
}

// derivedFrom lists the principles that derive from a core.
func (e *explainer) derivedFrom(number int) {
	var derived []entry
	for _, d := range e.c.Domains {
		for _, p := range d.Principles {
			numbers := p.CoreNumbers()
			i := slices.Index(numbers, number)
			if i < 0 {
				continue
			}
			for _, m := range p.Definition.Section.DerivesFrom {
				e.shown[location{p.Document, m.Span}] = true
			}
			text := fmt.Sprintf("%s %s", p.Name(), p.Title)
			place := at(d.First.File, p.Section.Span)
			if i == 0 {
				text += " (primary)"
			}
			if p.Trace != nil {
				e.shown[location{p.Trace.Document, p.Trace.Span}] = true
				place = at(p.Trace.Document.File, p.Trace.Span)
				if p.Trace.Why != "" {
					text += ": " + p.Trace.Why
				}
			}
			derived = append(derived, entry{place, text})
		}
	}
	e.list("Derived from it", derived)
}

// writeCores writes what the core document defines.
func (e *explainer) writeCores() {
	d := e.c.Core
	e.introduce("core", d)
	var cores []entry
	for _, core := range e.c.Cores {
		derived := len(e.c.DerivedFrom(core))
		text := fmt.Sprintf("%s %s: the source of %s", core.ID(), core.Title, plaintext.Count(derived, "principle"))
		cores = append(cores, entry{at(d.File, core.Section.Span), text})
	}
	e.list("Core principles", cores)
	e.linked(d)
}

// introduce starts the page of a document that defines principles.
func (e *explainer) introduce(name string, d *corpus.Document) {
	e.title(name, d.Title, d.File, d.TitleSpan)
	if s := e.status(d); s != "" {
		e.line(s)
	}
	e.opening(d)
}

// opening writes the paragraph that directly follows a document's title.
func (e *explainer) opening(d *corpus.Document) {
	for _, b := range d.Blocks {
		if b.Span.Start < d.TitleSpan.End {
			continue
		}
		if b.Kind == parse.ParagraphBlock && !b.Generated {
			e.line("")
			e.paragraph(d, b)
		}
		return
	}
}
