package rules

import (
	"fmt"
	"slices"
	"strings"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/parse"
	"atelier/internal/source"
)

var siteAddressTaken = &check.Rule{
	Name:     "site/address-taken",
	Severity: diag.Warning,
	Summary:  "the site has something else at the address of a document, a file or an alias",
	Part: func(p *check.Pass) {
		for _, ref := range p.Corpus.References {
			if ref.Asset && ref.Link != nil && ref.Status == corpus.Resolved {
				p.Keep(ref.From, linkedFile{ref.Path, ref.From.File, pathSpan(ref)})
			}
		}
	},
	Run: func(p *check.Pass) {
		documents := map[string]int{} // by path, in lower case
		for _, d := range p.Corpus.Documents {
			documents[strings.ToLower(d.Path)]++
		}
		links := map[string]linkedFile{}
		for _, l := range slices.Backward(check.Kept[linkedFile](p)) {
			links[l.path] = l // the first one stays
		}
		for _, clash := range p.Corpus.Addresses().Clashes() {
			switch {
			case clash.Alias != "":
				if p.Corpus.HoldsDomains() { // other sites know where their aliases start
					takenAlias(p, clash)
				}
			case clash.Document == nil:
				movedFile(p, clash, links[clash.File])
			case documents[strings.ToLower(clash.Document.Path)] == 1: // of more speaks source/case-collision
				movedDocument(p, clash)
			}
		}
	},
}

// A linkedFile is the first link to a file.
type linkedFile struct {
	path string
	from *source.File
	span source.Span
}

// takenAlias reports an alias that leads nowhere, because the site has something else there.
func takenAlias(p *check.Pass, clash corpus.AddressClash) {
	for _, alias := range aliasesOf(clash.Document) {
		if page, ok := parse.AliasPage(alias.text); !ok || page != clash.Wanted || alias.text != clash.Alias {
			continue
		}
		p.Report(&diag.Diagnostic{
			File: clash.Document.File, Span: alias.span, Target: clash.Alias, Severity: diag.Error,
			Message: fmt.Sprintf("the alias “%s” leads nowhere: at “%s” the site has %s", clash.Alias, clash.Wanted, clash.By),
			Hint:    "an alias is the path that a document had before: correct it, or take it out",
		})
		return
	}
}

func movedDocument(p *check.Pass, clash corpus.AddressClash) {
	d := clash.Document
	p.Report(&diag.Diagnostic{
		File: d.File, Span: d.TitleSpan, Target: d.Path,
		Message: fmt.Sprintf("this document is published at “%s”: at “%s” the site has %s", clash.Got, clash.Wanted, clash.By),
		Hint:    "rename the document, so that its address follows from its path",
	})
}

// movedFile reports a file at the first link to it.
func movedFile(p *check.Pass, clash corpus.AddressClash, link linkedFile) {
	p.Report(&diag.Diagnostic{
		File: link.from, Span: link.span, Target: clash.File,
		Message: fmt.Sprintf("the file “%s” is published at “%s”: at its own address the site has %s", clash.File, clash.Got, clash.By),
		Hint:    "rename the file, so that its address follows from its path",
	})
}

// placed is a text of the front matter and its place.
type placed struct {
	text string
	span source.Span
}

// aliasesOf are the old paths that the front matter of a document names.
func aliasesOf(d *corpus.Document) []placed {
	key, ok := d.Front.Keys["aliases"]
	if !ok {
		return nil
	}
	var texts []string
	switch value := d.Front.Values["aliases"].(type) {
	case string:
		texts = []string{value}
	case []any:
		for _, item := range value {
			if text, ok := item.(string); ok {
				texts = append(texts, text)
			}
		}
	}
	var out []placed
	at := key.End
	for _, text := range texts {
		i := strings.Index(d.File.Slice(source.Span{Start: at, End: d.Front.Span.End}), text)
		if i < 0 || text == "" {
			continue // written with escapes
		}
		span := source.Span{Start: at + i, End: at + i + len(text)}
		at = span.End
		out = append(out, placed{text, span})
	}
	return out
}
