// Package explain describes a rule or anything in a corpus that has a name: its
// definition, what it is based on, what breaches it, and where it is cited.
package explain

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/fuzzy"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// Rule returns the page of a rule, or "".
func Rule(rules []*check.Rule, name string) string {
	for _, r := range rules {
		if r.Name == name {
			severity := r.Severity.String()
			if r.CanFail {
				severity += ", or error for some findings"
			}
			return wrapMarkdown(fmt.Sprintf("%s\n\nSeverity: %s\n", strings.TrimRight(r.Page, "\n"), severity))
		}
	}
	return ""
}

// Group lists the rules of a group, or returns "" if there is no such group.
func Group(rules []*check.Rule, name string) string {
	var p page
	for _, r := range rules {
		if r.Group() == name {
			p.hanging("", "    ", fmt.Sprintf("%s (%s): %s", r.Name, r.MaxSeverity(), r.ListedSummary()))
		}
	}
	return p.out.String()
}

// Name explains a name in a corpus. For an unknown name, the error suggests the closest match.
func Name(c *corpus.Corpus, rules []*check.Rule, name string) (string, error) {
	name = plaintext.OneLine(name)
	e := &explainer{c: c, shown: map[location]bool{}}
	if e.ids(name) {
		return e.out.String(), nil
	}
	named, err := c.Lookup(name)
	switch d := named.Document; {
	case err != nil:
		return "", err
	case named.Core != nil:
		e.writeCore(named.Core)
	case named.Principle != nil:
		e.writePrinciple(named.Principle)
	case named.AntiPattern != nil:
		e.writeAntiPattern(named.AntiPattern)
	case d == nil:
		if !e.undefined(name) {
			if list := Group(rules, name); list != "" {
				return list, nil
			}
			return "", unknown(name, slices.Concat(check.KnownNames(rules).Rules, c.Names()))
		}
	case d == c.Core:
		e.writeCores()
	case d.Domain != nil && d == d.Domain.First:
		e.writeDomain(d.Domain)
	default:
		e.writeDocument(d)
	}
	return e.out.String(), nil
}

// NoRule returns the error for an unknown rule if the corpus can't be loaded either.
func NoRule(rules []*check.Rule, name string, why error) error {
	if near := nearest(name, check.KnownNames(rules).Rules); near != "" {
		return fmt.Errorf("no rule is named %q%s", name, near)
	}
	return fmt.Errorf("no rule is named %q, and there is no corpus to look it up in: %w", name, why)
}

// ErrUnknown is the start of the error for a name that has no definition.
var ErrUnknown = errors.New("nothing is named")

func unknown(name string, known []string) error {
	if near := nearest(name, known); near != "" {
		return fmt.Errorf("%w %q%s", ErrUnknown, name, near)
	}
	return fmt.Errorf("%w %q; try a rule (link/dangling), a principle (messaging P4), a core principle (C3), "+
		"an id (D-062), an anti-pattern, a domain, or a document's path", ErrUnknown, name)
}

// nearest suggests the closest known name. A very short name is close to too many names.
func nearest(name string, known []string) string {
	if len(name) < 4 {
		return ""
	}
	return fuzzy.DidYouMean(name, known)
}

// explainer looks a name up and writes its page.
type explainer struct {
	page
	c *corpus.Corpus
	// shown has the mentions and the rows that are already on the page.
	shown map[location]bool
}

// ids explains an id or a range of ids, whether or not they are registered.
func (e *explainer) ids(name string) bool {
	m := parse.ID(strings.ToUpper(name))
	if m == nil {
		return false
	}
	ids := corpus.IDs(m)
	if !slices.ContainsFunc(ids, func(id string) bool { return e.c.Entry(id) != nil || len(e.c.IDCitations(id)) > 0 }) {
		return false
	}
	for i, id := range ids {
		if i > 0 {
			e.line("")
		}
		if entry := e.c.Entry(id); entry != nil {
			e.writeEntry(entry, id)
		} else {
			e.writeUndefinedID(id)
		}
	}
	return true
}

// undefined explains a core or an anti-pattern that is cited but not defined.
func (e *explainer) undefined(name string) bool {
	if before, number, _, ok := corpus.NumberedName(name, 'C'); ok && (before == "" || before == "core") {
		return e.writeUndefinedCore(number)
	}
	id := strings.ToLower(strings.Trim(name, "`"))
	if len(e.c.IDCitations(id)) == 0 {
		return false
	}
	e.text("", id+" — an anti-pattern that no register defines")
	e.antiPatternUses(id)
	return true
}

type location struct {
	document *corpus.Document
	span     source.Span
}
