package rules

import (
	"fmt"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
)

var linkBackLink = &check.Rule{
	Name:     "link/back-link",
	Severity: diag.Error,
	Summary:  "a document of a domain links to a newer document of another domain",
	Part: func(p *check.Pass) {
		if p.Corpus.Manifest == nil {
			keepFirstCrossings(p)
			return
		}
		crossings := p.Corpus.Crossings()
		for _, x := range crossings {
			if goesBack(p.Corpus, x) && x.Fault != corpus.NoAnchor {
				p.Report(backLink(p.Corpus, x))
			}
		}
		keepPlacedLinks(p, crossings)
	},
	Run: func(p *check.Pass) {
		if p.Corpus.Manifest == nil {
			mutualLinks(p, check.Kept[firstLink](p))
		} else if found := misplacedRow(p.Corpus, check.Kept[*placedLink](p)); found != nil {
			p.Report(found)
		}
	},
}

// targetPath is the path of the document that a crossing names.
func targetPath(x corpus.Crossing) string {
	if x.Target != nil {
		return x.Target.Path
	}
	return x.Path
}

// placeOf is the manifest row that decides the place of a document: its own, or that of its
// domain if it has none.
func placeOf(d *corpus.Document) *corpus.ManifestRow {
	if d.Row == nil && d.Domain != nil && d.Kind == corpus.KindPage {
		return d.Domain.First.Row
	}
	return d.Row
}

// placeOfTarget is the same for the other end of a crossing. Only pages need no row of
// their own.
func placeOfTarget(c *corpus.Corpus, x corpus.Crossing) *corpus.ManifestRow {
	if x.Target != nil {
		return placeOf(x.Target)
	}
	return c.Manifest.RowOf(x.Path)
}

// goesBack reports whether a crossing is a back-link that the manifest does not
// acknowledge. Without a manifest none is.
func goesBack(c *corpus.Corpus, x corpus.Crossing) bool {
	if c.Manifest == nil || c.Manifest.Acknowledges(x.From.Path, targetPath(x)) != nil {
		return false
	}
	if x.From == c.Core {
		return true
	}
	from, to := placeOf(x.From), placeOfTarget(c, x)
	return from != nil && to != nil && to.Place > from.Place
}

func backLink(c *corpus.Corpus, x corpus.Crossing) *diag.Diagnostic {
	to := targetPath(x)
	d := &diag.Diagnostic{
		File: x.From.File, Span: x.Span, Target: to,
		Group: x.From.Path + " " + to,
		Hint:  fmt.Sprintf("link from the newer document instead, or add the link to the acknowledged links in %s and to the relationship list of the other domain", c.Config.Manifest),
	}
	from, row := placeOf(x.From), placeOfTarget(c, x)
	if x.From == c.Core {
		d.Message = fmt.Sprintf("the core document links to “%s”, but it must not link to other documents", to)
		d.Hint = "link from the other document to the core document instead"
	} else {
		d.Message = fmt.Sprintf("“%s” (%s) links to the newer document “%s” (%s)", x.From.Path, since(from), to, since(row))
	}
	for _, end := range []struct {
		row     *corpus.ManifestRow
		message string
	}{{from, "the row of this document"}, {row, "the row of the newer document"}} {
		if end.row != nil {
			d.Related = append(d.Related, shownRow(c, end.row, end.message))
		}
	}
	for _, a := range c.Manifest.Acks {
		swapped := a.From == to && a.To == x.From.Path
		if (swapped || a.From == x.From.Path || a.To == to) && len(d.Related) < mostPlaces {
			d.Related = append(d.Related, diag.Related{
				File: c.Manifest.Document.File, Span: firstCell(a.Row),
				Message: fmt.Sprintf("this row acknowledges a link to “%s”", a.To),
			})
		}
	}
	return d
}

// since is the place of a row for a reader: its milestone and phase.
func since(row *corpus.ManifestRow) string {
	if row.SinceText == "" || row.Unphased() {
		return "no milestone"
	}
	return row.SinceText
}
