package rules

import (
	"fmt"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// readableManifest is the manifest if it has a table of documents, or else nil.
func readableManifest(c *corpus.Corpus) *corpus.Manifest {
	if m := c.Manifest; m != nil && len(m.Tables) > 0 {
		return m
	}
	return nil
}

// mustBeListed reports whether a document needs a row in the manifest.
func mustBeListed(c *corpus.Corpus, d *corpus.Document) bool {
	switch d.Kind {
	case corpus.KindManifest, corpus.KindRoadmap:
		return false
	case corpus.KindPage:
		return !c.InCollection(d.Path) && d.Path != "PERSONAS.md"
	}
	return true
}

// titleSpan returns the title of a document, or the place for it.
func titleSpan(d *corpus.Document) source.Span {
	if d.Title != "" {
		return d.TitleSpan
	}
	return point(d.Front.Span.End)
}

// cellMarkdown formats a document's title for a table cell. It drops links, comments, and
// tags, because they would mean something else in another file.
func cellMarkdown(d *corpus.Document) string {
	text := strings.Join(strings.Fields(d.File.Slice(d.TitleSpan)), " ")
	if strings.ContainsAny(text, "<[") || d.TitleSpan.Start < d.Front.Span.End {
		return parse.Escape(d.Title)
	}
	return strings.NewReplacer(`\|`, `\|`, "|", `\|`).Replace(text)
}

// frontMatterText returns a string or a number from the front matter, or "".
func frontMatterText(d *corpus.Document, key string) string {
	switch value := d.Front.Values[key].(type) {
	case string, int, float64:
		return strings.TrimSpace(fmt.Sprint(value))
	}
	return ""
}
