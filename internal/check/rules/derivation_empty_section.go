package rules

import (
	"fmt"
	"regexp"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var derivationEmptySection = &check.Rule{
	Name:     "derivation/empty-section",
	Severity: diag.Error,
	Summary:  "a section about a principle has no text",
	Part: func(p *check.Pass) {
		for _, d := range derivedDocuments(p.Corpus) {
			for i, s := range d.Sections {
				if len(s.Principles) > 0 && sectionIsEmpty(d, i) {
					p.Report(emptySection(d, s))
				}
			}
		}
	},
}

func emptySection(d *corpus.Document, s *parse.Section) *diag.Diagnostic {
	return &diag.Diagnostic{
		File: d.File, Span: s.Span, Target: s.Text,
		Message: fmt.Sprintf("the section “%s” has no text", s.Text),
		Hint:    fmt.Sprintf("explain what %s means for this topic, or remove the heading", s.Principles[0].Text),
	}
}

var htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)

// sectionIsEmpty reports whether nothing that a reader sees is between a heading and the
// next one, which is not below it.
func sectionIsEmpty(d *corpus.Document, i int) bool {
	s := d.Sections[i]
	end := s.Body.End
	if i+1 < len(d.Sections) {
		next := d.Sections[i+1]
		if next.Level > s.Level {
			return false
		}
		end = min(end, next.Body.Start)
	}
	last := d.File.Line(s.Span.End)
	if s.Setext {
		last++
	}
	start := min(d.File.LineSpan(last).End, end)
	text := strings.TrimSpace(d.File.Slice(source.Span{Start: start, End: end}))
	return text == "" || strings.HasPrefix(text, "<!--") && strings.TrimSpace(htmlComment.ReplaceAllString(text, "")) == ""
}
