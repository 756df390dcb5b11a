package rules

import (
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var registerUnmetDuty = &check.Rule{
	Name:     "register/unmet-duty",
	Severity: diag.Warning,
	Summary:  "an id requires a table or a code block, but no section annotated with it has one",
	Part:     keepDuties,
	Run: func(p *check.Pass) {
		c := p.Corpus
		sections, cited := map[*corpus.Entry][]dutySection{}, map[*corpus.Entry][]diag.Related{}
		for _, s := range check.Kept[dutySection](p) {
			if s.title == "" {
				cited[s.entry] = append(cited[s.entry], s.at)
			} else {
				sections[s.entry] = append(sections[s.entry], s)
			}
		}
		for _, r := range c.Registers {
			for _, e := range r.Entries {
				if c.Entry(e.ID) != e || ragged(e.Row) || !owed(c, e) {
					continue // only the first row of an id counts
				}
				for _, duty := range []string{"table", "fence"} {
					met := slices.ContainsFunc(sections[e], func(s dutySection) bool { return s.holds[duty] })
					if strings.Contains(e.Requires, duty) && !met {
						p.Report(unmetDuty(c, e, duty, sections[e], cited[e]))
					}
				}
			}
		}
	},
}

func unmetDuty(c *corpus.Corpus, e *corpus.Entry, duty string, sections []dutySection, cited []diag.Related) *diag.Diagnostic {
	what := strings.Replace(duty, "fence", "code block", 1)
	found := diag.At(e.Register.Document.File, requiresCell(e), e.ID+" "+duty).About(".").
		Say("“%s” requires a %s, but no section is annotated with this id", e.ID, what).
		Help("add “(%s)” to the heading of the section with the %s, or remove the requirement from the register", e.ID, what)
	if len(sections) == 0 {
		found.Related = cited[:min(len(cited), mostPlaces)]
		for _, d := range c.Documents {
			if d.HidesText() { // the section may be in the hidden text
				found.About(d.Path)
			}
		}
		return found
	}
	for _, s := range sections[:min(len(sections), mostPlaces)] {
		found.See(s.at.File, s.at.Span, "this section has no "+what)
	}
	return found.Say("“%s” requires a %s, but no section annotated with this id has one", e.ID, what).
		Help("add the %s, or remove the requirement from the register", what)
}

// A dutySection is a section that is annotated with an id, and the duties that it meets.
// Without a title, it is just a citation of the id.
type dutySection struct {
	entry *corpus.Entry
	title string
	at    diag.Related
	holds map[string]bool
}

// keepDuties keeps the annotated sections of ids that have duties. It also keeps their
// citations, which show where an annotation may be missing.
func keepDuties(p *check.Pass) {
	for _, d := range p.Corpus.Documents {
		for _, s := range d.Sections {
			for _, m := range s.IDs {
				ref := d.Reference(m)
				if ref == nil || s.Block.Generated {
					continue
				}
				for _, e := range ref.Entries {
					if e.Requires != "" {
						p.Keep(d, dutySection{e, strings.Clone(s.Title), diag.Related{File: d.File, Span: s.Annotation}, dutiesMet(d, s)})
					}
				}
			}
		}
		for _, ref := range d.References {
			for _, e := range ref.Entries {
				if e.Requires != "" && d.Domain != nil && !ref.Generated && ref.Role != corpus.Defines {
					p.Keep(d, dutySection{entry: e, at: diag.Related{File: d.File, Span: ref.Span, Message: "cited here"}})
				}
			}
		}
	}
}
