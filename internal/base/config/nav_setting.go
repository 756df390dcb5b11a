package config

import (
	"strings"

	"github.com/goccy/go-yaml/ast"

	"atelier/internal/base/source"
)

// A NavEntry is one entry of a navigation list, as it is written.
type NavEntry struct {
	// Title may be empty if there is a Target.
	Title string
	// Target is a path or a URL, or "" for a section without a page. Span is its place, without quotes.
	// If the target is written with escapes or on several lines, Span is its first line.
	Target   string
	Span     source.Span
	Children []NavEntry
}

// nav reads a list whose elements are "path", "Title: path", or "Title: list".
func (r *reader) nav(n ast.Node) (entries []NavEntry) {
	r.each(n, func(n ast.Node) {
		if n.Type() != ast.MappingType {
			entries = append(entries, r.navLink("", n))
			return
		}
		for _, pair := range r.pairs(n, "an entry of site.nav") {
			switch title := pair.Key.GetToken().Value; pair.Value.Type() {
			case ast.SequenceType, ast.MappingType:
				entries = append(entries, NavEntry{Title: title, Children: r.nav(pair.Value)})
			case ast.NullType:
				r.errorf(pair.Key, "%q in site.nav needs a path, or an indented list of entries", title)
			default:
				entries = append(entries, r.navLink(title, pair.Value))
			}
		}
	})
	return entries
}

func (r *reader) navLink(title string, n ast.Node) NavEntry {
	target, _ := r.text(n, "a path in site.nav")
	file := r.config.text
	at := n.GetToken().Position
	span := file.LineSpan(min(at.Line, file.Lines()))
	start := max(span.Start, file.Offset(at.Line, at.Column)-1)
	if i := strings.Index(file.Text[start:span.End], target); i >= 0 {
		span = source.Span{Start: start + i, End: start + i + len(target)}
	} else if i := strings.LastIndex(file.Slice(span), target); i >= 0 { // trailing spaces shift the parser's column
		span = source.Span{Start: span.Start + i, End: span.Start + i + len(target)}
	}
	return NavEntry{Title: title, Target: target, Span: span}
}

// NavLinks returns the entries that have a target, at any depth, in order.
func NavLinks(entries []NavEntry) (links []NavEntry) {
	for _, e := range entries {
		if e.Target != "" {
			links = append(links, e)
		}
		links = append(links, NavLinks(e.Children)...)
	}
	return links
}
