package rules

import (
	"cmp"
	"net/url"
	"path"
	"slices"
	"strings"

	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

// cited calls report for every link and every path in a code span, except for the paths
// that the manifest and the roadmap list.
func cited(c *corpus.Corpus, report func(*corpus.Reference)) {
	for _, d := range c.Documents {
		for _, ref := range d.References {
			if ref.Cites() && !lists(c, ref) {
				report(ref)
			}
		}
		for _, ref := range d.OtherReferences {
			if !ref.Generated {
				report(ref)
			}
		}
	}
}

// atPath starts a finding at the path of a reference. It is an info if the link may work
// on a site that another tool builds.
func atPath(ref *corpus.Reference) *diag.Diagnostic {
	return diag.At(ref.From.File, pathSpan(ref), writtenPath(ref)).InfoIf(ref.Unsure)
}

// lists reports whether a path is in the manifest's first column or the roadmap's deliverables.
func lists(c *corpus.Corpus, ref *corpus.Reference) bool {
	if ref.Mention == nil || ref.Mention.Block.Table == nil {
		return false
	}
	b := ref.Mention.Block
	switch ref.From.Kind {
	case corpus.KindManifest:
		return c.Manifest != nil && b.Column == 0 && slices.Contains(c.Manifest.Tables, b.Table)
	case corpus.KindRoadmap:
		return b.Column < len(b.Table.Header) && strings.Contains(strings.ToLower(b.Table.Header[b.Column].Prose.Text), "deliverables")
	}
	return false
}

// pathSpan returns the path of a reference, without a fragment or a number after it.
func pathSpan(ref *corpus.Reference) source.Span {
	if m := ref.Mention; m != nil {
		return m.Block.Prose.Span(m.Start, m.Start+len(m.Path))
	}
	at := hashAt(ref)
	raw := strings.TrimSuffix(ref.From.File.Slice(source.Span{Start: ref.Link.Span.Start, End: at}), "\\")
	if raw == "" {
		return ref.Link.Span
	}
	return source.Span{Start: ref.Link.Span.Start, End: ref.Link.Span.Start + len(raw)}
}

// fragmentSpan is the fragment of a reference without its "#".
func fragmentSpan(ref *corpus.Reference) source.Span {
	if m := ref.Mention; m != nil {
		start := m.Start + len(m.Path) + 1
		return m.Block.Prose.Span(start, start+len(m.Fragment))
	}
	at := hashAt(ref)
	if at == ref.Link.Span.End {
		return ref.Link.Span
	}
	return source.Span{Start: at + 1, End: ref.Link.Span.End}
}

// hashAt returns the offset of the "#" in a link's destination, or the destination's end.
// It skips entities such as &#35;.
func hashAt(ref *corpus.Reference) int {
	span, text := ref.Link.Span, ref.From.File.Text
	for i := span.Start; i < span.End; i++ {
		if text[i] == '#' && (i == span.Start || text[i-1] != '&') {
			return i
		}
	}
	return span.End
}

// writtenPath is the path of a reference as a reader sees it.
func writtenPath(ref *corpus.Reference) string {
	if ref.Mention != nil {
		return ref.Mention.Path
	}
	name, _, _ := strings.Cut(ref.Link.Destination, "#")
	return cmp.Or(name, ref.Link.Destination)
}

// pathTo returns the path to a document in the style of an existing reference.
func pathTo(ref *corpus.Reference, target string) string {
	if ref.Mention != nil {
		if strings.HasSuffix(ref.Mention.Path, "/") && path.Ext(target) == "" {
			return target + "/"
		}
		if !strings.HasSuffix(ref.Mention.Path, ".md") {
			return strings.TrimSuffix(target, ".md")
		}
		return target
	}
	written, _, _ := strings.Cut(writtenPath(ref), "?")
	switch path.Ext(written) {
	case "":
		target = strings.TrimSuffix(target, ".md")
	case ".html":
		if page, ok := strings.CutSuffix(target, ".md"); ok {
			target = page + ".html"
		}
	}
	if strings.HasSuffix(written, "/") && path.Ext(target) == "" {
		target += "/"
	}
	if strings.HasPrefix(written, "/") {
		return "/" + escapePath(target)
	}
	return linkPath(ref, target)
}

// linkPath returns the relative path from a link's document to a file. It keeps a leading "./".
func linkPath(ref *corpus.Reference, target string) string {
	up, dir := "", path.Dir(ref.From.Path)
	for dir != "." && !strings.HasPrefix(target, dir+"/") {
		up, dir = up+"../", path.Dir(dir)
	}
	if up == "" && strings.HasPrefix(ref.Link.Destination, "./") {
		up = "./"
	}
	return up + escapePath(strings.TrimPrefix(target, dir+"/"))
}

// escapePath escapes a path for a Markdown link.
func escapePath(name string) string {
	parts := strings.Split(name, "/")
	for i, part := range parts {
		if strings.ContainsAny(part, " ()<>\\#?%") {
			parts[i] = strings.NewReplacer("(", "%28", ")", "%29").Replace(url.PathEscape(part))
		}
	}
	return strings.Join(parts, "/")
}

// shownTitle is a document as the other end of a finding.
func shownTitle(d *corpus.Document, message string) diag.Related {
	return diag.Related{File: d.File, Span: d.TitleSpan, Message: message, Title: true}
}

// shownRow is a manifest row as the other end of a finding.
func shownRow(c *corpus.Corpus, row *corpus.ManifestRow, message string) diag.Related {
	return diag.Related{File: c.Manifest.Document.File, Span: firstCell(row.Row), Message: message}
}

// firstCell returns the first cell of a row, or the row if it has no cells.
func firstCell(row *parse.Row) source.Span {
	if len(row.Cells) == 0 {
		return row.Span
	}
	return row.Cells[0].Span
}
