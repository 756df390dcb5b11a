package rules

import (
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/fuzzy"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

func antiPatternUndefined(p *check.Pass, d *corpus.Document) {
	for _, ref := range d.References {
		if ref.Kind == corpus.ToAntiPattern && ref.Status == corpus.Dangling && !ref.Generated {
			p.Report(check.PlannedFor(registeringPhase(p.Corpus, d), undefinedAntiPattern(p.Corpus, ref)))
		}
	}
}

// registeringPhase returns the phase that will register the anti-patterns of a document, or nil.
func registeringPhase(c *corpus.Corpus, d *corpus.Document) *corpus.RoadmapPhase {
	registered := c.AntiPatterns
	if len(registered) == 0 {
		return nil
	}
	return c.PhaseThatAdds(d, registered[0].Document.Path)
}

func undefinedAntiPattern(c *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	found := diag.At(ref.From.File, ref.Span, ref.Text).Say("unknown anti-pattern “%s”", ref.Text).
		Help("correct the id, or add it to the anti-pattern register")
	found.Group = ref.Text
	found.Tier = diag.TierLinks // no principle or table depends on an anti-pattern
	if ref.Correction != "" {
		a := c.AntiPattern(ref.Correction)
		losesDomain := c.SlugDomain(ref.Text) != "" && c.SlugDomain(a.ID) == "" // the typo may be in the register
		return found.DidYouMean(a.ID).
			SafeIf(isTypo(ref.Text, a.ID, true) && !losesDomain).
			NoFixIf(isOtherWord(ref.Text, a.ID) || !fuzzy.SameNumbers(ref.Text, a.ID)).
			See(a.Document.File, a.Span, "the registered id")
	}
	register := c.AntiPatterns[0].Document
	return found.See(register.File, register.TitleSpan, "the register")
}

func antiPatternBreachMismatch(p *check.Pass, d *corpus.Document) {
	if len(p.Corpus.AntiPatterns) == 0 {
		return
	}
	done := map[*parse.Block]bool{}
	breachesInRows(p, d, done)
	for _, ref := range d.References {
		citesAntiPattern := ref.Kind == corpus.ToAntiPattern && ref.Role != corpus.InRegister && !ref.Generated
		if citesAntiPattern && !done[ref.Mention.Block] {
			done[ref.Mention.Block] = true
			breachesInProse(p, d, ref.Mention.Block)
		}
	}
}

// A breach is the anti-patterns in a text, and the principles that the text cites after them.
type breach struct {
	patterns []*corpus.AntiPattern
	cited    []*parse.Mention
	// this is the principle that “this rule” means, or nil.
	this *corpus.Principle
	span source.Span
}

func (b *breach) add(d *corpus.Document, m *parse.Mention) {
	ref := d.Reference(m)
	switch {
	case ref == nil:
	case ref.AntiPattern != nil:
		if !slices.Contains(b.patterns, ref.AntiPattern) {
			b.patterns = append(b.patterns, ref.AntiPattern)
		}
	case ref.Principle != nil && len(b.patterns) > 0:
		b.cited = append(b.cited, m)
		if b.span == (source.Span{}) {
			b.span = ref.Span
		}
		b.span.End = max(b.span.End, ref.Span.End)
	}
}

// breachesInRows compares the rows of violations that name an anti-pattern. It marks the
// cells of each row that it reports as done.
func breachesInRows(p *check.Pass, d *corpus.Document, done map[*parse.Block]bool) {
	for _, v := range d.ViolationRows {
		var b breach
		for _, m := range slices.Concat(v.Slugs, v.Principles) {
			b.add(d, m)
		}
		found := breachMismatch(d, b)
		if found == nil {
			continue
		}
		p.Report(found)
		for _, cell := range v.Row.Cells {
			done[cell] = true
		}
	}
}

// breachesInProse compares each sentence that has an anti-pattern and the word “breach”.
func breachesInProse(p *check.Pass, d *corpus.Document, block *parse.Block) {
	mentions := block.Mentions
	for _, s := range block.Prose.Sentences() {
		var in []*parse.Mention // those of the sentence
		in, mentions = upTo(mentions, s.End)
		text := block.Prose.Text[s.Start:s.End]
		if !strings.Contains(strings.ToLower(text), "breach") {
			continue
		}
		var b breach
		for _, m := range in {
			b.add(d, m)
		}
		if i := strings.Index(text, "this rule"); i >= 0 {
			b.cited = nil
			b.this = principleAround(d, block)
			b.span = block.Prose.Span(s.Start+i, s.Start+i+len("this rule"))
		}
		p.Report(breachMismatch(d, b))
	}
}

// upTo splits mentions at an offset.
func upTo(mentions []*parse.Mention, end int) (before, after []*parse.Mention) {
	i, _ := slices.BinarySearchFunc(mentions, end, func(m *parse.Mention, end int) int { return m.Start - end })
	return mentions[:i], mentions[i:]
}

// principleAround returns the principle whose statement contains a block, or nil.
func principleAround(d *corpus.Document, b *parse.Block) *corpus.Principle {
	if d.Kind != corpus.KindFirstPrinciples {
		return nil
	}
	i := slices.IndexFunc(d.Domain.Principles, func(p *corpus.Principle) bool {
		return p.Statement.Contains(b.Span.Start)
	})
	if i < 0 {
		return nil
	}
	return d.Domain.Principles[i]
}

// breachMismatch returns a finding if none of the cited principles is registered for the
// anti-patterns.
func breachMismatch(d *corpus.Document, b breach) *diag.Diagnostic {
	var said, registered []*corpus.Principle
	for _, m := range b.cited {
		for _, p := range principlesAt(d, m) {
			if !slices.Contains(said, p) {
				said = append(said, p)
			}
		}
	}
	if b.this != nil {
		said = append(said, b.this)
	}
	for _, a := range b.patterns {
		for _, ref := range a.Breaches {
			if ref.Principle != nil {
				registered = append(registered, ref.Principle)
			}
		}
	}
	isRegistered := func(p *corpus.Principle) bool { return slices.Contains(registered, p) }
	if len(said) == 0 || len(registered) == 0 || slices.ContainsFunc(said, isRegistered) {
		return nil
	}
	a := b.patterns[0]
	return diag.At(d.File, b.span, a.ID).
		Say("this text says that “%s” breaches %s, but the register says %s",
			a.ID, principleNames(d, said), principleNames(d, registered)).
		Help("correct the document or the register").See(a.Document.File, a.Span, "its row in the register")
}

// principleNames lists principles, with the domain's name unless it is the document's domain.
func principleNames(d *corpus.Document, principles []*corpus.Principle) string {
	names := xslices.Map(principles, func(p *corpus.Principle) string {
		if p.Domain == d.Domain {
			return p.ID()
		}
		return p.Name()
	})
	return plaintext.List(names, "and")
}
