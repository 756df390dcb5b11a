package refactor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"atelier/internal/base/config"
	"atelier/internal/base/source"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// Verify compares the corpus with the one that the plan's changes produce. If a reference would lose
// its intended target, the error is a [BlockedError].
func (p *Plan) Verify(after *corpus.Corpus) error {
	for _, d := range p.corpus.Documents {
		if err := p.verifyDefinitions(d, after.Document(p.newPath(d.Path))); err != nil {
			return err
		}
	}
	if to := p.Moves[config.FileName]; to != "" {
		return fmt.Errorf("atelier finds %s by its name, so it can't become %s", config.FileName, to)
	}
	for name, title := range p.added {
		if added := after.PrincipleNamed(name); added == nil || added.Title != title {
			return unreadableTitle(title)
		}
	}
	broken := p.lostListings(after)
	for _, d := range p.corpus.Documents {
		broken = append(broken, p.brokenReferences(d, after.Document(p.newPath(d.Path)))...)
	}
	if len(broken) > 0 {
		const reason = "nothing was written, because these references would lose their targets; edit them first"
		return &BlockedError{reason, broken}
	}
	return nil
}

func unreadableTitle(title string) error {
	return fmt.Errorf("“%s” wouldn't be read as a title; leave out ids and Markdown syntax", title)
}

// verifyDefinitions checks that a document keeps its role, and has the intended titles.
func (p *Plan) verifyDefinitions(old, now *corpus.Document) error {
	if now == nil {
		return fmt.Errorf("atelier wouldn't read %s; choose another path, "+
			"or add it to “collections” or “pages” in atelier.yaml", p.newPath(old.Path))
	}
	kindsByPath := []corpus.Kind{corpus.KindCore, corpus.KindFirstPrinciples, corpus.KindManifest, corpus.KindRoadmap}
	dependsOnPath := slices.Contains(kindsByPath, old.Kind)
	if dependsOnPath && now.Kind != old.Kind {
		return fmt.Errorf("atelier finds %s by its name, so it can't become %s", old.Path, now.Path)
	}
	titles := map[string]string{}
	for _, def := range definitionsOf(now) {
		titles[def.ID] = def.Title
	}
	for _, def := range definitionsOf(old) {
		if title := p.titles[def.Section]; title != "" && titles[def.ID] != title {
			return unreadableTitle(title)
		}
	}
	return nil
}

// A target is what a reference means.
type target struct {
	name   corpus.Name
	isLink bool
}

func targetOf(ref *corpus.Reference) target {
	if ref.Principle != nil {
		return target{name: anchorName(ref.Principle.Document.Path, ref.Anchor)}
	}
	return target{anchorName(ref.Path, ref.Anchor), ref.Link != nil}
}

// intendedTarget returns what a reference must mean after the changes.
func (p *Plan) intendedTarget(ref *corpus.Reference) target {
	if ref.Principle != nil {
		principle := cmp.Or(p.successors[ref.Principle], ref.Principle)
		return target{name: anchorName(p.newPath(principle.Document.Path), principle.Anchor())}
	}
	return target{p.newLocation(ref), ref.Link != nil}
}

func hasTarget(ref *corpus.Reference) bool {
	return ref.Status == corpus.Resolved || ref.Status == corpus.Planned
}

// brokenReferences lists the references for which the new document has no reference at the same place
// with the intended target.
func (p *Plan) brokenReferences(old, now *corpus.Document) (broken []Place) {
	refs := writtenReferences(now)
	slices.SortFunc(refs, func(a, b *corpus.Reference) int { return a.Span.End - b.Span.End })
	places := map[target][]source.Span{}
	for _, ref := range refs {
		if hasTarget(ref) {
			places[targetOf(ref)] = append(places[targetOf(ref)], ref.Span)
		}
	}
	_, offsets := p.preview(old.File)
	for _, ref := range writtenReferences(old) {
		if !hasTarget(ref) || p.isReplaced(ref) {
			continue
		}
		want := p.intendedTarget(ref)
		span := offsets.span(ref.Span)
		isFileName := ref.Mention != nil && ref.Mention.Path != "" && !strings.Contains(want.name.Path, "/")
		if isFileName {
			continue // `a.md` is right, but only a path with a slash counts as a reference
		}
		found := places[want]
		i, _ := slices.BinarySearchFunc(found, span.Start, func(s source.Span, at int) int { return s.End - at })
		if i == len(found) || found[i].Start > span.End {
			broken = append(broken, placeAt(old.File, ref.Span.Start, p.whyBroken(ref, want.name)))
		}
	}
	return broken
}

// whyBroken says why a reference would lose its target.
func (p *Plan) whyBroken(ref *corpus.Reference, target corpus.Name) string {
	var title string
	switch {
	case ref.Principle != nil:
		title = p.titles[ref.Principle.Section]
	case ref.Core != nil:
		title = p.titles[ref.Core.Section]
	}
	if m := ref.Mention; title != "" && m != nil && m.InCode && m.Path == "" {
		return fmt.Sprintf("`%s %s` would be read as code; remove the backticks", ref.Text, title)
	}
	reason := fmt.Sprintf("“%s” would no longer mean %s", ref.Text, target)
	if context := ref.ContextSpan(); context.Len() > 0 {
		reason += fmt.Sprintf("; line %d names its domain", ref.From.File.Line(context.Start))
	}
	return reason
}

// isReplaced reports whether the plan deletes a reference on purpose, or the title that contains it.
func (p *Plan) isReplaced(ref *corpus.Reference) bool {
	if ref.Link != nil {
		// A definition is verified through the links that use it, which may all be deleted.
		return p.isDeleted(ref.From.File, ref.Span.Start) || ref.Link.Kind == parse.DefinitionLink
	}
	s := ref.Mention.Block.Section
	inRenamedTitle := s != nil && s.Block == ref.Mention.Block && p.headings[s] != "" &&
		s.Block.Prose.SpanOf(s.Title).Contains(ref.Mention.Span.Start)
	return inRenamedTitle || p.isDeleted(ref.From.File, ref.Mention.Span.Start)
}
