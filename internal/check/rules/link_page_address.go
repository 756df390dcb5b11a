package rules

import (
	"fmt"
	"path"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

var linkPageAddress = &check.Rule{
	Name:     "link/page-address",
	Severity: diag.Info,
	Summary:  "links lead to published pages instead of files",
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
			message += fmt.Sprintf("; this applies to %d links in %s", links, documentCount(documents))
		}
		p.Report(&diag.Diagnostic{
			File: p.Corpus.Document(first.from).File, Span: first.span, Target: "pages", Message: message,
			Hint:    fmt.Sprintf("if people also read the files in the repository, write “%s”", first.file),
			Related: []diag.Related{shownTitle(p.Corpus.Document(first.to), "the document")},
		})
	},
}

// pageLinks are the links of a part of the corpus that lead to pages: the first one, and
// their number.
type pageLinks struct {
	from, to         string
	span             source.Span
	written, file    string
	links, documents int
}

// fileOf is the path of the document whose page a link names, as the link would
// write it.
func fileOf(ref *corpus.Reference) string {
	file := escapePath(relativePath(path.Dir(ref.From.Path), ref.Path))
	if strings.HasPrefix(ref.Link.Destination, "./") && !strings.HasPrefix(file, "../") {
		return "./" + file
	}
	return file
}

func documentCount(n int) string {
	if n == 1 {
		return "1 document"
	}
	return fmt.Sprintf("%d documents", n)
}
