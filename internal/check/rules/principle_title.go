package rules

import (
	"maps"
	"strings"
	"unicode"
	"unicode/utf8"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// The two title-mismatch rules compare the titles that citations give with the
// heading, which defines the title.

// titles is shared by both rules.
type titles struct {
	// given has the citations in places where the words after a number must be the title.
	given map[*parse.Mention]*corpus.Claim
}

func readTitles(c *corpus.Corpus) *titles {
	t := &titles{given: map[*parse.Mention]*corpus.Claim{}}
	for _, d := range c.Documents {
		maps.Copy(t.given, d.GivenTitles())
	}
	return t
}

// principleTitles are the principles of all domains by title, without titles of one word.
// The first word of each title is a key too, without a principle.
type principleTitles map[string]*corpus.Principle

func readPrincipleTitles(c *corpus.Corpus) principleTitles {
	out := principleTitles{}
	for _, d := range c.Domains {
		for _, p := range d.Principles {
			title := strings.Clone(p.Title)
			if first, _, several := strings.Cut(title, " "); several && out[title] == nil {
				out[title], out[first] = p, nil
			}
		}
	}
	return out
}

// A titleBook is a rulebook whose titles are compared with its citations.
type titleBook struct {
	*rulebook
	*titles
	principles principleTitles
	byTitle    map[string][]*parse.Definition // by folded
}

// withTitle returns the definitions that have a title.
func (b *titleBook) withTitle(title string) []*parse.Definition {
	if b.byTitle == nil {
		b.byTitle = map[string][]*parse.Definition{}
		for _, def := range b.defs {
			b.byTitle[folded(def.Title)] = append(b.byTitle[folded(def.Title)], def)
		}
	}
	return b.byTitle[folded(title)]
}

// titled is a principle or core with its title as messages quote it, and all that have
// this title.
type titled struct {
	*parse.Definition
	quoted string
	same   []*parse.Definition
}

// A wrongTitle is a citation whose title differs from the heading.
type wrongTitle struct {
	*corpus.Claim
	ref *corpus.Reference
	of  *titled
	// other is the definition of the same document whose title it is, or nil.
	other *parse.Definition
}

// A titleVote counts the right and wrong citations of a principle in a part of the corpus.
type titleVote struct {
	of           numbered
	right, wrong int
	typos        []*diag.Fix // of wrong citations with a typo
}

// numbered is a principle or core principle.
type numbered struct {
	file   *source.File
	number int
}

// judgeTypos makes the fix of a typo safe if most citations have the title of the heading.
// Otherwise, the typo may be in the heading.
func judgeTypos(p *check.Pass) {
	votes, lead := check.Kept[*titleVote](p), map[numbered]int{}
	for _, vote := range votes {
		lead[vote.of] += vote.right - vote.wrong
	}
	for _, vote := range votes {
		for _, fix := range vote.typos {
			fix.Safe = lead[vote.of] >= 0
		}
	}
}

// reportTitles reports each citation with a wrong title. Those of one principle are joined
// to one finding.
func reportTitles(p *check.Pass, book *rulebook, citations func(i int) []*corpus.Reference) {
	b := &titleBook{rulebook: book, titles: check.Shared(p, readTitles), principles: check.SharedByAll(p, readPrincipleTitles)}
	for i, def := range book.defs {
		wrong, right := b.wrong(def, citations(i))
		if len(wrong)+right == 0 {
			continue
		}
		vote := &titleVote{of: numbered{b.file, def.Number}, right: right, wrong: len(wrong)}
		p.Keep(p.Corpus.Document(b.file.Path), vote)
		for _, w := range wrong {
			d, first := b.report(w), def.Number
			if d.Fix != nil && d.Fix.Safe {
				d.Fix.Safe, vote.typos = false, append(vote.typos, d.Fix)
			}
			if w.other != nil { // two principles may have each other's titles
				first = min(first, w.other.Number)
			}
			d.Group = b.id(first) + " of " + b.file.Path
			p.Report(d)
		}
	}
}

// wrong are the citations of a principle with another title than its own. In prose, words after
// the number are a remark unless they are a title. This includes near matches, titles of other
// principles, and titles from other wrong citations.
func (b *titleBook) wrong(def *parse.Definition, refs []*corpus.Reference) (out []*wrongTitle, right int) {
	var of *titled
	stale := map[string]bool{}
	read := func(ref *corpus.Reference, claim *corpus.Claim) {
		if claim.IsTitle(ref.Mention, def.Title) {
			right++
			return
		}
		if of == nil {
			of = &titled{def, inQuotes(def.Title), b.withTitle(def.Title)}
		}
		w := &wrongTitle{Claim: claim, ref: ref, of: of}
		if same := b.withTitle(claim.Text); len(same) > 0 {
			w.other = same[0]
		}
		out = append(out, w)
	}
	var prose []*corpus.Reference
	for _, ref := range refs {
		switch {
		case ref.Mention == nil || skipHeader(ref):
		case b.given[ref.Mention] != nil:
			read(ref, b.given[ref.Mention])
		case ref.Mention.Start > 0 && strings.HasPrefix(ref.Mention.After(), ". "):
			// The words after the number start another sentence.
		default:
			prose = append(prose, ref)
		}
	}
	for _, w := range out {
		stale[folded(w.Text)] = true
	}
	known := func(text string) bool {
		// One word in lower case may be a word of the sentence.
		return b.principles[text] != nil || len(stale) > 0 && stale[folded(text)] && (strings.Contains(text, " ") || text != strings.ToLower(text))
	}
	for _, ref := range prose {
		claim := ref.Claim()
		if _, possible := b.principles[corpus.WordAfter(ref.Mention)]; possible || len(stale) > 0 {
			if longer := corpus.TitleAfter(ref.Mention, known); longer != nil && (claim == nil || len(longer.Text) > len(claim.Text)) {
				claim = longer
			}
		}
		if claim != nil {
			read(ref, claim)
		}
	}
	return out, right
}

func coreTitleMismatch(p *check.Pass) {
	if p.Corpus.Core == nil {
		return // the titles are then learned from the citations
	}
	reportTitles(p, coreBook(p.Corpus), func(i int) []*corpus.Reference { return p.Corpus.CoreCitations(p.Corpus.Cores[i]) })
}

func principleTitleMismatch(p *check.Pass) {
	for d, book := range citedBooks(p.Corpus) {
		reportTitles(p, book, func(i int) []*corpus.Reference { return p.Corpus.Citations(d.Principles[i]) })
	}
}

// report is the finding of one citation with a wrong title.
func (b *titleBook) report(w *wrongTitle) *diag.Diagnostic {
	id, from := b.id(w.of.Number), w.ref.From
	cited := id
	if b.domain != nil && from.Domain != b.domain {
		cited = b.domain.Short + " " + id
	}
	written, right := inQuotes(w.Text), w.of.quoted
	d := diag.At(from.File, w.Span, cited+" "+w.Text).Say("%s is called %s here, but its title is %s", cited, written, right).
		Help("use the title from the heading").See(b.file, w.of.TitleSpan, cited+" is defined here")
	d.Fix = b.retitle(w)
	const borrowed = "%s is the title of %s, not %s; %[3]s is %s"
	switch elsewhere := b.principles[w.Text]; {
	case w.other != nil:
		other := b.id(w.other.Number)
		d.Say(borrowed, written, other, cited, right).Help("correct either the number or the title").
			See(b.file, w.other.TitleSpan, other+" is defined here").Suggest("cite "+other+", which has this title", w.ref.Mention.Span, other)
	case elsewhere != nil:
		d.Say(borrowed, written, elsewhere.Name(), cited, right).Help("cite “%s” instead, or correct the title", elsewhere.Name())
	case len(w.of.same) > 1:
		d.Help("%s and %s have the same title; give them different titles first", b.id(w.of.same[0].Number), b.id(w.of.same[1].Number))
		d.Fix = nil
	}
	return d
}

// retitle returns the fix that copies the heading's title, or nil if the wrong title
// contains markup. The fix is safe for a typo.
func (b *titleBook) retitle(w *wrongTitle) *diag.Fix {
	const longest = 300 // limits the memory for fixes of a hostile title
	if len(w.of.Title) > longest {
		return nil
	}
	edit, written := titleEdit(w)
	replaced := edit.File.Slice(edit.Span)
	if words(replaced) != words(written) {
		return nil
	}
	return &diag.Fix{
		Title: "change it to " + w.of.quoted, Edits: []diag.Edit{edit},
		Safe: corpus.NearTitle(w.Text, w.of.Title) && !goesOn(w.ref.Mention.Block.Prose, w.Claim) &&
			!strings.ContainsFunc(replaced, func(r rune) bool { return !unicode.IsLetter(r) }), // one word has a typo
	}
}

// words puts a text on one line and removes its quote markers.
func words(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || r == '>' }), " ")
}

// titleEdit replaces only the part of a title that differs, so that a wrapped title keeps
// its line breaks. It also returns the replaced text.
func titleEdit(w *wrongTitle) (e diag.Edit, replaced string) {
	written, right := w.Text, w.of.Title
	head := 0
	for head < len(written) && head < len(right) && written[head] == right[head] {
		head++
	}
	for head > 0 && (head < len(written) && !utf8.RuneStart(written[head]) || head < len(right) && !utf8.RuneStart(right[head])) {
		head--
	}
	tail := 0
	for tail < len(written)-head && tail < len(right)-head && written[len(written)-1-tail] == right[len(right)-1-tail] {
		tail++
	}
	for tail > 0 && !utf8.RuneStart(written[len(written)-tail]) {
		tail--
	}
	if head+tail == len(written) && head > 0 {
		// Text inserted at the end of a code span or of emphasis would come
		// after its mark.
		_, n := utf8.DecodeLastRuneInString(written[:head])
		head -= n
	}
	text := right[head : len(right)-tail]
	if !w.ref.Mention.InCode {
		text = parse.Escape(text)
	}
	span := w.ref.Mention.Block.Prose.Span(w.Start+head, w.Start+len(written)-tail)
	return diag.Edit{File: w.ref.From.File, Span: span, Text: text}, written[head : len(written)-tail]
}

// skipHeader reports whether a citation is in a header that derives from the wrong
// document. Its numbers and titles can't be compared with this domain.
func skipHeader(ref *corpus.Reference) bool {
	h := ref.From.Header
	if ref.Role != corpus.InHeader || h == nil || h.Base == nil || ref.From.Domain == nil {
		return false
	}
	base := ref.From.Reference(h.Base)
	return base == nil || base.Target != ref.From.Domain.First
}
