package rules

import (
	"path"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
)

// linkTextMismatch reports links whose text is a reference to something other than their target.
func linkTextMismatch(p *check.Pass, d *corpus.Document) {
	shown := map[*parse.Link]*corpus.Reference{}
	for _, ref := range d.References {
		if link := linkShowing(ref); link != nil {
			shown[link] = ref
		}
	}
	for _, b := range slices.Concat(d.Blocks, d.HTMLBlocks) {
		for _, in := range b.Prose.Links() {
			link := d.LinkReference(in.Link)
			if link == nil || link.Generated || link.Status != corpus.Resolved || link.Target == nil {
				continue
			}
			text := b.Prose.Text[in.Start:in.End]
			if opened := otherTarget(text, shown[in.Link], link); opened != "" {
				p.Report(diag.At(d.File, b.Prose.Span(in.Start, in.End), text).
					Say("this link shows %s, but opens %s", inQuotes(text), opened).Help("correct either the text or the target of the link"))
			}
		}
	}
}

// linkShowing returns the link whose whole text is a reference and its title, or nil.
func linkShowing(ref *corpus.Reference) *parse.Link {
	m := ref.Mention
	if m == nil || ref.Status != corpus.Resolved || ref.Target == nil {
		return nil
	}
	in, ok := m.Block.Prose.InLink(m.Start)
	if !ok {
		return nil
	}
	text := m.Block.Prose.Span(in.Start, in.End)
	if text.Start < ref.Span.Start || (text.End > ref.Span.End && text.End > ref.CitationSpans().Title.End+len(")")) {
		return nil
	}
	return in.Link
}

// otherTarget describes the target of a link if the link's text names something else. Otherwise,
// it returns "". shown is the reference that the text consists of, or nil.
func otherTarget(text string, shown, link *corpus.Reference) string {
	target, differs := link.Target, false
	switch {
	case shown == nil:
		if def := definitionAt(target, link.Anchor); def != nil && !strings.EqualFold(text, def.Title) && definesTitle(target, text) {
			return def.ID + " " + inQuotes(def.Title)
		}
		isFileName := path.Ext(text) == ".md" && !strings.ContainsAny(text, " /")
		differs = isFileName && target != link.From.Summary && !strings.EqualFold(text, path.Base(target.Path))
	case shown.Principle != nil, shown.Core != nil:
		if def := definitionAt(target, link.Anchor); def != nil && (target != shown.Target || def != definitionAt(target, shown.Anchor)) {
			return def.ID + " in “" + target.Path + "”"
		}
		// A principle may link to a document that explains it, but not to one of another domain.
		differs = shown.Principle != nil && target.Domain != shown.Domain && (target.Domain != nil || target.Kind == corpus.KindCore)
	case shown.Kind == corpus.ToDomain:
		differs = !strings.HasPrefix(target.Path, path.Dir(shown.Path)+"/")
	case shown.Kind == corpus.ToDocument:
		differs = target != shown.Target && !strings.HasSuffix(target.Path, "/"+shown.Path)
	}
	if !differs {
		return ""
	}
	return "“" + target.Path + "”"
}

// definitionAt returns the principle or core principle that a document defines at an anchor, or nil.
func definitionAt(d *corpus.Summary, anchor string) *parse.Definition {
	for _, def := range definedIn(d) {
		if def.Heading.Anchor == anchor || strings.EqualFold(def.ID, anchor) {
			return def
		}
	}
	return nil
}

func definesTitle(d *corpus.Summary, title string) bool {
	return slices.ContainsFunc(definedIn(d), func(def *parse.Definition) bool { return strings.EqualFold(def.Title, title) })
}

func definedIn(d *corpus.Summary) []*parse.Definition {
	switch d.Kind {
	case corpus.KindFirstPrinciples:
		return d.Outline().Principles
	case corpus.KindCore:
		return d.Outline().Cores
	}
	return nil
}
