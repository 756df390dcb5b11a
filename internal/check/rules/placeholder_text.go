package rules

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

var (
	// placeholderText matches a whole text, in lowercase and without the punctuation around it.
	placeholderText = regexp.MustCompile(`^(?:|x+|to ?-?do|fix ?me|t\.?b\.?[acdw]|tk|wip|n/?a|` +
		`none|null|unknown|pending|later|placeholder|foo|` +
		`because|ditto|same|(?:see|as|same as) (?:above|below)|coming soon|fill (?:me |this )?in(?: later)?|` +
		`to be (?:done|written|added|decided|defined|determined|filled in))$`)
	// placeholderStart matches dummy text or a note to the author. "TODO without an owner" is a real violation.
	placeholderStart = regexp.MustCompile(`^(?:lorem ipsum|xxxx+$|` +
		`(?:todo|fixme|tbd|xxx)(?:[:(\],]| [(\[@#]| [—–-] | (?:add|ask|check|write|fill|explain|describe|later)\b))`)
)

// isPlaceholder reports whether a text only fills the place of one that isn't written yet.
func isPlaceholder(text string) bool {
	const readLength = 48 // in bytes; the start of a longer text decides
	words := strings.TrimFunc(folded(text[:min(len(text), readLength)]), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
	isShort := len(words) <= len("fill this in later") // the longest match of placeholderText
	return text != "" && ((isShort && placeholderText.MatchString(words)) || placeholderStart.MatchString(words))
}

// explanationColumns are the columns whose cells explain something to the reader.
var explanationColumns = []string{"Why", "Violation", "Summary", "Title", "Decision"}

// principleUnwritten reports principles without a text, and placeholders in statements and reasons.
func principleUnwritten(p *check.Pass, d *corpus.Document) {
	eachDefinitionSet(principleEmpty)(p, d)
	placeholderStatements(p, d)
}

// circularReasons reports trace rows whose reason only repeats the title or another cell.
func circularReasons(p *check.Pass, d *corpus.Document) {
	for _, t := range d.TablesOf("trace") {
		for _, row := range t.Rows {
			name := folded(t.Text(row, "P-rule"))
			why := strings.TrimSuffix(folded(t.Text(row, "Why")), ".")
			_, title, _ := strings.Cut(name, " ")
			if why != "" && (why == name || why == title || why == folded(t.Text(row, "Core"))) {
				found := diag.At(d.File, t.Cell(row, "Why").CellSpan(), why).InfoIf(true)
				found.Tier = placeholderTier
				p.Report(found.Say("this reason only repeats another cell of the row").
					Help("explain how the principle follows from its core principles"))
			}
		}
	}
}

// placeholderTier is later than the tier of empty text, because atelier can still read a row or a
// principle that has a placeholder.
const placeholderTier = diag.TierComparisons

// reportPlaceholder reports a part of a block if it is a placeholder. what names the missing text.
func reportPlaceholder(
	p *check.Pass, d *corpus.Document, b *parse.Block, start, end int, what string, isRequired bool,
) {
	text := b.Prose.Text[start:end]
	if !isPlaceholder(text) || !p.Corpus.IsStrict(d.Path) {
		return
	}
	found := diag.At(d.File, b.Prose.Span(start, end), text).InfoIf(!isRequired)
	found.Tier = placeholderTier
	p.Report(found.Say("%s is a placeholder", plaintext.Quote(text)).Help("write the %s", what))
}

func placeholderCells(p *check.Pass, d *corpus.Document) {
	for _, t := range d.SchemaTables {
		for _, column := range explanationColumns {
			what := "text for the column “" + column + "”"
			for _, row := range t.Rows {
				// The manifest's titles are copies.
				if cell := t.Cell(row, column); cell != nil && t.Schema.Name != corpus.ManifestSchema {
					reportPlaceholder(p, d, cell, 0, len(cell.Prose.Text), what, column == "Violation")
				}
			}
		}
	}
}

func placeholderStatements(p *check.Pass, d *corpus.Document) {
	if d.Kind != corpus.KindFirstPrinciples && d.Kind != corpus.KindCore {
		return
	}
	var explained []*parse.Mention
	for _, def := range slices.Concat(d.Principles, d.Cores) {
		explained = append(explained, def.Section.DerivesFrom...)
		i := firstBlockAt(d, def.Statement.Start)
		if i < len(d.Blocks) && d.Blocks[i].Kind == parse.ParagraphBlock {
			reportPlaceholder(p, d, d.Blocks[i], 0, d.Blocks[i].Prose.Sentence(0).End, "statement of "+def.ID, true)
		}
	}
	for _, r := range d.Relations {
		explained = append(explained, r.Principles...)
	}
	for _, m := range explained {
		start, end := m.Parenthesis()
		reportPlaceholder(p, d, m.Block, start, end, "reason", false)
	}
}
