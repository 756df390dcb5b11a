package rules

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// maxDuplicates limits the findings per document, because each one searches the corpus.
const maxDuplicates = 10

// principleOutOfSequence reports numbers that are used twice, reused, or skipped. Any order is fine.
func principleOutOfSequence(p *check.Pass, b *definitionSet) {
	c := p.Corpus
	byNumber := map[int]*parse.Definition{}
	repeated := map[int]*diag.Diagnostic{}
	var duplicate *diag.Diagnostic
	for _, def := range b.defs {
		if first := byNumber[def.Number]; first != nil {
			if repeated[def.Number] == nil && len(repeated) < maxDuplicates {
				duplicate = b.duplicateNumber(c, def, first)
				repeated[def.Number] = duplicate
				p.Report(duplicate.Covers(b.file, first.NumberSpan, "another "+def.ID, "there is another "+def.ID))
			}
			found := cmp.Or(repeated[def.Number], duplicate)
			found.Covers(b.file, def.NumberSpan, "another "+def.ID, "there is another "+def.ID)
			continue
		}
		byNumber[def.Number] = def
		if row := b.retired(c, def.Number); row != nil {
			p.Report(b.atNumber(def).
				Say("%s is retired, so its number can't be used again", def.ID).
				Help("a new principle gets an unused number, such as %s", b.unusedID(c)).
				See(row.Document.File, row.Row.Text, "it was retired here"))
		} else if def.Number == 0 {
			p.Report(b.atNumber(def).
				Say("numbers start with %s, not %s", b.id(1), def.ID).
				Help("a new principle gets an unused number, such as %s", b.unusedID(c)))
		}
	}
	gap := b.firstGap(c, byNumber)
	if gap != nil && duplicate != nil {
		gap.Tier = diag.TierRows // a mistyped number makes both, so the duplicate withholds the gap
	}
	p.Report(gap)
}

func (b *definitionSet) atNumber(def *parse.Definition) *diag.Diagnostic {
	return diag.At(b.file, def.NumberSpan, b.id(def.Number)).About(b.file.Path)
}

func (b *definitionSet) retired(c *corpus.Corpus, number int) *corpus.FormerName {
	if b.domain == nil {
		return nil
	}
	return c.Retired(b.domain, number)
}

func (b *definitionSet) unusedID(c *corpus.Corpus) string {
	if b.domain == nil {
		return b.id(slices.MaxFunc(b.defs, compareNumbers).Number + 1)
	}
	return b.id(c.NextNumber(b.domain))
}

func compareNumbers(a, b *parse.Definition) int { return a.Number - b.Number }

// duplicateNumber lists the citations without a title, because they may mean either principle.
func (b *definitionSet) duplicateNumber(c *corpus.Corpus, def, first *parse.Definition) *diag.Diagnostic {
	if b.tracedNumber(first) != 0 {
		def, first = first, def
	}
	d := b.atNumber(def).
		Say("two principles have the number %s", def.ID).
		See(b.file, first.NumberSpan, "this principle is also "+def.ID).
		Help("the published principle keeps %s; the new one and its citations need an unused number, such as %s",
			def.ID, b.unusedID(c))
	if b.domain == nil || b.tracedNumber(def) != 0 {
		return b.suggestTraced(d, def)
	}
	principle := b.domain.Principle(def.Number)
	for _, doc := range c.Documents {
		for _, ref := range doc.References {
			if ref.Principle == principle && ref.IsCitation() && !statesTitle(ref, first) && !statesTitle(ref, def) {
				d.See(doc.File, ref.Span, "this citation may mean either one")
			}
		}
	}
	return d
}

func statesTitle(ref *corpus.Reference, def *parse.Definition) bool {
	after := ref.Mention.After()
	after = cmp.Or(ref.Mention.Title(), strings.TrimLeft(after, " (.:—–"))
	return len(after) >= len(def.Title) && strings.EqualFold(after[:len(def.Title)], def.Title)
}

// firstGap returns the finding for the lowest number that is neither defined nor retired, or nil.
func (b *definitionSet) firstGap(c *corpus.Corpus, byNumber map[int]*parse.Definition) *diag.Diagnostic {
	missing := 1
	for byNumber[missing] != nil || b.retired(c, missing) != nil {
		missing++
	}
	numbers := slices.Sorted(maps.Keys(byNumber))
	next, _ := slices.BinarySearch(numbers, missing)
	if next == len(numbers) {
		return nil
	}
	def := byNumber[numbers[next]]
	highest := byNumber[numbers[len(numbers)-1]]
	isInGap := slices.Index(b.defs, highest) == missing-1
	if b.tracedNumber(highest) == missing || isInGap {
		def = highest // probably a typo
	}
	d := b.atNumber(def).Say("there is a %s, but no %s", def.ID, b.id(missing)).Help("restore %s", b.id(missing))
	if b.domain != nil {
		d.Help("restore %s, or record that it is gone: atelier retire %s/%[1]s --why REASON",
			b.id(missing), c.DomainKey(b.domain))
	}
	for n := missing; n < highest.Number && len(d.Places) < maxGaps; n++ {
		if byNumber[n] == nil && b.retired(c, n) == nil {
			d.Covers(b.file, d.Span, "no "+b.id(n), "there is a "+def.ID+", but no "+b.id(n))
		}
	}
	return b.suggestTraced(d, def)
}

// maxGaps limits the missing numbers of a finding, because a mistyped number can be huge.
const maxGaps = 100

// tracedNumber returns the undefined number under which the trace table has a principle's title, or 0.
func (b *definitionSet) tracedNumber(def *parse.Definition) int {
	if b.domain == nil || def.Title == "" || b.domain.First.TraceTable == nil {
		return 0
	}
	for _, row := range b.domain.First.TraceTable.Rows {
		m := row.Mention
		isUndefined := m != nil && b.domain.Principle(m.Number) == nil
		if isUndefined && strings.HasPrefix(folded(m.After()), folded(def.Title)) {
			return m.Number
		}
	}
	return 0
}

// suggestTraced adds a fix if the trace table shows that the number in a heading is a typo.
func (b *definitionSet) suggestTraced(d *diag.Diagnostic, def *parse.Definition) *diag.Diagnostic {
	if number := b.tracedNumber(def); number != 0 {
		d.Help("restore its number, %s", b.id(number)).
			Suggest("use "+b.id(number)+", as the trace table does", def.NumberSpan, b.id(number))
	}
	return d
}
