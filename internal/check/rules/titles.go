package rules

import (
	"maps"
	"strings"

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

// wrong are the citations of a principle with another title than its own. In prose,
// words after the number are a remark unless they are a title: one that comes near,
// that of another principle, or one that a wrong citation elsewhere gives as well.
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
		claim := ref.Claim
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
