package review

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// A RuleSet is what a change is reviewed against: the principles of a corpus, their violations, and the
// exceptions. It is immutable.
type RuleSet struct {
	Corpus *corpus.Corpus
	// Violations are in the order of their first rows.
	Violations []*Violation
	// Exceptions are in the order of the settings.
	Exceptions []*Exception

	byID       map[string][]*Violation      // by the id of each row
	principles map[string]*corpus.Principle // by [PrincipleID]
	nameCount  map[string]int               // of principles, by lowercase name
}

// A Target is what a name refers to: a principle, or all violations with one id.
type Target struct {
	// ID is the current name, such as "api/P4" or "sql-injection". It is "" if the name is unknown.
	ID         string
	Principle  *corpus.Principle
	Violations []*Violation
}

// An Exception is an entry of the settings with its target.
type Exception struct {
	config.Exception
	Target Target
}

// An UnknownError reports a name that the corpus doesn't have.
type UnknownError struct {
	What, Name string
	// Candidates are the known names.
	Candidates []string
}

func (e *UnknownError) Error() string { return fmt.Sprintf("no %s is named %q", e.What, e.Name) }

// Suggest adds the most similar name to an [UnknownError]. It returns other errors as they are. A name with
// another number is another rule, so it is never suggested.
func Suggest(err error) error {
	if unknown, ok := errors.AsType[*UnknownError](err); ok {
		hasSameNumbers := func(name string) bool { return fuzzy.SameNumbers(name, unknown.Name) }
		candidates := xslices.Filter(unknown.Candidates, hasSameNumbers)
		return fmt.Errorf("%w%s", err, fuzzy.DidYouMean(unknown.Name, candidates))
	}
	return err
}

// NewRuleSet returns the rules of a corpus with all exceptions. To drop the expired ones, call [RuleSet.On].
func NewRuleSet(c *corpus.Corpus) *RuleSet {
	s := &RuleSet{
		Corpus:     c,
		Violations: merge(Rows(c)),
		byID:       map[string][]*Violation{},
		principles: map[string]*corpus.Principle{},
		nameCount:  map[string]int{},
	}
	for _, v := range s.Violations {
		v.nameGuides(c)
		for _, id := range unique(xslices.Map(v.Rows, func(row *Row) string { return row.ID })) {
			s.byID[id] = append(s.byID[id], v)
		}
	}
	for _, d := range slices.Backward(c.Domains) { // the first principle with an id wins
		for _, p := range slices.Backward(d.Principles) {
			s.principles[PrincipleID(p)] = p
			s.nameCount[strings.ToLower(p.Name())]++
		}
	}
	for _, e := range c.Config.Exceptions {
		s.Exceptions = append(s.Exceptions, &Exception{e, s.find(e.Item)})
	}
	return s
}

// On returns the rules with only the exceptions that apply on a day.
func (s *RuleSet) On(today config.Date) *RuleSet {
	out := *s
	out.Exceptions = xslices.Filter(s.Exceptions, func(e *Exception) bool { return !e.Expired(today) })
	return &out
}

// Resolve finds a violation, an anti-pattern, or a principle ("api/P4", "api P4"), also by a
// former name. The error is an [UnknownError].
func (s *RuleSet) Resolve(name string) (Target, error) {
	if target := s.find(name); target.ID != "" {
		return target, nil
	}
	candidates := xslices.Map(s.Violations, func(v *Violation) string { return v.ID })
	return Target{}, &UnknownError{"violation or principle", name, append(candidates, s.principleIDs()...)}
}

func (s *RuleSet) find(name string) Target {
	for _, id := range []string{name, s.Corpus.CurrentItemID(name)} {
		if found := s.byID[id]; found != nil {
			return Target{ID: id, Violations: found}
		}
		if s.Corpus.AntiPattern(id) == nil {
			continue
		}
		found := xslices.Filter(s.Violations, func(v *Violation) bool { return v.AntiPattern == id })
		if len(found) > 0 {
			return Target{ID: found[0].ID, Violations: found}
		}
	}
	if p := s.findPrinciple(name); p != nil {
		return Target{ID: PrincipleID(p), Principle: p}
	}
	return Target{}
}

func (s *RuleSet) findPrinciple(name string) *corpus.Principle {
	if p := s.principles[strings.Replace(name, " ", "/", 1)]; p != nil {
		return p
	}
	if named, err := s.Corpus.Lookup(strings.Replace(name, ": ", " ", 1)); err == nil && named.Principle != nil {
		return named.Principle
	}
	now, _ := s.Corpus.Successor(corpus.ParseName(name))
	if p := s.Corpus.PrincipleNamed(now); p != nil && p.ID() == now.ID {
		return p
	}
	return nil
}

func (s *RuleSet) principleIDs() []string {
	var ids []string
	for _, d := range s.Corpus.Domains {
		ids = append(ids, xslices.Map(d.Principles, PrincipleID)...)
	}
	return ids
}

// PrincipleID returns the id of a principle for programs and settings: "messaging/P6".
func PrincipleID(p *corpus.Principle) string { return p.Domain.Name + "/" + p.ID() }
