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
	Summary:  "a document links to a newer document in another domain",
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

// placeOf returns the manifest row that decides a document's age. An unlisted page uses
// the row of its domain.
func placeOf(d *corpus.Document) *corpus.ManifestRow {
	if d.Row == nil && d.Domain != nil && d.Kind == corpus.KindPage {
		return d.Domain.First.Row
	}
	return d.Row
}

// placeOfTarget is like placeOf, for the target of a crossing, which may be only planned.
func placeOfTarget(c *corpus.Corpus, x corpus.Crossing) *corpus.ManifestRow {
	if x.Target != nil {
		return placeOf(x.Target)
	}
	return c.Manifest.RowOf(x.Path)
}

// goesBack reports whether a crossing is a back-link that the manifest doesn't acknowledge.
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
	d := diag.At(x.From.File, x.Span, to).
		Help("link from the newer document instead, or acknowledge the link in %s and in the other domain's relationship list", c.Config.Manifest)
	d.Group = x.From.Path + " " + to
	from, row := placeOf(x.From), placeOfTarget(c, x)
	if x.From == c.Core {
		d.Message = fmt.Sprintf("the core document links to “%s”, but it must not link to other documents", to)
		d.Hint = "link from the other document to the core document instead"
	} else {
		d.Message = fmt.Sprintf("“%s” (%s) links to the newer document “%s” (%s)", x.From.Path, since(from), to, since(row))
	}
	if from != nil {
		d.With(shownRow(c, from, "this document's row"))
	}
	if row != nil {
		d.With(shownRow(c, row, "the newer document's row"))
	}
	for _, a := range c.Manifest.Acks {
		swapped := a.From == to && a.To == x.From.Path
		if (swapped || a.From == x.From.Path || a.To == to) && len(d.Related) < mostPlaces {
			d.See(c.Manifest.Document.File, firstCell(a.Row), "this row acknowledges a link to “"+a.To+"”")
		}
	}
	return d
}

// since returns a row's milestone and phase for a message.
func since(row *corpus.ManifestRow) string {
	if row.SinceText == "" || row.Unphased() {
		return "no milestone"
	}
	return row.SinceText
}
