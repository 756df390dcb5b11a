package rules

import (
	"fmt"
	"path"
	"slices"

	"atelier/internal/check"
	"atelier/internal/corpus"
	"atelier/internal/diag"
	"atelier/internal/source"
)

// A placedLink is a link between domains, with the manifest rows of both ends.
type placedLink struct {
	from, to     *corpus.ManifestRow
	acknowledged bool
	file         *source.File
	span         source.Span
}

func (l placedLink) goesBack() bool { return !l.acknowledged && l.to.Place > l.from.Place }

func keepPlacedLinks(p *check.Pass, crossings []corpus.Crossing) {
	c := p.Corpus
	for _, x := range crossings {
		from, to := placeOf(x.From), placeOfTarget(c, x)
		if x.From != c.Core && from != nil && to != nil {
			acknowledged := c.Manifest.Acknowledges(x.From.Path, targetPath(x)) != nil
			p.Keep(x.From, &placedLink{from, to, acknowledged, x.From.File, x.Span})
		}
	}
}

// misplacedRow is the finding for the row of the manifest whose milestone makes the most links
// go back, if all of them would be right with the milestone of a neighbor: that is one typo,
// and not a fault of each link. It is nil if there is no such row.
func misplacedRow(c *corpus.Corpus, all []*placedLink) *diag.Diagnostic {
	links := map[*corpus.ManifestRow][]*placedLink{} // by the rows of both ends
	back := map[*corpus.ManifestRow][]*placedLink{}
	for _, l := range all {
		for _, row := range []*corpus.ManifestRow{l.from, l.to} {
			links[row] = append(links[row], l)
			if l.goesBack() {
				back[row] = append(back[row], l)
			}
		}
	}
	written := slices.Clone(c.Manifest.Rows)
	slices.SortFunc(written, func(a, b *corpus.ManifestRow) int { return a.Row.Span.Start - b.Row.Span.Start })
	var found *diag.Diagnostic
	most := 1
	for i, row := range written {
		if len(back[row]) <= most || row.SinceCell == nil {
			continue
		}
		neighbors := []int{i - 1, i + 1}
		if i+1 < len(written) && path.Dir(written[i+1].Path) == path.Dir(row.Path) {
			slices.Reverse(neighbors) // the first document of its domain
		}
		for _, j := range neighbors {
			if j < 0 || j >= len(written) || written[j].Table != row.Table || written[j].SinceText == row.SinceText {
				continue
			}
			if fitsBeside(row, written[j], j < i, links[row]) {
				found, most = misplaced(c, row, written[j], back[row]), len(back[row])
				break
			}
		}
	}
	return found
}

// fitsBeside reports whether no link to or from the document of a row would go back if the row
// were directly after another one, or before it.
func fitsBeside(row, beside *corpus.ManifestRow, after bool, links []*placedLink) bool {
	place := 2*beside.Place - 1 // places are doubled, to have some between them
	if after {
		place = 2*beside.Place + 1
	}
	of := func(end *corpus.ManifestRow) int {
		if end == row {
			return place
		}
		return 2 * end.Place
	}
	return !slices.ContainsFunc(links, func(l *placedLink) bool { return !l.acknowledged && of(l.to) > of(l.from) })
}

func misplaced(c *corpus.Corpus, row, beside *corpus.ManifestRow, back []*placedLink) *diag.Diagnostic {
	file := c.Manifest.Document.File
	found := diag.At(file, row.SinceCell.Span, fmt.Sprintf("%s, %d links", row.Path, len(back))).
		Say("%s is listed under “%s”, which makes %d links point to newer documents", row.Path, row.SinceText, len(back)).
		Help("correct the phase, or link from the newer documents instead")
	fillCell(found, row.SinceCell, beside.SinceText).Tier = diag.Links
	for _, l := range back[:min(len(back), mostPlaces)] {
		found.Related = append(found.Related, diag.Related{File: l.file, Span: l.span, Message: "this link leads to a newer document"})
	}
	return found
}
