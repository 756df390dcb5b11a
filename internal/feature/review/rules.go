package review

import (
	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

func reviewException(p *check.Pass) {
	if len(p.Config.Exceptions) > 0 {
		for _, found := range NewRuleSet(p.Corpus).ExceptionProblems(p.Today) {
			p.Report(found)
		}
	}
}

// ExceptionProblems returns a finding for each exception that matches nothing, has expired, or has become wider.
func (s *RuleSet) ExceptionProblems(today config.Date) (problems []*diag.Diagnostic) {
	for _, e := range s.Exceptions {
		d := diag.At(e.File, e.Span, e.Item)
		d.Severity = diag.Warning
		written := corpus.ParseName(e.Item)
		now, former := s.Corpus.Successor(written)
		switch _, err := s.Resolve(e.Item); {
		case err != nil && former != nil && now.IsZero():
			d.Say("this exception is for %s, which was retired", e.Item).Help("remove the exception")
		case err != nil:
			d.Severity = diag.Error
			d.About(".").Say("%v", Suggest(err)).
				Help("correct or remove the exception; atelier review export --format csv lists the ids")
		case e.Expired(today):
			d.Say("the exception for %s expired after %s, so the rule applies again", e.Item, e.Until).
				Help("fix the code and remove the exception, or agree on a later date").MayWeaken()
		case former != nil && e.Target.Principle != nil && now.ID != written.ID:
			d.Say("%s is now part of %s, so this exception covers all of that principle", e.Item, now).
				Help("name the violations that you need, or confirm this with “item: %s”", e.Target.ID)
		default:
			continue
		}
		problems = append(problems, d)
	}
	return problems
}

func violationIDCollision(p *check.Pass, d *corpus.Document) {
	span := func(row *Row) source.Span { return d.ViolationRowAt(row.Start).Span }
	byID := map[string]*Row{}
	for _, row := range RowsOf(p.Corpus, d) {
		if v := d.ViolationRowAt(row.Start); v.ID == "" && p.Corpus.AntiPatternOf(v) != "" {
			continue // the rows of one anti-pattern share its id on purpose
		}
		first := byID[row.ID]
		if first == nil {
			byID[row.ID] = row
			continue
		}
		if row.wording(row.Text).text == first.wording(first.Text).text {
			continue // the rule for tables reports a repeated row
		}
		p.Report(diag.At(d.File, span(row), row.ID).
			Say("two rows of this document have the id “%s”", row.ID).
			See(d.File, span(first), "the other violation").
			Help("give each row its own name in the “Id” column, or merge the rows"))
	}
}
