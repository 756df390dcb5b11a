package rules

import (
	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var linkUnusedAcknowledgement = &check.Rule{
	Name:     "link/unused-acknowledgement",
	Severity: diag.Error,
	Summary:  "an acknowledged back-link is missing, or the other domain doesn't mention it",
	Part: func(p *check.Pass) {
		for _, a := range acknowledgements(p.Corpus) {
			if !p.Corpus.Has(a.from) {
				continue
			}
			if link := linkTo(a.from, a.to.Path); link != nil {
				p.Keep(a.from, acknowledgedEnd{a.Acknowledgement, diag.Related{File: a.from.File, Span: link.Span, Message: "the acknowledged link"}, false})
			}
		}
		for _, a := range acknowledgements(p.Corpus) {
			if d := a.to.Domain; d != nil && p.Corpus.Has(a.to) && !related(d, a.From) {
				list := relationshipList(d.First)
				p.Keep(a.from, acknowledgedEnd{a.Acknowledgement, list, true})
			}
		}
	},
	Run: func(p *check.Pass) {
		links, unrelated := map[*corpus.Acknowledgement]diag.Related{}, map[*corpus.Acknowledgement]diag.Related{}
		for _, end := range check.Kept[acknowledgedEnd](p) {
			if end.unrelated {
				unrelated[end.of] = end.at
			} else {
				links[end.of] = end.at
			}
		}
		for _, a := range acknowledgements(p.Corpus) {
			link, found := links[a.Acknowledgement]
			if !found {
				p.Report(unusedAcknowledgement(p.Corpus, a))
			} else if list, missing := unrelated[a.Acknowledgement]; missing {
				p.Report(unrelatedAcknowledgement(p.Corpus, a, list, link))
			}
		}
	},
}

// An acknowledgedEnd is what one end of an acknowledged link has: the link, or a relationship
// list that doesn't mention it.
type acknowledgedEnd struct {
	of        *corpus.Acknowledgement
	at        diag.Related
	unrelated bool
}

// An acknowledgement is an acknowledged back-link between two existing documents.
type acknowledgement struct {
	*corpus.Acknowledgement
	from, to *corpus.Document
}

// acknowledgements skips the rows with a planned or missing document.
func acknowledgements(c *corpus.Corpus) []acknowledgement {
	if c.Manifest == nil {
		return nil
	}
	var out []acknowledgement
	for _, a := range c.Manifest.Acks {
		from, to := c.Document(a.From), c.Document(a.To)
		if from != nil && to != nil && !c.Manifest.Plans(a.From) && !c.Manifest.Plans(a.To) {
			out = append(out, acknowledgement{a, from, to})
		}
	}
	return out
}

// linkTo returns a document's first reference to a path, even if it is misspelled, or nil.
func linkTo(d *corpus.Document, to string) *corpus.Reference {
	for _, ref := range d.References {
		if !ref.Generated && (ref.Path == to || ref.Suggestion == to || ref.Target != nil && ref.Target.Path == to) {
			return ref
		}
	}
	return nil
}

func unusedAcknowledgement(c *corpus.Corpus, a acknowledgement) *diag.Diagnostic {
	file := c.Manifest.Document.File
	return diag.At(file, firstCell(a.Row), a.From+" "+a.To).
		Say("the manifest acknowledges a link from “%s” to “%s”, but there is no such link", a.From, a.To).
		Help("remove the row, or restore the link").With(shownTitle(a.from, "the document without the link")).
		Suggest("remove the row", rowLine(file, a.Row), "")
}

func unrelatedAcknowledgement(c *corpus.Corpus, a acknowledgement, list, link diag.Related) *diag.Diagnostic {
	found := diag.At(c.Manifest.Document.File, firstCell(a.Row), a.From+" "+a.To).With(list, link)
	found.Severity = diag.Warning
	return found.Say("the link from “%s” to “%s” is acknowledged, but is missing from the relationship list in “%s”", a.From, a.To, a.to.Domain.First.Path).
		Help("add “%s” to the relationship list, with the principles that it uses", a.From)
}

// related reports whether the relationship list of a domain names a document.
func related(d *corpus.Domain, name string) bool {
	for _, r := range d.First.Relations {
		if ref := d.First.Reference(r.Document); ref != nil && (ref.Path == name || ref.Suggestion == name) {
			return true
		}
	}
	return false
}

// relationshipList is the list of a document as the other end of a finding, or its
// title if it has no list.
func relationshipList(d *corpus.Document) diag.Related {
	if n := len(d.Relations); n > 0 {
		return diag.Related{File: d.File, Span: d.Relations[n-1].Document.Span, Message: "the last entry of the list"}
	}
	return shownTitle(d, "the document has no relationship list")
}
