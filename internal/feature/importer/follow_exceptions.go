package importer

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/corpus"
	"atelier/internal/feature/changes"
	"atelier/internal/feature/review"
)

// A Move gives an exception the new name of its rule.
type Move struct {
	*review.Exception
	// To is the new value of "item".
	To string
}

// Edit returns the edit to the settings. It is false if the item is escaped or wrapped there.
func (m Move) Edit() (diag.Edit, bool) {
	return diag.Edit{File: m.File, Span: m.Span, Text: m.To}, m.File.Slice(m.Span) == m.Item
}

// Error says how to make the move by hand.
func (m Move) Error() string {
	return fmt.Sprintf("%s: %s is now %s; remove the exception, update, and add it again with “item: %s”",
		placeOf(m.Exception), m.Item, m.To, m.To)
}

func placeOf(e *review.Exception) string {
	return fmt.Sprintf("%s:%d", e.File.Path, e.File.Line(e.Span.Start))
}

// FollowExceptions returns the moves that keep each exception with its rule in an update. Both corpora must have the
// same settings. It is an error if an exception would cover another rule, while its own is gone or hard to recognize.
func FollowExceptions(before, after *corpus.Corpus) ([]Move, error) {
	if before == nil || before.Import == nil || len(after.Config.Exceptions) == 0 {
		return nil, nil
	}
	rules := review.NewRuleSet(after)
	successors := changes.Successors(before.ImportedPart(), after.ImportedPart())
	var moves []Move
	var problems []error
	for i, old := range review.NewRuleSet(before).Exceptions {
		e := rules.Exceptions[i]
		was := old.Target.Principle
		now := e.Target.Principle
		switch successor := successors[was]; {
		case len(old.Target.Violations) > 0 && e.Target.ID == "":
			if id := movedViolation(old.Target.Violations[0], successors, rules); id != "" {
				moves = append(moves, Move{e, id})
			}
		case successor != nil && successor != now:
			moves = append(moves, Move{e, review.PrincipleID(successor)})
		case successor != nil, now == nil, !now.Document.Imported():
		case was != nil:
			problems = append(problems, wouldCover(e, "is for "+inContext(was)+", but"))
		case before.DomainByName(now.Domain.Name) != nil: // for a new domain, the author has seen the rule
			problems = append(problems, wouldCover(e, "names no rule now, but"))
		}
	}
	return moves, errors.Join(problems...)
}

// wouldCover returns the error for an exception whose name is that of another rule after the update.
func wouldCover(e *review.Exception, today string) error {
	return errors.New(plaintext.SafeLine(fmt.Sprintf("%s: the exception for %s %s would cover %s after the update; "+
		"remove it, update, and add it again with “item: %s” if you mean that rule",
		placeOf(e), e.Item, today, inContext(e.Target.Principle), e.Target.ID)))
}

// inContext returns the title of a rule with the headings above it, because two lists can have the same item.
func inContext(p *corpus.Principle) string {
	if p.Context() == "" {
		return "“" + p.Title + "”"
	}
	return "“" + p.Title + "” under “" + p.Context() + "”"
}

// movedViolation returns the id of the violation with the same words and the same first principle, or "". The default
// id of a violation contains the id of that principle.
func movedViolation(
	old *review.Violation, successors map[*corpus.Principle]*corpus.Principle, rules *review.RuleSet,
) string {
	if len(old.Principles) == 0 {
		return ""
	}
	for _, v := range rules.Violations {
		if strings.EqualFold(v.Text, old.Text) && slices.Contains(v.Principles, successors[old.Principles[0]]) {
			return v.ID
		}
	}
	return ""
}
