package rules

import (
	"cmp"
	"fmt"
	"slices"

	"atelier/internal/base/diag"
	"atelier/internal/base/plaintext"
	"atelier/internal/check"
	"atelier/internal/corpus"
)

var sharedAcknowledgements = check.NewShared(acknowledgements)

func backLinksIn(p *check.Pass, d *corpus.Document) {
	for _, x := range d.Crossings() {
		if p.Corpus.IsBackLink(d, x.OwnerPath) && x.Problem != corpus.NoAnchor {
			p.Report(backLink(p, x))
		}
	}
}

func backLink(p *check.Pass, x corpus.Crossing) *diag.Diagnostic {
	c := p.Corpus
	to := x.OwnerPath
	d := diag.At(x.From.File, x.Span, to)
	d.Group = x.From.Path + " " + to
	if x.From == c.Core {
		d.Say("the core document links to “%s”, but it must not link to other documents", to).
			Help("link from the other document to the core document instead")
	} else {
		older := c.DateOf(x.From.Path)
		newer := c.DateOf(to)
		d.Say("“%s” (%s) links to the newer document “%s” (%s)", x.From.Path, older.Text, to, newer.Text)
		seeDate(d, "this document", older)
		seeDate(d, "the newer document", newer)
		seeLostSince(c, d, x)
		remedy := "link from the newer document instead. To correct a date, " + howToDate(c)
		if inheritsOldDate(p, x.From) {
			remedy = "this document is new, so name its path in the phase of " + c.Config.Roadmap + " that writes it"
		}
		helpAcknowledge(p, d, remedy, x)
	}
	if x.Path != to && x.Status != corpus.External {
		d.Message += "; " + plaintext.Quote(x.Text) + " belongs to that document"
	}
	// Without a place, the text of the paragraph would identify the link, and removing its neighbor would make it new.
	d.Covers(d.File, d.Span, to, d.Message)
	if c.Manifest == nil {
		return d
	}
	for _, a := range c.Manifest.Acks {
		swapped := a.From == to && a.To == x.From.Path
		isSimilar := swapped || a.From == x.From.Path || a.To == to
		if isSimilar && len(d.Related) < maxPlaces {
			d.See(c.Manifest.Document.File, firstCell(a.Row), "this row acknowledges a link to “"+a.To+"”")
		}
	}
	return d
}

// inheritsOldDate reports whether a change adds a document that gets the date of finished work from its domain.
func inheritsOldDate(p *check.Pass, d *corpus.Document) bool {
	c := p.Corpus
	if p.Base == nil || p.Base.Document(d.Path) != nil || !c.HasRoadmap() || c.Manifest.StatesDateOf(d.Path) {
		return false
	}
	return p.Base.Corpus.IsFinished(c.DateOf(d.Path))
}

// helpAcknowledge sets a help that offers a remedy, and the table that acknowledges some links instead.
func helpAcknowledge(p *check.Pass, d *diag.Diagnostic, remedy string, links ...corpus.Crossing) {
	d.Help("%s. To allow a link, add this table to %s, with your reason", remedy, p.Config.FormerNamesFile())
	isOld := func(x corpus.Crossing) bool { return !p.MayAcknowledge(x.From) }
	if slices.ContainsFunc(links, isOld) {
		d.MayWeaken()
	} else {
		d.Hint += ". The row needs no administrator if the same pull request adds the linking document"
	}
	d.Snippet = []string{"| From | To | Why |", "| --- | --- | --- |"}
	for _, x := range links[:min(len(links), maxPlaces)] {
		row := fmt.Sprintf("| `%s` | `%s` | |", x.From.Path, x.OwnerPath)
		d.Snippet = append(d.Snippet, plaintext.SafeLine(row))
	}
}

// seeDate adds the place that a document's date comes from.
func seeDate(d *diag.Diagnostic, document string, date corpus.Date) {
	switch {
	case date.File == nil:
	case date.Source == corpus.Assumed:
		d.See(date.File, date.Span, "no phase names this domain, so atelier assumes "+date.Text)
	default:
		d.See(date.File, date.Span, "the row that dates "+document)
	}
}

// seeLostSince adds the first place at which an end of some links should have a Since, but doesn't. That mistake can
// cause a wrong date, so its own error withholds the finding, unless a baseline accepts that error.
func seeLostSince(c *corpus.Corpus, found *diag.Diagnostic, links ...corpus.Crossing) {
	for _, x := range links {
		for _, d := range []*corpus.Document{x.From, x.Owner} {
			if d == nil || d.Domain == nil {
				continue
			}
			switch row := cmp.Or(d.Row, d.Domain.First.Row); {
			case row != nil && hasInvalidSince(c, row):
				found.See(c.Manifest.Document.File, row.SinceCell.CellSpan(), "this cell has no valid date")
				return
			case row.Dated() && isUnlisted(c, d):
				found.See(d.File, d.TitleOrStart(), "the manifest doesn't list this document, so it has no “Since”")
				return
			}
		}
	}
}

// howToDate says how to give a document another date. The roadmap can't redate a document that exists.
func howToDate(c *corpus.Corpus) string {
	inManifest := "set the document's “Since” in the manifest"
	if c.Manifest != nil && len(c.Manifest.Dates) > 0 {
		inManifest = "set the document's “Written in” in the manifest"
	}
	if c.HasRoadmap() {
		return inManifest + ", or name a new document in the roadmap phase that creates it"
	}
	return inManifest
}

// A domainPair is the folders of the source and the target of a link.
type domainPair struct{ from, to string }

// mutualLinks reports the domains that link to each other, among the links that have no order and aren't
// acknowledged. The finding is in the direction with fewer links, which is the easier one to remove. Its places are the
// linked pairs of documents, in both directions.
func mutualLinks(p *check.Pass) {
	c := p.Corpus
	var pairs []domainPair
	links := map[domainPair][]corpus.Crossing{} // one for each two documents
	for _, d := range p.Corpus.Documents {
		seen := map[string]bool{}
		for _, x := range d.Crossings() {
			isSettled := c.DirectionOf(d, x.OwnerPath) != corpus.Unordered ||
				c.Manifest.Acknowledges(d.Path, x.OwnerPath) != nil
			hasOwnFinding := lacksSince(c, d) || lacksSince(c, x.Owner)
			isUndatedGuide := d.Kind == corpus.KindGuide && c.DateOf(d.Path).Source == corpus.Undated
			if isSettled || hasOwnFinding || seen[x.OwnerPath] || isUndatedGuide {
				continue
			}
			seen[x.OwnerPath] = true
			pair := domainPair{cmp.Or(c.FolderOf(d), d.Path), x.Folder}
			if links[pair] == nil {
				pairs = append(pairs, pair)
			}
			links[pair] = append(links[pair], x)
		}
	}
	for _, pair := range pairs {
		there := links[pair]
		back := links[domainPair{pair.to, pair.from}]
		if cmp.Or(cmp.Compare(len(there), len(back)), cmp.Compare(pair.to, pair.from)) > 0 {
			continue
		}
		found := diag.At(there[0].From.File, there[0].Span, pair.to).About(c.Config.Manifest).
			Say("“%s” and “%s” link to each other", pair.from, pair.to).
			See(back[0].From.File, back[0].Span, "the first link from "+plaintext.Quote(pair.to))
		for _, x := range slices.Concat(there, back) {
			message := fmt.Sprintf("%s, here to “%s”", found.Message, x.OwnerPath)
			found.Covers(x.From.File, x.Span, x.OwnerPath, message)
		}
		seeLostSince(c, found, slices.Concat(there, back)...)
		from, to := c.DateOf(there[0].From.Path), c.DateOf(there[0].OwnerPath)
		if from.File != nil && to.File != nil {
			found.See(from.File, from.Span, "both documents have the same date: "+from.Text)
		}
		dating := cmp.Or(check.AdoptAdvice(c), howToDate(c))
		helpAcknowledge(p, found, "remove the links in one direction. To say which domain is newer, "+dating, there...)
		p.Report(found)
	}
}

// lacksSince reports whether a document has no date because of a mistake with its own finding: its cell is invalid,
// or the manifest dates its domain but doesn't list the document. It is false for nil.
func lacksSince(c *corpus.Corpus, d *corpus.Document) bool {
	if d == nil || c.DateOf(d.Path).Source != corpus.Undated {
		return false
	}
	if d.Row != nil {
		return d.Row.SinceCell != nil
	}
	return d.Domain != nil && d.Domain.First.Row.Dated()
}

func linkUnusedAcknowledgement(p *check.Pass, d *corpus.Document) {
	for _, a := range sharedAcknowledgements.Get(p) {
		if a.from != d {
			continue
		}
		link := linkTo(d, a.to.Path)
		domain := a.to.Domain
		switch {
		case link == nil:
			p.Report(unusedAcknowledgement(p.Corpus, a))
		case domain != nil && !related(domain.First, a.From):
			at := diag.Related{File: d.File, Span: link.Span, Message: "the acknowledged link"}
			p.Report(unrelatedAcknowledgement(p.Corpus, a, relationshipList(domain.First), at))
		}
	}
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
		from := c.Document(a.From)
		to := c.Document(a.To)
		if from != nil && to != nil && !c.Manifest.Plans(a.From) && !c.Manifest.Plans(a.To) {
			out = append(out, acknowledgement{a, from, to})
		}
	}
	return out
}

// linkTo returns a reference from a document to a path or to something that it owns, or nil.
// The path may be misspelled.
func linkTo(d *corpus.Document, to string) *corpus.Reference {
	for _, x := range d.Crossings() {
		if x.OwnerPath == to {
			return x.Reference
		}
	}
	for _, ref := range d.References {
		if !ref.Generated && (ref.Path == to || misspells(ref, to) || (ref.Target != nil && ref.Target.Path == to)) {
			return ref
		}
	}
	return nil
}

// misspells reports whether a broken reference probably means a path.
func misspells(ref *corpus.Reference, name string) bool {
	return ref.Problem != corpus.NoAnchor && ref.Suggestion() == name
}

func unusedAcknowledgement(c *corpus.Corpus, a acknowledgement) *diag.Diagnostic {
	file := c.Manifest.Document.File
	return diag.At(file, firstCell(a.Row), a.From+" "+a.To).
		Say("the manifest acknowledges a link from “%s” to “%s”, but there is no such link", a.From, a.To).
		Help("remove the row, or restore the link").With(relatedTitle(a.from, "the document without the link")).
		Suggest("remove the row", rowLine(file, a.Row), "")
}

func unrelatedAcknowledgement(c *corpus.Corpus, a acknowledgement, list, link diag.Related) *diag.Diagnostic {
	found := diag.At(c.Manifest.Document.File, firstCell(a.Row), a.From+" "+a.To).With(list, link)
	found.Severity = diag.Warning
	return found.Say("the link from “%s” to “%s” is acknowledged, but is missing from the relationship list in “%s”",
		a.From, a.To, a.to.Domain.First.Path).
		Help("add “%s” to the relationship list, with the principles that it uses", a.From)
}

// related reports whether the relationship list of a domain names a document.
func related(d *corpus.Document, name string) bool {
	for _, r := range d.Relations {
		if ref := d.Reference(r.Document); ref != nil && (ref.Path == name || misspells(ref, name)) {
			return true
		}
	}
	return false
}

// relationshipList returns a document's relationship list, or else its title, as a related location.
func relationshipList(d *corpus.Document) diag.Related {
	if n := len(d.Relations); n > 0 {
		return diag.Related{File: d.File, Span: d.Relations[n-1].Document.Span, Message: "the last entry of the list"}
	}
	return relatedTitle(d, "the document has no relationship list")
}
