package rules

import (
	"path"
	"slices"
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
)

// linkTextMismatch reports links whose text is a reference to something other than their target.
func linkTextMismatch(p *check.Pass, d *corpus.Document) {
	for _, b := range slices.Concat(d.Blocks, d.HTMLBlocks) {
		for _, in := range b.Prose.Links() {
			link := d.LinkReference(in.Link)
			if link == nil || link.Generated || link.Status != corpus.Resolved || link.Target == nil {
				continue
			}
			text := b.Prose.Text[in.Start:in.End]
			if opened := otherTarget(text, shownBy(d, b, in), link); opened != "" {
				p.Report(diag.At(d.File, b.Prose.Span(in.Start, in.End), text).
					Say("this link shows %s, but opens %s", plaintext.Quote(text), opened).
					Help("correct either the text or the target of the link"))
			}
		}
	}
}

// shownBy returns the reference that, with its title, is the whole text of a link, or nil.
func shownBy(d *corpus.Document, b *parse.Block, link parse.Inline) *corpus.Reference {
	text := b.Prose.Span(link.Start, link.End)
	for _, m := range b.MentionsWithin(link.Start, link.End) {
		ref := d.Reference(m)
		if ref == nil || ref.Status != corpus.Resolved || ref.Target == nil || text.Start < ref.Span.Start {
			continue
		}
		if text.End <= ref.Span.End || text.End <= ref.CitationSpans().Title.End+len(")") {
			return ref
		}
	}
	return nil
}

// otherTarget describes the target of a link if the link's text names something else. Otherwise,
// it returns "". shown is the reference that the text consists of, or nil.
// For example, a link with the text "P1" must not open P2, and one with "retries.md" must not open timeouts.md.
func otherTarget(text string, shown, link *corpus.Reference) string {
	target := link.Target
	differs := false
	switch {
	case shown == nil:
		def := definitionAt(target, link.Anchor)
		if def != nil && !strings.EqualFold(text, def.Title) && definesTitle(target, text) {
			return def.ID + " " + plaintext.Quote(def.Title)
		}
		isFileName := path.Ext(text) == ".md" && !strings.ContainsAny(text, " /")
		differs = isFileName && target != link.From && !strings.EqualFold(text, path.Base(target.Path))
	case shown.Principle != nil, shown.Core != nil:
		def := definitionAt(target, link.Anchor)
		if def != nil && (target != shown.Target || def != definitionAt(target, shown.Anchor)) {
			return def.ID + " in “" + target.Path + "”"
		}
		// A principle may link to a document that explains it, but not to one of another domain.
		differs = shown.Principle != nil &&
			target.Domain != shown.Domain &&
			(target.Domain != nil || target.Kind == corpus.KindCore)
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
func definitionAt(d *corpus.Document, anchor string) *parse.Definition {
	for _, def := range definedIn(d) {
		if def.Section.Anchor == anchor || strings.EqualFold(def.ID, anchor) {
			return def
		}
	}
	return nil
}

func definesTitle(d *corpus.Document, title string) bool {
	return slices.ContainsFunc(definedIn(d), func(def *parse.Definition) bool {
		return strings.EqualFold(def.Title, title)
	})
}

func definedIn(d *corpus.Document) []*parse.Definition {
	switch d.Kind {
	case corpus.KindFirstPrinciples:
		return d.Principles
	case corpus.KindCore:
		return d.Cores
	}
	return nil
}
