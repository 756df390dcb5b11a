package refactor

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/diag"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// An Outdated is a reference to a former name.
type Outdated struct {
	Reference *corpus.Reference
	// Now is zero if Former is retired. Row is the last row on the way there.
	Former, Now corpus.Name
	Row         *corpus.FormerName
	// Edits make the reference name its successor. They are nil if that isn't possible.
	Edits []diag.Edit
	// Unsure means that the edits replace words that only look like a title, that the domain is ambiguous,
	// or that the reference is a bare number in a sentence.
	Unsure bool
}

// OutdatedReferences returns the references of a document that use former names.
func OutdatedReferences(c *corpus.Corpus, d *corpus.Document) (found []Outdated) {
	if len(c.FormerNames) == 0 {
		return nil
	}
	titles := d.GivenTitles()
	for _, ref := range writtenReferences(d) {
		if ref.Status != corpus.Dangling && ref.Status != corpus.Unregistered {
			continue
		}
		for _, name := range possibleNames(c, ref) {
			now, row := c.Successor(name)
			if row != nil && (now.IsZero() || c.Exists(now)) {
				title := titles[ref.Mention]
				unsure := ref.Alternative != nil
				isMerged := row.Former.Kind == corpus.PrincipleName
				if isMerged && title == nil && ref.Kind == corpus.ToPrinciple && !ref.Mention.EndsSentence() {
					title = corpus.TitleCaseAfter(ref.Mention)
					unsure = unsure || title != nil
				}
				unsure = unsure || (title == nil && isBareNumber(ref))
				found = append(found, Outdated{ref, name, now, row, successorEdits(c, ref, name, now, title), unsure})
				break
			}
		}
	}
	return found
}

// isBareNumber reports whether a reference is a local number in a sentence. The sentence may be about the former
// principle, or about something else, as in "the old P3" or "Display P3".
func isBareNumber(ref *corpus.Reference) bool {
	isNumber := ref.Mention != nil && ref.Mention.Kind == parse.PrincipleMention
	return isNumber && ref.Role == corpus.InProse && ref.DomainName() == "" && ref.Domain == ref.From.Domain
}

// possibleNames returns what a reference without a target may name.
func possibleNames(c *corpus.Corpus, ref *corpus.Reference) []corpus.Name {
	switch m := ref.Mention; {
	case ref.Kind == corpus.ToAntiPattern:
		return []corpus.Name{itemName(ref.Text)}
	case ref.Kind == corpus.ToPrinciple:
		folder := cmp.Or(config.DomainOf(ref.Path), source.TrimMarkdownExt(ref.Path))
		name := corpus.Name{Kind: corpus.PrincipleName, ID: m.Text, Domain: path.Base(folder)}
		if m.Principle > 0 {
			name.ID = "P" + strconv.Itoa(m.Principle)
		}
		if ref.Domain != nil {
			name.Domain = c.DomainKey(ref.Domain)
		}
		return []corpus.Name{name}
	case !hasDestination(ref) || ref.Path == "":
		return nil
	}
	names := []corpus.Name{anchorName(ref.Path, ref.Anchor), anchorName(source.TrimMarkdownExt(ref.Path)+"/", "")}
	id := principleAnchor.FindString(ref.Anchor)
	if id != "" && ref.Target != nil && ref.Target.Kind == corpus.KindFirstPrinciples {
		domain := c.DomainKey(ref.Target.Domain)
		names = append(names, corpus.Name{Kind: corpus.PrincipleName, Domain: domain, ID: strings.ToUpper(id)})
	}
	return names
}

// principleAnchor matches the id in "p5" and in "sec-001-title".
var principleAnchor = regexp.MustCompile(`^(?:p|[a-z]+-)\d+\b`)

// successorEdits rewrites a reference. title is the title after a number, or nil.
func successorEdits(
	c *corpus.Corpus, ref *corpus.Reference, former, now corpus.Name, title *corpus.CitedTitle,
) []diag.Edit {
	file := ref.From.File
	m := ref.Mention
	principle := c.PrincipleNamed(now)
	switch {
	case now.Kind != former.Kind:
		return nil
	case now.Kind == corpus.ItemName:
		return []diag.Edit{edit(file, m.Block.Prose.Span(m.Start, m.End), now.ID)}
	case ref.Kind == corpus.ToPrinciple:
		if boundsRange(ref) && now.ID != former.ID {
			return nil
		}
		title = cmp.Or(title, &corpus.CitedTitle{})
		changesNothing := func(e diag.Edit) bool { return file.Slice(e.Span) == e.Text }
		return slices.DeleteFunc(redirectEdits(ref, title.Span, principle), changesNothing)
	case principle != nil:
		now = anchorName(principle.Document.Path, principle.Section.Anchor)
		if strings.EqualFold(ref.Anchor, former.ID) {
			now.Anchor = principle.Anchor()
		}
		former = anchorName(ref.Path, ref.Anchor)
	}
	target := pathPair{former.Path, now.Path}.apply(path.Clean)
	edits := pathEdits(ref, relocation{document: pathPair{file.Path, file.Path}, target: target})
	if _, fragment := destinationSpans(ref); fragment.Len() > 0 && now.Anchor != former.Anchor {
		edits = append(edits, edit(file, fragment, now.Anchor))
	}
	return edits
}

// Follow updates the local documents after imported ones have changed. It replaces former names, and
// the titles that principles had in before, which is the corpus with the previous import.
func Follow(before *corpus.Corpus) Operation {
	return func(p *Plan) error {
		p.eachDocument(func(d *corpus.Document) {
			updated := map[source.Span]bool{}
			if old := before.Document(d.Path); old != nil && old.File.Text == d.File.Text {
				for _, ref := range writtenReferences(old) {
					for _, e := range p.followEdits(before, ref) {
						p.replace(d.File, e.Span, e.Text)
						updated[ref.Span] = true
					}
				}
			}
			for _, outdated := range OutdatedReferences(p.corpus, d) {
				if !updated[outdated.Reference.Span] && !outdated.Unsure {
					p.add(outdated.Edits...)
				}
			}
		})
		return nil
	}
}

// followEdits rewrites a reference of an earlier corpus, if its principle has another name or title now.
func (p *Plan) followEdits(before *corpus.Corpus, ref *corpus.Reference) []diag.Edit {
	if ref.Core != nil {
		if core := p.corpus.CoreByNumber(ref.Core.Number); core != nil && core.Title != ref.Core.Title {
			return titleEdits(ref, titleSpan(ref, ref.Core.Definition), core.Title)
		}
	}
	old := cmp.Or(ref.Principle, linkedPrinciple(ref))
	if old == nil {
		return p.followAnnotation(ref)
	}
	name, row := p.corpus.Successor(before.NameOf(old))
	switch now := p.corpus.PrincipleNamed(name); {
	case now == nil, row == nil && now.Title == old.Title, boundsRange(ref) && now.Number != old.Number:
	case ref.Principle != nil:
		edits := redirectEdits(ref, titleSpan(ref, old.Definition), now)
		if next := nextInList(ref); next != nil && !p.corpus.Exists(before.NameOf(next.Principle)) {
			// The next citation gets its own edits.
			edits = slices.DeleteFunc(edits, func(e diag.Edit) bool { return e.Span == next.Mention.Span })
		}
		return edits
	case hasDestination(ref) && ref.Anchor != old.Anchor():
		return successorEdits(p.corpus, ref, before.NameOf(old), name, nil)
	}
	return nil
}

// followAnnotation updates a link to a heading that has kept its title, but has another annotation.
func (p *Plan) followAnnotation(ref *corpus.Reference) []diag.Edit {
	old := headingAt(ref.Target, ref.Anchor)
	d := p.corpus.Document(ref.Path)
	if old == nil || d == nil || !hasDestination(ref) || headingAt(d, ref.Anchor) != nil {
		return nil
	}
	now, err := findSection(d, old.Title)
	if _, fragment := destinationSpans(ref); err == nil && fragment.Len() > 0 {
		return []diag.Edit{edit(ref.From.File, fragment, now.Anchor)}
	}
	return nil
}
