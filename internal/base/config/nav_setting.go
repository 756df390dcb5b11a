package config

import (
	"regexp"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"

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

// navBlock matches the top-level key "nav" with its value.
var navBlock = regexp.MustCompile(`(?m)^nav[ \t]*:.*(?:\n(?:[ \t#\]-].*)?$)*`)

// ParseMkDocsNav returns the valid entries of "nav" in a YAML file, which has the format of site.nav.
// It doesn't parse the rest of the file, because that may have tags that only Python can read.
// The second result is false if the value is too large, or isn't valid YAML.
func ParseMkDocsNav(file *source.File) (entries []NavEntry, readable bool) {
	at := navBlock.FindStringIndex(file.Text)
	if at == nil {
		return nil, true
	}
	if at[1]-at[0] > maxSize {
		return nil, false
	}
	text := strings.Repeat("\n", file.Line(at[0])-1) + file.Text[at[0]:at[1]] // keeps the line numbers
	if source.YAMLTooDeep(text) >= 0 {
		return nil, false
	}
	parsed, err := parser.ParseBytes([]byte(text), 0)
	if err != nil || len(parsed.Docs) == 0 || parsed.Docs[0].Body == nil {
		return nil, false
	}
	r := &reader{config: &Config{text: file}}
	if pairs := r.pairs(parsed.Docs[0].Body, "nav"); len(pairs) > 0 {
		entries = r.nav(pairs[0].Value)
	}
	return entries, true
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

// navTargets returns the targets of all entries, in order.
func navTargets(entries []NavEntry) (targets []string) {
	for _, e := range entries {
		if e.Target != "" {
			targets = append(targets, e.Target)
		}
		targets = append(targets, navTargets(e.Children)...)
	}
	return targets
}
