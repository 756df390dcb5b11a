package rules

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

var sharedAntiPatternHomes = check.NewShared(indexAntiPatternHomes)

// contradictionsInRegisters compares the facts that the manifest and the registers repeat.
func contradictionsInRegisters(p *check.Pass) {
	for _, a := range p.Corpus.AntiPatterns {
		p.Report(compareAntiPatternCells(a))
	}
	if m := p.Corpus.Manifest; m != nil {
		compareDomainPhases(p, m)
		compareAcknowledgements(p, m)
	}
}

// contradictionsInDocument compares what a document says with the registers, and with itself.
func contradictionsInDocument(p *check.Pass, d *corpus.Document) {
	compareAntiPatternHomes(p, d)
	comparePhaseMentions(p, d)
	for _, v := range d.ViolationRows {
		p.Report(compareCompounds(p.Corpus, d, v))
	}
	if d.Kind == corpus.KindFirstPrinciples {
		compareRelations(p, d)
		compareMissingCores(p, d)
	}
}

// missingCoreClaim matches the text after the number in "C3 Simplicity is missing".
var missingCoreClaim = regexp.MustCompile(
	`^(?: \(?\p{Lu}\pL+\)?)? is (?:missing|absent|untouched|unused)(?:[.,:;]| because)`)

// compareMissingCores compares a claim that a core principle is missing with the trace table in the same section.
func compareMissingCores(p *check.Pass, d *corpus.Document) {
	trace := d.TraceTable
	if trace == nil {
		return
	}
	traced := map[int]*parse.Mention{}
	for _, row := range trace.Rows {
		for _, core := range row.Cores {
			traced[core.Number] = core
		}
	}
	for _, m := range d.Mentions {
		nearTable := m.Kind == parse.CoreMention && m.Block.Table == nil && m.Block.Section == trace.Table.Section
		if core := traced[m.Number]; nearTable && core != nil && missingCoreClaim.MatchString(m.After()) {
			p.Report(diag.At(d.File, m.Span, m.Text).
				Say("the text says that %s is missing, but the trace table has it", m.Text).
				Help("correct the text or the trace table").
				See(d.File, core.Span, "a row with "+m.Text))
		}
	}
}

// compareDomainPhases reports derived documents from an earlier phase than their principles.
func compareDomainPhases(p *check.Pass, m *corpus.Manifest) {
	for _, d := range p.Corpus.Documents {
		if d.Kind != corpus.KindDerived || !d.Row.HasOwnSince() || !d.Row.Since.HasPhase {
			continue
		}
		base := d.Domain.First.Row
		date := p.Corpus.DateOf(d.Path)
		if base.Dated() && date.Source == corpus.FromManifest && date.Since.Before(p.Corpus.DateOf(base.Path).Since) {
			found := diag.At(m.Document.File, d.Row.SinceCell.CellSpan(), d.Path).
				Say("%s is listed as older than the principles that it derives from", d.Path).
				Help("correct one of the phases; if the guide moved here, record its date "+
					"in a table “| Written in | Document |”").
				See(m.Document.File, base.SinceCell.CellSpan(), "the phase of the principles")
			found.Group = base.Path
			p.Report(found)
		}
	}
}

// comparePhaseMentions compares text such as "P4 ATELIER-110" with the phase of the requirement.
func comparePhaseMentions(p *check.Pass, d *corpus.Document) {
	for i := 1; i < len(d.Mentions); i++ {
		phase := d.Mentions[i-1]
		id := d.Mentions[i]
		isPhase := phase.Kind == parse.PrincipleMention && phase.Phase != parse.NoPhase && d.Reference(phase) == nil
		if !isPhase || phase.Block != id.Block || !strings.HasPrefix(strings.TrimLeft(phase.After(), " ("), id.Text) {
			continue
		}
		e := p.Corpus.Entry(id.Text)
		if e == nil || e.Register.Kind != corpus.Requirements {
			continue
		}
		if since, _ := corpus.ParseSince(e.Since); since.HasPhase && since.Phase != phase.Number {
			p.Report(diag.At(d.File, phase.Span, id.Text).
				Say("this text puts %s in phase %s, but the register says %s", id.Text, phase.Text, e.Since).
				Help("correct the text or the register").
				See(e.Register.Document.File, e.Mention.Span, "its row in the register"))
		}
	}
}

// invalidStatuses are the statuses of a decision that doesn't apply.
var invalidStatuses = plaintext.WordSet("rejected superseded withdrawn revoked deprecated obsolete")

// compareAcknowledgements checks that each acknowledged back-link has one row, and joins two known documents.
func compareAcknowledgements(p *check.Pass, m *corpus.Manifest) {
	seen := map[[2]string]bool{}
	for _, a := range m.Acks {
		ends := [2]string{a.From, a.To}
		unknown := slices.IndexFunc(ends[:], func(name string) bool {
			return m.RowOf(name) == nil && p.Corpus.Document(name) == nil && !p.Corpus.Plans(name)
		})
		found := diag.At(m.Document.File, a.Cells[0].CellSpan(), a.From+" "+a.To)
		switch {
		case unknown >= 0:
			p.Report(found.About(ends[unknown]).
				Say("this row names “%s”, which isn't a document", ends[unknown]).
				Help("correct the path, or remove the row"))
		case seen[ends]:
			p.Report(found.Say("the link from %s to %s is acknowledged twice", a.From, a.To).
				Help("remove one of the rows"))
		default:
			p.Report(compareAcknowledgement(p.Corpus, a))
		}
		seen[ends] = true
	}
}

// compareAcknowledgement compares an acknowledged back-link with the dates of the documents, and
// with the status of its decision.
func compareAcknowledgement(c *corpus.Corpus, a *corpus.Acknowledgement) *diag.Diagnostic {
	if from := c.Document(a.From); from != nil && c.DirectionOf(from, a.To) == corpus.Forward {
		found := diag.At(c.Manifest.Document.File, a.Cells[0].CellSpan(), a.From+" "+a.To)
		seeDate(found, "the target", c.DateOf(a.To))
		seeDate(found, "the source", c.DateOf(a.From))
		found.Severity = diag.Warning
		return found.Say("this row acknowledges a back-link, but %s is older than %s", a.To, a.From).
			Help("swap the two paths, or remove the row")
	}
	cell := a.Cell("decision")
	if cell == nil || cell.Prose.Text == "" || len(c.Registers) == 0 {
		return nil
	}
	if len(cell.Mentions) == 0 {
		found := diag.At(c.Manifest.Document.File, cell.CellSpan(), cell.Prose.Text)
		found.Severity = diag.Warning
		return found.Say("%s isn't a decision in a register", plaintext.Quote(cell.Prose.Text)).
			Help("record the decision, and enter its id")
	}
	id := cell.Mentions[0]
	e := c.Entry(id.Text)
	if e == nil {
		return nil
	}
	if status, _, _ := strings.Cut(folded(e.Status), " "); !invalidStatuses[status] {
		return nil
	}
	return diag.At(c.Manifest.Document.File, id.Span, id.Text).
		Say("%s permits this link, but its status is “%s”", id.Text, e.Status).
		Help("name a current decision, or remove the link").
		See(e.Register.Document.File, e.Mention.Span, "its row in the register")
}

// compareAntiPatternCells compares the id of an anti-pattern with the principles in its row.
func compareAntiPatternCells(a *corpus.AntiPattern) *diag.Diagnostic {
	breaches := citedPrinciples(a.Breaches)
	ownDomain := func(p *corpus.Principle) bool { return p.Domain.Short == a.Domain.Short }
	if a.Domain != nil && len(breaches) > 0 && !slices.ContainsFunc(breaches, ownDomain) {
		return diag.At(a.Document.File, a.Breaches[0].Span, a.ID).
			Say("“%s” belongs to %s, but breaches no principle of that domain", a.ID, a.Domain.Short).
			Help("correct the id or the principle")
	}
	for _, ref := range a.Compounds {
		if slices.Contains(breaches, ref.Principle) {
			return diag.At(a.Document.File, ref.Span, a.ID).
				Say("“%s” both breaches and compounds %s", a.ID, ref.Principle.Name()).
				Help("name the principle in only one of the columns")
		}
	}
	return nil
}

func citedPrinciples(refs []*corpus.Reference) []*corpus.Principle {
	var out []*corpus.Principle
	for _, ref := range refs {
		if ref.Principle != nil {
			out = append(out, ref.Principle)
		}
	}
	return out
}

// antiPatternHomes are the anti-patterns by the path in their Document column.
type antiPatternHomes map[string][]*corpus.AntiPattern

func indexAntiPatternHomes(c *corpus.Corpus) antiPatternHomes {
	homes := antiPatternHomes{}
	for _, a := range c.AntiPatterns {
		if a.Home != nil {
			homes[a.Home.Path] = append(homes[a.Home.Path], a)
		}
	}
	return homes
}

// compareAntiPatternHomes reports the anti-patterns that a document should explain, but never names.
func compareAntiPatternHomes(p *check.Pass, d *corpus.Document) {
	expected := sharedAntiPatternHomes.Get(p)[d.Path]
	if len(expected) == 0 {
		return
	}
	named := map[string]bool{}
	for _, ref := range d.References {
		named[ref.Text] = true
		named[ref.Correction] = true
	}
	for _, a := range expected {
		if !named[a.ID] {
			found := diag.At(a.Document.File, a.Home.Span, a.ID).With(relatedTitle(d, "the document"))
			found.Severity = diag.Warning
			p.Report(found.Say("the register says that %s explains “%s”, but the document never names it",
				d.Path, a.ID).
				Help("correct the path, or add the id to the document in a code span"))
		}
	}
}

// compareCompounds compares "(P3 compounding)" in the row of an anti-pattern with the register.
func compareCompounds(c *corpus.Corpus, d *corpus.Document, v *corpus.Violation) *diag.Diagnostic {
	if len(v.AntiPatterns) != 1 || c.AntiPattern(v.AntiPatterns[0]) == nil {
		return nil
	}
	a := c.AntiPattern(v.AntiPatterns[0])
	registered := citedPrinciples(slices.Concat(a.Compounds, a.Breaches))
	for _, m := range v.Secondary {
		ref := d.Reference(m)
		claimed := ref != nil && ref.Principle != nil && strings.HasPrefix(m.After(), " compound")
		if claimed && a.Table.Column("Compounds") >= 0 && !slices.Contains(registered, ref.Principle) {
			return diag.At(d.File, m.Span, a.ID).
				Say("this row says that “%s” compounds %s, but the register doesn't", a.ID, m.Text).
				Help("correct the row or the register").
				See(a.Document.File, a.Span, "its row in the register")
		}
	}
	return nil
}

// compareRelations reports a relationship whose principles don't refer to the related domain,
// although another principle cites the very document.
// For example, the list says "`domains/api/rest` ← P1", but only P2 cites that document, and P1 cites nothing in api.
func compareRelations(p *check.Pass, d *corpus.Document) {
	type use struct {
		principle int
		domain    string
	}
	uses := map[use]bool{}
	citing := map[string]*corpus.Reference{}
	agreed := map[string]bool{}
	principles := d.Domain.Principles
	for _, ref := range outwardLinks(p.Corpus, d) {
		for len(principles) > 0 && principles[0].Statement.End <= ref.Span.Start {
			principles = principles[1:]
		}
		if len(principles) > 0 && principles[0].Statement.Contains(ref.Span.Start) {
			uses[use{principles[0].Number, p.Corpus.DomainFolder(ref.Path)}] = true
			citing[ref.Path] = ref
		}
	}
	relations := xslices.Filter(d.Relations, func(r *parse.Relation) bool {
		return d.Reference(r.Document) != nil && len(r.Principles) > 0
	})
	for _, r := range relations {
		name := d.Reference(r.Document).Path
		for _, m := range r.Principles {
			isUndefined := d.Domain.Principle(m.Number) == nil // it has its own finding
			if isUndefined || uses[use{m.Number, p.Corpus.DomainFolder(name)}] {
				agreed[name] = true
			}
		}
	}
	for _, r := range relations {
		name := d.Reference(r.Document).Path
		if p.Corpus.DomainFolder(name) == d.Domain.Path {
			found := diag.At(d.File, r.Document.Span, name).
				Say("the relationship list is for other domains, but %s belongs to this one", name)
			found.Severity = diag.Warning
			p.Report(found.Help("correct the path, or remove the entry"))
		} else if citing[name] != nil && !agreed[name] {
			found := diag.At(d.File, mentionsSpan(r.Principles), name).See(d.File, citing[name].Span, "the citation")
			found.Severity = diag.Warning
			p.Report(found.Say("the list relates %s to %s, but only other principles cite that document",
				name, d.File.Slice(found.Span)).
				Help("correct the entry, or cite the document in the principle's text"))
		}
	}
}
