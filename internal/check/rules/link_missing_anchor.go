package rules

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

func linkMissingAnchor(p *check.Pass, d *corpus.Document) {
	missingOwnSections(p, d)
	eachLink(wrongAnchor)(p, d)
	for _, l := range d.Links {
		ref := d.LinkReference(l)
		citesSection := l.Section != nil && !ref.Generated && ref.Target != nil
		if !citesSection || ref.Target.NumberedSection(l.Section.Number) != nil {
			continue
		}
		mayCountDifferently := !p.Corpus.IsStrict(ref.Target.Path) && len(sectionNumbers(ref.Target)) == 0
		reportLink(p, missingNumber(ref, l.Section, "§", sectionNumbers).About(ref.Path).InfoIf(mayCountDifferently))
	}
}

func wrongAnchor(_ *corpus.Corpus, ref *corpus.Reference) *diag.Diagnostic {
	switch {
	case ref.Problem == corpus.NoAnchor:
		return missingAnchor(ref).About(ref.Path)
	case ref.Mention != nil && ref.Mention.Pattern != nil && ref.Status == corpus.Resolved && ref.Target != nil:
		return wrongPatternTitle(ref)
	}
	return nil
}

// missingAnchor returns the finding for an unknown principle, pattern, section, or fragment.
func missingAnchor(ref *corpus.Reference) *diag.Diagnostic {
	if m := ref.Mention; m != nil {
		switch {
		case m.Principle > 0:
			return missingPrinciple(ref)
		case m.Pattern != nil:
			return missingNumber(ref, m.Pattern, "Pattern ", patternNumbers)
		case m.Section != nil:
			return missingNumber(ref, m.Section, "§", sectionNumbers)
		}
	}
	if ref.Target == nil && source.IsMarkdown(ref.Path) {
		return diag.At(ref.From.File, ref.FragmentSpan(), ref.Path+"#"+ref.Anchor).Help("link to an existing heading").
			Say("“%s” has no anchor “#%s”", ref.Path, ref.Anchor)
	}
	if ref.Target == nil {
		return diag.At(ref.From.File, ref.FragmentSpan(), ref.Path+"#"+ref.Anchor).
			Help("link to the document that has the heading").
			Say("the folder “%s” has no README, so it has no anchor “#%s”", ref.Path, ref.Anchor)
	}
	return missingFragment(ref)
}

func missingPrinciple(ref *corpus.Reference) *diag.Diagnostic {
	m := ref.Mention
	start := m.Start + len(m.Path) + 1
	id, _, _ := strings.Cut(m.Text[len(m.Path)+1:], " ")
	d := diag.At(ref.From.File, m.Block.Prose.Span(start, start+len(id)), m.Path+"/"+id).
		Help("correct the path or the number")
	if ref.Domain == nil {
		return d.Say("“%s” isn't a domain, so it has no principle %s", m.Path, id)
	}
	return d.Say("“%s” has no principle %s; it has %s", m.Path, id, extentOf(ref.Domain.First.Principles)).
		With(relatedTitle(ref.Domain.First, "the domain's principles"))
}

// missingNumber returns the finding for an unknown pattern or section, and lists the first known ones.
func missingNumber(
	ref *corpus.Reference, q *parse.Qualifier, prefix string, numbers func(*corpus.Document) []int,
) *diag.Diagnostic {
	name := func(n int) string { return prefix + strconv.Itoa(n) }
	d := diag.At(ref.From.File, q.NumberSpan, writtenPath(ref)+" "+name(q.Number)).
		Say("“%s” has no %s", writtenPath(ref), name(q.Number)).Help("correct the number")
	if ref.Target == nil {
		return d
	}
	if have := numbers(ref.Target); len(have) > 0 {
		d.Message += "; it has " + strings.Join(xslices.Map(have, name), ", ")
	}
	return d.With(relatedTitle(ref.Target, "the document"))
}

// maxNumbers limits the numbers in a message.
const maxNumbers = 12

func patternNumbers(d *corpus.Document) []int {
	return xslices.Map(d.Patterns[:min(maxNumbers, len(d.Patterns))], func(p *parse.Definition) int { return p.Number })
}

func sectionNumbers(d *corpus.Document) []int {
	var out []int
	for _, s := range d.Sections {
		if s.Number > 0 && len(out) < maxNumbers {
			out = append(out, s.Number)
		}
	}
	return out
}

// missingFragment returns the finding for an unknown fragment.
func missingFragment(ref *corpus.Reference) *diag.Diagnostic {
	target := "this document"
	if ref.Target != ref.From {
		target = fmt.Sprintf("“%s”", ref.Target.Path)
	}
	d := diag.At(ref.From.File, ref.FragmentSpan(), ref.Target.Path+"#"+ref.Anchor).
		Say("%s has no anchor “#%s”", target, ref.Anchor).Help("link to an existing heading")
	return d.With(relatedTitle(ref.Target, "the document")).IfShown(func(d *diag.Diagnostic) {
		right := cmp.Or(ref.Suggestion(), retitledAnchor(ref))
		if right == "" {
			return
		}
		d.Related = nil
		if at, ok := ref.Target.Anchors.Lookup(right); ok {
			d.See(ref.Target.File, at, "the closest match")
		}
		d.Message += fmt.Sprintf("; did you mean “#%s”?", right)
		d.Suggest(changeTo("#"+right), d.Span, right).NoFixIf(isOtherWord(ref.Anchor, right))
	})
}

// retitledAnchor returns the current anchor for one such as "p2-old-title", or "".
func retitledAnchor(ref *corpus.Reference) string {
	for _, definitions := range [][]*parse.Definition{ref.Target.Principles, ref.Target.Cores} {
		for _, def := range definitions {
			n := len(def.ID)
			if len(ref.Anchor) > n && ref.Anchor[n] == '-' && strings.EqualFold(ref.Anchor[:n], def.ID) {
				return def.Section.Anchor
			}
		}
	}
	return ""
}

// wrongPatternTitle compares the title in “Pattern 5 (Title)” with the heading.
func wrongPatternTitle(ref *corpus.Reference) *diag.Diagnostic {
	q := ref.Mention.Pattern
	if q.Title == "" || citesInParenthesis(ref.Mention) {
		return nil
	}
	var titled, other *parse.Definition
	for _, p := range ref.Target.Patterns {
		same := sameTitle(q.Title, p.Title)
		switch {
		case p.Number == q.Number && (same || p.Title == ""):
			return nil
		case p.Number == q.Number && titled == nil:
			titled = p
		case same && other == nil:
			other = p
		}
	}
	if titled == nil {
		return nil
	}
	d := diag.At(ref.From.File, q.TitleSpan, fmt.Sprintf("%s Pattern %d (%s)", ref.Mention.Path, q.Number, q.Title)).
		About(ref.Path).
		Say("Pattern %d of “%s” is “%s”, not “%s”", q.Number, ref.Mention.Path, titled.Title, q.Title).
		Help("use the title from the heading, or leave the title out").
		See(ref.Target.File, titled.TitleSpan, "the pattern with that number")
	if other != nil { // no fix, because either the number or the title may be wrong
		d.Message += fmt.Sprintf(", which is Pattern %d", other.Number)
		return d.See(ref.Target.File, other.TitleSpan, "the pattern with that title")
	}
	return d.Suggest(changeTo(titled.Title), q.TitleSpan, titled.Title).NoFixIf(!isRewording(q.Title, titled.Title))
}

// sameTitle compares a cited title with a heading. It ignores a remark at the end of either.
func sameTitle(written, title string) bool {
	short, _, _ := strings.Cut(title, " (")
	for _, t := range []string{title, short} {
		if len(written) < len(t) || !strings.EqualFold(written[:len(t)], t) {
			continue
		}
		rest := written[len(t):]
		if rest == "" || strings.ContainsRune(",;:", rune(rest[0])) || strings.HasPrefix(rest, " —") {
			return true
		}
	}
	return false
}

// citesInParenthesis reports whether a pattern is followed by a citation such as "(P4)"
// instead of a title.
func citesInParenthesis(m *parse.Mention) bool {
	mentions := m.Block.Mentions
	i, found := slices.BinarySearchFunc(mentions, m.Pattern.TitleStart, func(other *parse.Mention, at int) int {
		return other.Start - at
	})
	return found && mentions[i].Kind != parse.BareMention && mentions[i].Kind != parse.BarePattern
}

var (
	// ownSection matches "see §4", but not "§4.2" or "§4 of the contract".
	ownSection = regexp.MustCompile(`(?:^|\(|\b(?:[Ss]ee|also|[Ii]n|under) )(§ ?(\d+))` +
		`(?:[),;:]|\.?$|\. | (?:above|below|for)\b)`)
	// otherSource matches signs that a paragraph is about another text, such as an RFC or a law.
	otherSource = regexp.MustCompile(
		`\b(?:RFC|ISO|IEC|NIST|GDPR|Act|[Ss]pec|specification|standard|paper|book|law)\b|/`)
)

// missingOwnSections checks references such as "see §4" in a document with numbered sections.
func missingOwnSections(p *check.Pass, d *corpus.Document) {
	if !hasRules(d) || !strings.Contains(d.File.From(0), "§") || len(sectionNumbers(d)) == 0 {
		return
	}
	exists := map[string]bool{}
	for _, s := range d.Sections {
		exists[strconv.Itoa(s.Number)] = true
	}
	for _, b := range d.Blocks {
		text := b.Prose.Text
		if !strings.Contains(text, "§") {
			continue
		}
		mayLink := strings.Contains(d.File.Slice(b.Span), "[")
		if mayLink || otherSource.MatchString(text) {
			continue
		}
		for _, at := range ownSection.FindAllStringSubmatchIndex(text, maxPlaces) {
			if _, code := b.Prose.InCode(at[2]); !code && !exists[text[at[4]:at[5]]] {
				found := diag.At(d.File, b.Prose.Span(at[2], at[3]), text[at[2]:at[3]]).About(d.Path)
				found.Severity = diag.Warning
				p.Report(found.Say("this document has no %s", found.Target).
					Help("correct the number, or name the document that has this section"))
			}
		}
	}
}
