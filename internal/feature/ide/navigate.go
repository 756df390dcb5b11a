package ide

import (
	"slices"
	"strings"

	"atelier/internal/base/source"
	"atelier/internal/base/xslices"
	"atelier/internal/corpus"
)

// SymbolAt returns the symbol that the text at an offset refers to or defines, and the span of that
// text. The symbol is nil for ordinary text and for broken references.
func SymbolAt(c *corpus.Corpus, d *corpus.Document, offset int) (*Symbol, source.Span) {
	for _, s := range append(registeredSymbols(c), xslices.Map(d.Violations(), violationSymbol)...) {
		if s.File == d.File && touches(s.Span, offset) {
			return s, s.Span
		}
	}
	if ref := referenceAt(d, offset); ref != nil {
		return targetOf(c, ref), extent(ref)
	}
	for _, h := range d.Sections {
		if touches(d.File.WholeLines(h.Span), offset) {
			return headingSymbol(c, d, h), h.Span
		}
	}
	return nil, source.Span{}
}

// touches reports whether a cursor is in a span that isn't empty, or directly after it.
func touches(span source.Span, offset int) bool {
	return span.Len() > 0 && span.Start <= offset && offset <= span.End
}

// referenceAt returns the innermost reference at an offset, or nil.
func referenceAt(d *corpus.Document, offset int) (found *corpus.Reference) {
	for _, ref := range slices.Concat(d.References, d.Requirements) {
		span := extent(ref)
		if ref.Role == corpus.Defines || ref.InLink || !touches(span, offset) {
			continue
		}
		if found == nil || span.Len() < extent(found).Len() {
			found = ref
		}
	}
	return found
}

// extent covers a link with its text, or a citation with its domain and title.
func extent(ref *corpus.Reference) source.Span {
	if ref.Link != nil {
		return union(ref.Span, ref.Link.Whole)
	}
	parts := ref.CitationSpans()
	return union(ref.Span, parts.Domain, parts.Title)
}

func targetOf(c *corpus.Corpus, ref *corpus.Reference) *Symbol {
	switch {
	case ref.Principle != nil:
		return headingSymbol(c, ref.Principle.Document, ref.Principle.Section)
	case ref.Core != nil:
		return headingSymbol(c, ref.Core.Document, ref.Core.Section)
	case ref.AntiPattern != nil:
		return antiPatternSymbol(ref.AntiPattern)
	case ref.Entry != nil:
		return entrySymbol(ref.Entry)
	case ref.Kind == corpus.ToPrinciple, ref.Kind == corpus.ToCore:
		return nil
	case ref.Target != nil:
		return anchorSymbol(c, ref.Target, ref.Anchor)
	case ref.Asset:
		return &Symbol{Location: Location{File: source.NewFile(ref.Path, nil)}, Name: ref.Path, Kind: File}
	}
	return nil
}

// anchorSymbol returns the heading or the HTML element with an id, or else the document.
func anchorSymbol(c *corpus.Corpus, d *corpus.Document, anchor string) *Symbol {
	s := documentSymbol(d)
	if anchor == "" {
		return s
	}
	for _, def := range slices.Concat(d.Principles, d.Cores) {
		if strings.EqualFold(def.ID, anchor) {
			return headingSymbol(c, d, def.Section)
		}
	}
	span, exists := d.Anchors.Lookup(anchor)
	for _, h := range d.Sections {
		if h.Anchor == anchor || (exists && h.Span.Encloses(span)) {
			return headingSymbol(c, d, h)
		}
	}
	if exists {
		s.Kind = Heading
		s.Span = span
		s.Body.Start = span.Start
	}
	return s
}

// References returns the places that refer to a symbol, outside generated blocks. The title of a
// document means the whole document. For a violation, they are the other rows with its id.
func References(c *corpus.Corpus, s *Symbol) []Location {
	if s.violation != nil {
		return rowsWithSameID(c, s.violation)
	}
	return xslices.Map(citations(c, s), func(ref *corpus.Reference) Location {
		return Location{ref.From.File, ref.Span}
	})
}

func citations(c *corpus.Corpus, s *Symbol) (found []*corpus.Reference) {
	referrers := c.Documents
	switch named := s.named; {
	case named.Entry != nil:
		return c.EntryCitations(named.Entry)
	case named.AntiPattern != nil:
		return c.IDCitations(named.AntiPattern.ID)
	case named.Document == nil:
	case s.Kind != Principle && s.Span == named.Document.TitleSpan:
		return c.ReferencesTo(named.Document)
	default:
		referrers = c.Referrers(named.Document)
	}
	for _, d := range referrers {
		for _, ref := range d.References {
			target := targetOf(c, ref)
			isSame := target != nil && target.File.Path == s.File.Path && target.Span == s.Span
			if isSame && ref.IsCitation() {
				found = append(found, ref)
			}
		}
	}
	return found
}

func rowsWithSameID(c *corpus.Corpus, v *corpus.Violation) (found []Location) {
	for _, d := range c.Documents {
		for _, other := range d.Violations() {
			if other.ID == v.ID && other != v {
				found = append(found, Location{d.File, other.IDSpan})
			}
		}
	}
	return found
}

// UsesPath reports whether a file or folder has a document, a file of the site, or the target of a
// reference. You can move other paths without a change to the corpus.
func UsesPath(c *corpus.Corpus, name string) bool {
	isWithin := func(other string) bool { return other == name || strings.HasPrefix(other, name+"/") }
	if slices.ContainsFunc(c.Documents, func(d *corpus.Document) bool { return isWithin(d.Path) }) {
		return true
	}
	for ref := range c.References() {
		if isWithin(ref.Path) {
			return true
		}
	}
	return slices.ContainsFunc(c.SiteFiles(), isWithin)
}
