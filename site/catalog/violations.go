package catalog

import (
	"fmt"

	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
	"atelier/internal/feature/review"
	"atelier/internal/parse"
	"atelier/site/routes"
)

// A Violation is a violation of the checklist on the page of a principle that it breaches.
type Violation struct {
	*review.Violation
	// Fragment is its id on that page.
	Fragment  string
	principle *corpus.Principle
}

// A violationIndex finds the violations of the checklist.
type violationIndex struct {
	byPrinciple map[*corpus.Principle][]*Violation
	byRow       map[rowPlace]*Violation
}

type rowPlace struct {
	document *corpus.Document
	start    int
}

func newViolationIndex(list *review.Checklist) *violationIndex {
	index := &violationIndex{map[*corpus.Principle][]*Violation{}, map[rowPlace]*Violation{}}
	breaches := map[*corpus.Principle][]*review.Violation{}
	for _, p := range list.Principles() {
		for _, v := range p.Violations {
			for _, breached := range v.Principles {
				breaches[breached] = append(breaches[breached], v)
			}
		}
	}
	for _, p := range list.Principles() {
		index.addPage(p, breaches[p.Principle])
	}
	return index
}

// addPage adds the violations that the checklist has under a principle, and then the rest of its breaches.
// Links to a row go to the principle that has it in the checklist.
func (index *violationIndex) addPage(p *review.Principle, breaches []*review.Violation) {
	var page []*Violation
	taken := map[string]int{}
	isShown := map[string]bool{}
	for _, v := range p.Violations {
		isShown[v.Text] = true
		entry := &Violation{v, newFragment(v, taken), p.Principle}
		page = append(page, entry)
		for _, r := range v.Rows {
			index.byRow[rowPlace{r.Document, r.Start}] = entry
		}
	}
	for _, v := range breaches {
		if !isShown[v.Text] {
			isShown[v.Text] = true
			page = append(page, &Violation{briefViolation(v), newFragment(v, taken), p.Principle})
		}
	}
	index.byPrinciple[p.Principle] = page
}

// briefViolation limits the text of a violation, so that a long row is whole on only one page.
func briefViolation(v *review.Violation) *review.Violation {
	brief := *v
	brief.Text = Brief(v.Text)
	if brief.Text != v.Text {
		brief.Code = xslices.Filter(v.Code, func(r parse.Range) bool { return r.End <= len(brief.Text)-len("…") })
	}
	return &brief
}

// newFragment prefers a written id, because it outlasts a change of the wording. taken counts the ids of the page.
func newFragment(v *review.Violation, taken map[string]int) string {
	fragment := v.Anchor
	if v.IsNamed() {
		fragment = "v-" + parse.Slug(v.ID)
	}
	first := fragment
	for taken[fragment] > 0 {
		taken[first]++
		fragment = fmt.Sprintf("%s--%d", first, taken[first])
	}
	taken[fragment] = 1
	return fragment
}

// ViolationsOf returns the violations that the checklist has under a principle, and then the others that breach it.
func (s *Catalog) ViolationsOf(p *corpus.Principle) []*Violation {
	return s.violations().byPrinciple[p]
}

// ViolationURL returns the place of the violation whose row starts at an offset of a document. It is on the page of
// its principle. Without such a page, it is the row itself, and the fragment may be "".
func (s *Catalog) ViolationURL(d *corpus.Document, start int) (page, fragment string) {
	if v := s.violations().byRow[rowPlace{d, start}]; v != nil && !v.principle.IsDuplicate() {
		return routes.PrinciplePage(v.principle), v.Fragment
	}
	return s.DocumentURL(d), s.RowID(d, start)
}

// ViolationLink returns the link from a page to a violation. See [Catalog.ViolationURL].
func (s *Catalog) ViolationLink(from string, r *review.Row) string {
	page, fragment := s.ViolationURL(r.Document, r.Start)
	return routes.Relative(from, page, fragment)
}
