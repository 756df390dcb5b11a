package siterules

import (
	"strings"

	"atelier/internal/base/diag"
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/parse"
	"atelier/site/routes"
)

func siteAddressTaken(p *check.Pass) {
	documents := map[string]int{} // by path, in lower case
	for _, d := range p.Corpus.Documents {
		documents[strings.ToLower(d.Path)]++
	}
	links := map[string]*corpus.Reference{} // the first link to each file
	for ref := range p.Corpus.References() {
		if ref.LinksFile() && links[ref.Path] == nil {
			links[ref.Path] = ref
		}
	}
	for _, clash := range routes.Assign(p.Corpus).Clashes() {
		switch {
		case clash.Alias != "":
			if p.Corpus.HasDomains() { // other tools also use this key
				takenAlias(p, clash)
			}
		case clash.Document == nil:
			movedFile(p, clash, links[clash.File])
		case documents[strings.ToLower(clash.Document.Path)] == 1:
			// Paths that differ only in case have their own finding.
			movedDocument(p, clash)
		}
	}
}

// takenAlias reports an alias whose URL is already in use.
func takenAlias(p *check.Pass, clash routes.Clash) {
	for _, alias := range clash.Document.Front.Aliases {
		if page, ok := parse.AliasPage(alias.Text); !ok || page != clash.Wanted || alias.Text != clash.Alias {
			continue
		}
		found := diag.At(clash.Document.File, alias.Span, clash.Alias).
			Say("the alias “%s” has no effect, because “%s” is already used by %s", clash.Alias, clash.Wanted, clash.By)
		found.Severity = diag.Error
		p.Report(found.Help("use the document's old path, or remove the alias"))
		return
	}
}

func movedDocument(p *check.Pass, clash routes.Clash) {
	d := clash.Document
	p.Report(diag.At(d.File, d.TitleSpan, d.Path).Help("rename the document so that its URL can match its path").
		Say("this document is published at “%s”, because “%s” is already used by %s",
			clash.Got, clash.Wanted, clash.By))
}

// movedFile reports a file at the first link to it.
func movedFile(p *check.Pass, clash routes.Clash, link *corpus.Reference) {
	p.Report(diag.At(link.From.File, link.PathSpan(), clash.File).
		Help("rename the file so that its URL can match its path").
		Say("the file “%s” is published at “%s”, because its own path is already used by %s",
			clash.File, clash.Got, clash.By))
}
