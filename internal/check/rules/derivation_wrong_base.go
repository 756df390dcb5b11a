package rules

import (
	"fmt"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var derivationWrongBase = &check.Rule{
	Name:     "derivation/wrong-base",
	Severity: diag.Error,
	Summary:  "a derivation header doesn't name the principles file of its own domain",
	Part: func(p *check.Pass) {
		for _, d := range derivedDocuments(p.Corpus) {
			if h := derivationHeader(d); h != nil {
				if found := wrongBase(d); found != nil {
					p.Report(found)
				}
			}
		}
	},
}

func wrongBase(d *corpus.Document) *diag.Diagnostic {
	first := d.Domain.First
	found := &diag.Diagnostic{
		File: d.File, Hint: fmt.Sprintf("write “Derives from `%s`”, or move the document to the domain that it derives from", first.Path),
		Related: []diag.Related{{File: first.File, Span: first.TitleSpan, Message: "the principles of its domain"}},
	}
	h := d.Header
	if h.Base == nil {
		base := headerBaseLink(d)
		named := quotedBase(d)
		switch {
		case base == nil && named != nil:
			found.Span, found.Target = named.Span, named.Path
			found.Message = otherPhrase(named)
			return found
		case base == nil:
			found.Span = source.Span{Start: h.Span.Start, End: h.Span.Start}
			found.Message = fmt.Sprintf("the derivation header doesn't name the document with the principles, %s", first.Path)
			return found
		case base.Target == first:
			return nil
		}
		found.Span, found.Target, found.Message = base.Span, base.Path, otherBase(d, base.Text)
		return found
	}
	fix := &diag.Fix{
		Title: fmt.Sprintf("derive from %s", first.Path),
		Edits: []diag.Edit{{File: d.File, Span: h.Base.Span, Text: first.Path}},
	}
	found.Span, found.Target, found.Fix = h.Base.Span, h.Base.Path, fix
	switch ref := d.Reference(h.Base); {
	case ref == nil:
		found.Message = fmt.Sprintf("the document derives from “%s”, which isn't a document; write %s", h.Base.Text, first.Path)
		fix.Safe = strings.HasSuffix(first.Path, "/"+withEnding(h.Base.Path))
	case ref.Status == corpus.Dangling || ref.Target == first:
		return nil // what leads nowhere is link/dangling's
	default:
		found.Message = otherBase(d, ref.Text)
	}
	return found
}

// quotedBase is the first-principles of its domain that a block quote below the title of a
// document names, or nil.
func quotedBase(d *corpus.Document) *corpus.Reference {
	for _, ref := range d.References {
		if ref.Mention == nil || ref.Mention.Kind != parse.PathMention || ref.Mention.Block == nil || ref.Target != d.Domain.First {
			continue
		}
		if b := ref.Mention.Block; b.Quote > 0 && b.Table == nil && (b.Section == nil || b.Section == d.Sections[0]) {
			return ref
		}
	}
	return nil
}

// otherPhrase says that a header names its base in other words than those that are read.
func otherPhrase(base *corpus.Reference) string {
	return fmt.Sprintf("the header names “%s”, but doesn't start with “Derives from”", base.Text)
}

func withEnding(path string) string { return strings.TrimSuffix(path, ".md") + ".md" }

func otherBase(d *corpus.Document, base string) string {
	return fmt.Sprintf("the document derives from “%s”, but belongs to the domain %s, whose principles are in %s", base, d.Domain.Name, d.Domain.First.Path)
}
