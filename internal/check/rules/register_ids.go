package rules

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// idReferences calls report for every register id in a document and its front matter.
func idReferences(d *corpus.Document, report func(*corpus.Reference)) {
	for _, refs := range [][]*corpus.Reference{d.Requirements, d.References} {
		for _, ref := range refs {
			if ref.Kind == corpus.ToID && !ref.Generated {
				report(ref)
			}
		}
	}
}

// wrongRange says what is wrong with the form of a range of ids, or returns "".
func wrongRange(m *parse.Mention) string {
	switch {
	case m.RangeEnd == 0:
	case m.RangeEnd < m.Number:
		return "ends before it starts"
	case m.RangeEnd == m.Number:
		return "contains only one id"
	case m.RangeEnd-m.Number >= parse.MaxRange:
		return fmt.Sprintf("exceeds the limit of %d ids", parse.MaxRange)
	case m.Excess:
		return "is ignored, because earlier ranges in this document already contain thousands of ids"
	}
	return ""
}

// atEntry returns the row of a registered id as a related location.
func atEntry(e *corpus.Entry, message string) diag.Related {
	return diag.Related{File: e.Register.Document.File, Span: e.Mention.Span, Message: message}
}

// maxPlaces limits the related places of a finding, and the findings that one search returns.
const maxPlaces = 10

func registerRange(p *check.Pass, d *corpus.Document) {
	idReferences(d, func(ref *corpus.Reference) {
		if problem := wrongRange(ref.Mention); problem != "" {
			p.Report(badRange(ref, problem))
		}
	})
}

func badRange(ref *corpus.Reference, problem string) *diag.Diagnostic {
	m := ref.Mention
	found := diag.At(ref.From.File, ref.Span, ref.Text).
		Say("the range “%s” %s", ref.Text, problem).
		Help("check the first and last numbers of the range")
	first, last := m.RangeDigits()
	switch {
	case m.RangeEnd < m.Number:
		found.DidYouMean(m.Prefix + "-" + last + ".." + first)
	case m.RangeEnd == m.Number:
		found.DidYouMean(m.Prefix + "-" + first)
	}
	return found
}

func registerUndefinedID(p *check.Pass, d *corpus.Document) {
	previous := map[string]*corpus.Entry{} // by the missing id
	idReferences(d, func(ref *corpus.Reference) {
		missing := ref.MissingIDs()
		// A malformed range and a broken link have their own findings.
		if len(missing) == 0 || wrongRange(ref.Mention) != "" || inBrokenLink(ref) {
			return
		}
		id := missing[0]
		if previous[id] == nil {
			previous[id] = p.Corpus.EntryBefore(id)
		}
		p.Report(undefinedID(p.Corpus, ref, missing, previous[id]))
	})
}

// undefinedID returns the finding for one citation. All citations of an id form one group.
func undefinedID(c *corpus.Corpus, ref *corpus.Reference, missing []string, previous *corpus.Entry) *diag.Diagnostic {
	found := diag.At(ref.From.File, ref.Span, ref.Text).About(".").Say("no register defines “%s”", ref.Text).
		Help("correct the id, or add a row for it to %s", previous.Register.Document.Path)
	found.Group = missing[0]
	found.Tier = diag.TierLinks // no principle or table depends on an id
	if padded := c.Entry(ref.Correction); padded != nil {
		return found.With(atEntry(padded, "the closest match")).DidYouMean(padded.ID).SafeIf(true)
	}
	if ref.Mention.RangeEnd > 0 {
		found.Say("the range “%s” includes %s, which no register defines", ref.Text, corpus.JoinIDs(missing))
	}
	return found.With(atEntry(previous, "its row would be next to this one")).IfShown(func(d *diag.Diagnostic) {
		if near := c.Entry(ref.Suggestion()); near != nil {
			d.Related = []diag.Related{atEntry(near, "the closest match")}
			d.DidYouMean(near.ID).NoFixIf(true) // a similar number is another entry
		}
	})
}

// inBrokenLink reports whether an id is in the text of a broken link.
func inBrokenLink(ref *corpus.Reference) bool {
	if ref.Mention.Block == nil {
		return false
	}
	in, ok := ref.Mention.Block.Prose.InLink(ref.Mention.Start)
	if !ok || in.Link == nil {
		return false
	}
	link := ref.From.LinkReference(in.Link)
	return link != nil && link.Status == corpus.Dangling
}

func registerUnmetDuty(p *check.Pass) {
	c := p.Corpus
	for _, r := range c.Registers {
		for _, e := range r.Entries {
			if c.Entry(e.ID) != e || ragged(e.Row) || !isDue(c, e) {
				continue // only the first row of an id counts
			}
			for _, duty := range []string{"table", "fence"} {
				if !strings.Contains(e.Requires, duty) {
					continue
				}
				sections := annotatedWith(c, e)
				meetsDuty := func(s corpus.AnnotatedSection) bool { return dutiesMet(s.Document, s.Section)[duty] }
				if !slices.ContainsFunc(sections, meetsDuty) {
					p.Report(unmetDuty(c, e, duty, sections))
				}
			}
		}
	}
}

// annotatedWith returns the sections whose annotation names an id.
func annotatedWith(c *corpus.Corpus, e *corpus.Entry) []corpus.AnnotatedSection {
	var sections []corpus.AnnotatedSection
	for _, ref := range c.EntryCitations(e) {
		s := ref.Mention.Block.Section
		if s != nil && slices.Contains(s.IDs, ref.Mention) {
			sections = append(sections, corpus.AnnotatedSection{Document: ref.From, Section: s})
		}
	}
	return sections
}

func unmetDuty(c *corpus.Corpus, e *corpus.Entry, duty string, sections []corpus.AnnotatedSection) *diag.Diagnostic {
	what := strings.Replace(duty, "fence", "code block", 1)
	found := diag.At(e.Register.Document.File, requiresCell(e), e.ID+" "+duty).About(".").
		Say("“%s” requires a %s, but no section is annotated with this id", e.ID, what).
		Help("add “(%s)” to the heading of the section with the %s, or remove the requirement from the register",
			e.ID, what)
	if len(sections) == 0 {
		for _, ref := range c.EntryCitations(e) { // they show where an annotation may be missing
			if ref.From.Domain != nil && len(found.Related) < maxPlaces {
				found.See(ref.From.File, ref.Span, "cited here")
			}
		}
		for _, d := range c.Documents {
			if d.HidesText() { // the section may be in the hidden text
				found.About(d.Path)
			}
		}
		return found
	}
	for _, s := range sections[:min(len(sections), maxPlaces)] {
		found.See(s.Document.File, s.Annotation, "this section has no "+what)
	}
	return found.Say("“%s” requires a %s, but no section annotated with this id has one", e.ID, what).
		Help("add the %s, or remove the requirement from the register", what)
}

// requiresCell returns the place of the Requires cell of an entry.
func requiresCell(e *corpus.Entry) source.Span {
	if cell := e.Register.Table.Cell(e.Row, "Requires"); cell != nil {
		return cell.Span
	}
	return e.Mention.Span
}

// notInForce are the statuses of an id that doesn't apply yet, or no longer applies.
var notInForce = []string{
	"planned",
	"pending",
	"proposed",
	"draft",
	"rejected",
	"superseded",
	"withdrawn",
	"deprecated",
	"retired",
}

// isDue reports whether a duty is due: its id is in force, and a document has been written
// in its phase or later.
func isDue(c *corpus.Corpus, e *corpus.Entry) bool {
	standing, _, _ := strings.Cut(folded(e.Status), " ")
	if slices.Contains(notInForce, strings.Trim(standing, ",;:")) {
		return false
	}
	since, ok := corpus.ParseSince(e.Since)
	if !ok || c.Manifest == nil {
		return true
	}
	return slices.ContainsFunc(c.Documents, func(d *corpus.Document) bool {
		written, isDated := corpus.ParseSince(c.DateOf(d.Path).Text)
		return isDated && written.Compare(since) >= 0
	})
}

// dutiesMet returns the duties that a section meets, including its subsections.
func dutiesMet(d *corpus.Document, s *parse.Section) map[string]bool {
	i := sort.Search(len(d.Tables), func(i int) bool { return d.Tables[i].Span.Start >= s.Body.Start })
	firstFence := sort.Search(len(d.Fences), func(i int) bool { return d.Fences[i].Span.Start >= s.Body.Start })
	return map[string]bool{
		"table": i < len(d.Tables) && d.Tables[i].Span.Start < s.Body.End,
		"fence": slices.ContainsFunc(d.Fences[firstFence:], func(f *parse.Fence) bool {
			return !f.Indented && f.Span.Start < s.Body.End
		}),
	}
}
