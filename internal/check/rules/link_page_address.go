package rules

import (
	"fmt"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

var linkPageAddress = &check.Rule{
	Name:     "link/page-address",
	Severity: diag.Info,
	Summary:  "links point to published pages instead of files",
	Part: func(p *check.Pass) {
		var found *pageLinks
		documents := map[*corpus.Document]bool{}
		cited(p.Corpus, func(ref *corpus.Reference) {
			if !ref.Page {
				return
			}
			if found == nil {
				found = &pageLinks{from: ref.From.Path, to: ref.Target.Path, span: pathSpan(ref), written: strings.Clone(writtenPath(ref)), file: fileOf(ref)}
				p.Keep(ref.From, found)
			}
			documents[ref.From] = true
			found.links++
			found.documents = len(documents)
		})
	},
	Run: func(p *check.Pass) {
		found := check.Kept[*pageLinks](p)
		if len(found) == 0 {
			return
		}
		links, documents := 0, 0
		for _, part := range found {
			links += part.links
			documents += part.documents
		}
		first := found[0]
		message := fmt.Sprintf("“%s” is the address of “%s” on the site, so it doesn't work in the repository", first.written, first.to)
		if links > 1 {
			message += fmt.Sprintf("; this applies to %d links in %s", links, source.Count(documents, "document"))
		}
		p.Report(diag.At(p.Corpus.Document(first.from).File, first.span, "pages").Say("%s", message).
			Help("if people also read the files in the repository, link to “%s”", first.file).
			With(shownTitle(p.Corpus.Document(first.to), "the document")))
	},
}

// pageLinks has the first link to a published page in a part of the corpus, and counts the rest.
type pageLinks struct {
	from, to         string
	span             source.Span
	written, file    string
	links, documents int
}

// fileOf returns the relative path of the file behind a link to a published page.
func fileOf(ref *corpus.Reference) string {
	return linkPath(ref, ref.Path)
}
