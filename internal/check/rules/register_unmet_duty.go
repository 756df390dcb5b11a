package rules

import (
	"fmt"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var registerUnmetDuty = &check.Rule{
	Name:     "register/unmet-duty",
	Severity: diag.Warning,
	Summary:  "an id requires a table or a fence, and no section annotated with it has one",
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
					continue // of two rows with one id the first counts
				}
				for _, duty := range []string{"table", "fence"} {
					if !strings.Contains(e.Requires, duty) {
						continue
					}
					met := slices.ContainsFunc(sections[e], func(s dutySection) bool { return s.holds[duty] })
					if !met {
						p.Report(unmetDuty(c, e, duty, sections[e], cited[e]))
					}
				}
			}
		}
	},
}

func unmetDuty(c *corpus.Corpus, e *corpus.Entry, duty string, sections []dutySection, cited []diag.Related) *diag.Diagnostic {
	doc := e.Register.Document
	found := &diag.Diagnostic{
		File: doc.File, Span: requiresCell(e), Target: e.ID + " " + duty, Paths: []string{"."},
		Message: fmt.Sprintf("“%s” requires a %s, and no section is annotated with it", e.ID, duty),
		Hint:    fmt.Sprintf("write (%s) after the heading of the section with the %s, or remove the requirement from the register", e.ID, duty),
	}
	if len(sections) == 0 {
		found.Related = cited[:min(len(cited), mostPlaces)]
		for _, d := range c.Documents {
			if d.HidesText() { // the section can be there
				found.Paths = append(found.Paths, d.Path)
			}
		}
		return found
	}
	found.Hint = fmt.Sprintf("add the %s to a section that the id stands for, or take the duty out of the register", duty)
	found.Message = fmt.Sprintf("“%s” requires a %s, and none of the %d sections annotated with it has one", e.ID, duty, len(sections))
	if len(sections) == 1 {
		found.Message = fmt.Sprintf("“%s” requires a %s, and the one section annotated with it, %s, has none", e.ID, duty, inQuotes(sections[0].title))
	}
	for _, s := range sections {
		if len(found.Related) < mostPlaces {
			s.at.Message = fmt.Sprintf("annotated with %s, and there is no %s below", e.ID, duty)
			found.Related = append(found.Related, s.at)
		}
	}
	return found
}

// A dutySection is a section whose heading names an id with duties, and which of them it meets.
// Without a title, it is only a place that names the id.
type dutySection struct {
	entry *corpus.Entry
	title string
	at    diag.Related
	holds map[string]bool
}

// keepDuties keeps the sections of a part that ids with duties stand for. If an id has none,
// one of the places that name it may be the section that lacks the annotation.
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
