package rules

import (
	"regexp"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/corpus/filetree"
	"atelier/internal/parse"
)

// formatUnreadFile reports files that rules depend on, and that exist but aren't read.
func formatUnreadFile(p *check.Pass) {
	c := p.Corpus
	if !c.HasDomains() || c.Config.Plain {
		return
	}
	misnamed := p.Forward()
	if c.Manifest != nil {
		listedButSkipped(p, c.Manifest)
		return
	}
	name := c.Config.Manifest
	exists, _, _ := c.Find(name)
	if why := filetree.SkipReason(c.Selection(), name); exists && why != "" {
		p.Report(diag.At(source.NewFile(name, nil), point(0), name).About(name).
			Say("atelier doesn't read the manifest because %s", why).Help("stop ignoring the file"))
	} else if !exists && len(misnamed) == 0 && name != config.Default().Manifest {
		p.Report(diag.At(source.NewFile(config.FileName, nil), point(0), name).About(name).
			Say("the setting “manifest” names “%s”, which doesn't exist", name).
			Help("correct or remove the setting").MayWeaken())
	}
}

// listedButSkipped reports the listed documents that aren't checked. The manifest may list files
// outside the collections, such as the README.
func listedButSkipped(p *check.Pass, m *corpus.Manifest) {
	for _, row := range m.Rows {
		expected := config.Match(slices.Concat(p.Config.NamedDocuments(), config.Default().NamedDocuments()), row.Path)
		if why := filetree.SkipReason(p.Corpus.Selection(), row.Path); row.Exists && expected && why != "" {
			p.Report(diag.At(m.Document.File, row.NameSpan(), row.Path).About(row.Path).
				Say("“%s” is listed, but atelier doesn't check it because %s", row.Path, why).
				Help("include the document again, or remove its row"))
		}
	}
}

// formatUnreadText reports headings, tables, and list items that look like part of the format,
// but that no rule would check.
func formatUnreadText(p *check.Pass, d *corpus.Document) {
	for _, start := range d.UnclosedHTML {
		if p.Corpus.IsStrict(d.Path) {
			p.Report(diag.At(d.File, start, "").Help("add its closing tag, or put it in backticks").
				Say("%s starts HTML that never ends, so the text after it isn't read",
					plaintext.Quote(d.File.Slice(start))))
		}
	}
	fromSchema(p, d)
	if hasRules(d) || d.Kind == corpus.KindCore {
		unreadDefinitions(p, d)
		unreadHTML(p, d)
	}
	if d.Kind == corpus.KindFirstPrinciples {
		unreadRelations(p, d)
	}
	for _, t := range d.Tables {
		if !t.Generated && d.Schema(t) == nil {
			p.Report(unreadTable(p.Corpus, d, t))
		}
	}
	for _, t := range d.SchemaTables {
		if p.Corpus.IsStrict(d.Path) {
			repeatedColumns(p, t)
			unreadRegisterRows(p, t)
		}
	}
}

// numberedRule matches the start of a heading such as "Rule 3", "Principle #3", or "P-3".
var numberedRule = regexp.MustCompile(`(?i)^[^\pL\d]*(?:rule|principle|p-rule|core(?: principle)?|[PCРС])` +
	`[ .#-]*[PC]?\d+[a-z]?(?:[.:)]| [—–-]) `)

func unreadDefinitions(p *check.Pass, d *corpus.Document) {
	defs := d.Principles
	switch d.Kind {
	case corpus.KindCore:
		defs = d.Cores
	case corpus.KindDerived:
		defs = nil
	}
	if len(defs) == 0 && d.Kind != corpus.KindDerived {
		return // see principleNoneDefined
	}
	defined := map[*parse.Block]bool{}
	for _, def := range defs {
		defined[def.Section.Block] = true
	}
	for _, def := range misplacedDefinitions(d) {
		defined[def.Section.Block] = true
		p.Report(diag.At(d.File, def.Section.Span, def.ID).
			Say("this heading looks like the definition of %s, but this document can't define it", def.ID).
			Help("move it to the principles of a domain, or cite the principle as in “## Topic (%s)”", def.ID))
	}
	var heading *parse.Block // the undecided heading above the current block
	numbered := false        // that heading starts like “Principle 3:”
	for _, b := range d.Blocks {
		if defined[b] || b.Generated {
			heading = nil
			continue
		}
		mayBeHeading := b.Kind == parse.ParagraphBlock && b.Item == nil
		if b.Kind == parse.HeadingBlock || (mayBeHeading && hasNumberedLabel(b.Prose.Text)) {
			heading = b
			numbered = hasNumberedLabel(b.Prose.Text)
		}
		if heading != nil && looksLikeDefinition(heading, numbered, b, defs) {
			p.Report(unreadDefinition(d, heading, defs))
			heading = nil
		}
	}
}

// misplacedDefinitions returns the headings of principles in a derived or core document. A derived
// document may repeat the heading of one of its domain's principles.
func misplacedDefinitions(d *corpus.Document) []*parse.Definition {
	return xslices.Filter(d.Principles, func(def *parse.Definition) bool {
		if d.Kind == corpus.KindFirstPrinciples || def.Malformed != "" {
			return false
		}
		if d.Domain == nil {
			return true
		}
		original := d.Domain.Principle(def.Number) // principleUndefined reports other numbers
		return original != nil && titleLength(def.Title, original.Title) == 0
	})
}

// formatHeader matches the first header of a trace or violation table, after an HTML tag.
var formatHeader = regexp.MustCompile(`(?i)^\s*(?:violation|p-rule)\s*<`)

// unreadHTML reports principles and tables that are written in HTML.
func unreadHTML(p *check.Pass, d *corpus.Document) {
	const lookahead = 40 // bytes
	for _, tag := range d.RawHTML {
		text := d.File.Slice(source.Span{Start: tag.Span.End, End: min(d.File.Size(), tag.Span.End+lookahead)})
		principle := tag.Tag == "h3" && d.Kind != corpus.KindDerived && numberedRule.MatchString(text)
		table := tag.Tag == "th" && formatHeader.MatchString(text)
		if !tag.Closing && (principle || table) {
			p.Report(diag.At(d.File, tag.Span, tag.Tag).
				About(d.Path).
				Say("atelier doesn't read principles and their tables in HTML").
				Help("write this in Markdown"))
		}
	}
}

// hasNumberedLabel reports whether a text starts with a label such as "Principle 3:".
func hasNumberedLabel(text string) bool {
	const maxLabelLength = 48 // bytes
	label := text[:min(len(text), maxLabelLength)]
	return strings.ContainsAny(label, "0123456789") && numberedRule.MatchString(label)
}

// looksLikeDefinition reports whether a heading has two of three signs of a principle: a number,
// a place among the principles, and a "derives from" sentence in the text below it.
// For example, "### Rule 3: Retries" next to "### P2. Timeouts" has the first two. "### Notes" in the
// same place needs the sentence.
func looksLikeDefinition(heading *parse.Block, numbered bool, text *parse.Block, defs []*parse.Definition) bool {
	sibling := false
	if s := heading.Section; len(defs) > 0 && heading.Kind == parse.HeadingBlock && s != nil {
		sibling = s.Level == defs[0].Section.Level && s.Parent == defs[0].Section.Parent
		numbered = numbered || (sibling && s.Number == len(defs)+1 && s.Level == 3)
		// A principle may have been added at the end of the document.
		sibling = sibling || (s.Level == 3 && !numbered && strings.Contains(text.Prose.Text, "This derives from"))
	}
	if numbered == sibling {
		return numbered
	}
	return len(text.DerivedCores()) > 0
}

func unreadDefinition(d *corpus.Document, heading *parse.Block, defs []*parse.Definition) *diag.Diagnostic {
	found := diag.At(d.File, restOfLine(d.File, heading.Span.Start), heading.Prose.Text).About(d.Path)
	found.Say("%s looks like a principle, but atelier doesn't read it as one",
		plaintext.Quote(d.File.Slice(found.Span)))
	if len(defs) == 0 {
		return found.Help("move it to %s, or reword the heading", d.Domain.First.Path)
	}
	found.Tier = diag.TierStructure // it explains a gap in the numbers
	return found.Help("use a heading of the form “### %s. Title”, or reword it if it isn't a principle", defs[0].ID)
}

// unreadTable returns the finding for a table without a schema that looks like a trace table or a
// violation table. Otherwise, it returns nil.
func unreadTable(c *corpus.Corpus, d *corpus.Document, t *parse.Table) *diag.Diagnostic {
	found := diag.At(d.File, t.Header[0].Span, t.Name(0)).About(d.Path)
	const message = "this looks like %s, but atelier doesn't check it"
	switch {
	case d.Domain == nil || reportedAsMisnamed(c, d, t):
		return nil
	case looksLikeTrace(t):
		return found.Say(message, "a trace table").
			Help("put these rows in %s, below the header “| P-rule | Core | Why |”", d.Domain.First.Path)
	case !looksLikeViolations(t):
		return nil
	case hasRules(d):
		return found.Say(message, "a violation table").Help("use the header “| Violation | Principle |”, in this order")
	}
	return found.Say(message, "a violation table").Help("move it to %s or to a derived document", d.Domain.First.Path)
}

// reportedAsMisnamed reports whether the table's own rule offers to rename its first column.
func reportedAsMisnamed(c *corpus.Corpus, d *corpus.Document, t *parse.Table) bool {
	checks := &tableChecks{corpus: c}
	i, _ := slices.BinarySearchFunc(d.NearTables, t.Span.Start, func(near *corpus.Table, at int) int {
		return near.Span.Start - at
	})
	for ; i < len(d.NearTables) && d.NearTables[i].Table == t; i++ {
		if checks.resemblesSchema(d.NearTables[i]) {
			return true
		}
	}
	return false
}

var (
	coreHeader      = regexp.MustCompile(`^(?:cores?(?: principles?)?|c-rules?|derives from|traces to)$`)
	violationHeader = regexp.MustCompile(`^(?:(?:common|typical|more|other|what|principles?) )?(?:violat|breach)|` +
		`^(?:anti-?pattern|smell|mistake)s?$`)
)

func looksLikeTrace(t *parse.Table) bool {
	return hasColumnOf(t, parse.PrincipleMention) && hasColumnOf(t, parse.CoreMention) && hasColumnNamed(t, coreHeader)
}

func looksLikeViolations(t *parse.Table) bool {
	inSection := t.Section != nil && strings.Contains(folded(t.Section.Title), "violat") && len(t.Header) == 2
	if inSection && !t.IsComparison() && len(t.Rows) > 0 && startsWith(t.Rows[0].Cells[1], parse.PrincipleMention) {
		return true
	}
	return hasColumnOf(t, parse.PrincipleMention) && hasColumnNamed(t, violationHeader)
}

func hasColumnNamed(t *parse.Table, name *regexp.Regexp) bool {
	return slices.ContainsFunc(t.Header, func(cell *parse.Block) bool {
		return name.MatchString(folded(cell.Prose.Text))
	})
}

// hasColumnOf reports whether most cells of some column start with a mention of a kind.
func hasColumnOf(t *parse.Table, kind parse.MentionKind) bool {
	for i := range t.Header {
		rows := xslices.Filter(t.Rows, func(row *parse.Row) bool {
			return i < len(row.Cells) && startsWith(row.Cells[i], kind)
		})
		if 2*len(rows) > len(t.Rows) {
			return true
		}
	}
	return false
}

func startsWith(b *parse.Block, kind parse.MentionKind) bool {
	return len(b.Mentions) > 0 && b.Mentions[0].Start == 0 && b.Mentions[0].Kind == kind
}

// repeatedColumns reports a second column with the name of a column that atelier reads.
func repeatedColumns(p *check.Pass, t *corpus.Table) {
	for _, column := range t.Schema.Columns {
		first := t.Column(column.Name)
		for i := first + 1; first >= 0 && i < len(t.Header); i++ {
			if t.Name(i) == t.Name(first) {
				p.Report(diag.At(t.Document.File, t.Header[i].Span, column.Name).
					Say("the %s has two “%s” columns, and atelier reads only the first", t.Schema.Title, column.Name).
					Help("merge the columns, or rename one"))
			}
		}
	}
}

// nearID matches a mistyped id, such as "D062" or "d-62".
var nearID = regexp.MustCompile(`^\pL+[ _–—-]*\d+$`)

func unreadRegisterRows(p *check.Pass, t *corpus.Table) {
	hasID := func(row *parse.Row) bool { return startsWith(row.Cells[0], parse.IDMention) }
	if t.Schema.Columns[0].Type != corpus.RegisterID || !slices.ContainsFunc(t.Rows, hasID) {
		return
	}
	for _, row := range t.Rows {
		if text := row.Cells[0].Prose.Text; !hasID(row) && nearID.MatchString(text) {
			p.Report(diag.At(t.Document.File, row.Cells[0].CellSpan(), text).
				About(t.Document.Path).
				Say("%s looks like an id, but atelier doesn't read it as one", plaintext.Quote(text)).
				Help("use capital letters, a hyphen, and a number, such as “D-062”"))
		}
	}
}

// nearRelation matches the text after the path of a relationship entry with the wrong arrow.
var nearRelation = regexp.MustCompile(`^ ?(?:<-+|<=|-+>|=>|[→⟵⇐⬅↔]\x{FE0F}?) ?P\d`)

func unreadRelations(p *check.Pass, d *corpus.Document) {
	const help = "write the entry as “`domains/errors/patterns` ← P5 (the reason)”"
	for _, item := range d.Items {
		b := item.Block
		if b != nil && startsWith(b, parse.PathMention) && nearRelation.MatchString(b.Mentions[0].After()) {
			p.Report(diag.At(d.File, b.Span, b.Mentions[0].Text).
				Say("this looks like a relationship, but its arrow isn't “←”").
				Help(help))
		}
	}
	for _, r := range d.Relations {
		if len(r.Principles) == 0 {
			p.Report(diag.At(d.File, r.Span, r.Document.Text).
				Say("this relationship has no principle after its arrow").
				Help(help))
		}
	}
}
